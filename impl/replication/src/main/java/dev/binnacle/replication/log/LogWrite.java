package dev.binnacle.replication.log;

import dev.binnacle.raft.HardState;
import dev.binnacle.wal.log.EntryBatch;
import org.jspecify.annotations.Nullable;

/** A {@link dev.binnacle.raft.Output.Persist} as the log's thread receives it. It is valid only while it is handled. */
interface LogWrite {
    long persistId();

    @Nullable
    HardState hardState();

    EntryBatch entries();
}
