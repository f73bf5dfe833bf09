/** Compaction of the log, and snapshots for followers whose next entries are compacted (Raft §7). */
@NullMarked
package dev.binnacle.replication.snapshot;

import org.jspecify.annotations.NullMarked;
