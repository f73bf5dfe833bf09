/** What all parts of a member run on: agents with their queues, workers, timers and the waiting list. */
@NullMarked
package dev.binnacle.replication.runtime;

import org.jspecify.annotations.NullMarked;
