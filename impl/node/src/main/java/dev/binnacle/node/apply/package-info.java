/** The agent that owns the state machine and applies committed entries. */
@NullMarked
package dev.binnacle.node.apply;

import org.jspecify.annotations.NullMarked;
