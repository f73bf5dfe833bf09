/** The threads, the clock and the trace file of a real process. */
@NullMarked
package dev.binnacle.replication.system;

import org.jspecify.annotations.NullMarked;
