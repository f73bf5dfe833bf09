/** The agent that owns the write-ahead log. */
@NullMarked
package dev.binnacle.node.log;

import org.jspecify.annotations.NullMarked;
