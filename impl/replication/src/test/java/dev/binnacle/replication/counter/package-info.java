/** A counter as the second state machine of replication. */
@NullMarked
package dev.binnacle.replication.counter;

import org.jspecify.annotations.NullMarked;
