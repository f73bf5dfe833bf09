/** What replication needs from the database of a state machine. */
@NullMarked
package dev.binnacle.statemachine.storage;

import org.jspecify.annotations.NullMarked;
