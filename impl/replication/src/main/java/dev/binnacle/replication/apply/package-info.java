/** The agent that applies committed entries, and the state machine that it calls. */
@NullMarked
package dev.binnacle.replication.apply;

import org.jspecify.annotations.NullMarked;
