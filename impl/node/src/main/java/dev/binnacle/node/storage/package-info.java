/** The agents that own the write-ahead log and the state machine. */
@NullMarked
package dev.binnacle.node.storage;

import org.jspecify.annotations.NullMarked;
