package dev.binnacle.datadir.migration;

import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.HeapUpperBound;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.log.WalConfig;
import java.io.IOException;

/** Estimates from above what etcd's data takes in a member. It keeps no key, so it works in any heap. */
final class MoveEstimate {
    private static final int RECORD_DISK_BYTES = 48;
    private static final long HEAP_BYTES_MIN = 64L << 20;
    private static final long HEAP_STEP_BYTES = 16L << 20;

    private final HeapUpperBound index = new HeapUpperBound();
    private long recordCount;
    private long dataBytes;
    private long logBytes;
    private boolean mayHaveAuthentication;

    /** Reads and verifies every record that the move would copy. */
    MoveEstimate(EtcdMemberData data) throws IOException {
        BucketSource database = data.database().source();
        mayHaveAuthentication = data.database().hasAuthentication();
        long compactRevision = data.database().compactRevision();
        database.forEach(
                EtcdRecordCodec.RECORDS, (key, value) -> add(EtcdDatabase.recordOf(key, value), compactRevision));
        for (Table table : Table.REPLICATED) {
            database.forEach(table.bucket(), (key, value) -> {
                dataBytes += (long) key.length + value.length;
                if (table == Table.LEASE) {
                    index.addLease();
                }
            });
        }
        data.forEachEntryBeforeLog(this::addUnapplied);
        for (Entry entry : data.log().entries()) {
            logBytes += LogTail.heapBytes(entry);
            if (entry.index() > data.log().applied().index()) {
                addUnapplied(entry);
            }
        }
    }

    /** The oldest record of a key is that of its creation, or the one that a compaction has left. */
    private void add(MvccKeyValue record, long compactRevision) {
        boolean mayBeOldest = record.version() == 1 || record.modRevision() <= compactRevision;
        recordCount++;
        dataBytes += (long) RECORD_DISK_BYTES + record.key().length + record.value().length;
        if (mayBeOldest) {
            index.addKey(record.key(), record.lease() != 0);
        } else {
            index.addFurtherRevision(record.lease() != 0);
        }
    }

    private void addUnapplied(Entry entry) {
        dataBytes += entry.payload().length;
        if (entry.kind() == EntryKind.COMMAND) {
            Command command = CommandCodec.decode(entry.payload(), ProposalHeader.SIZE_BYTES)
                    .unwrapped();
            switch (command) {
                case TxnOp operation -> add(operation);
                case Command.LeaseGrant _ -> index.addLease();
                case AuthCommand.Enable _ -> mayHaveAuthentication = true;
                case Command.Compact _,
                        Command.RaiseRevision _,
                        Command.LeaseRevoke _,
                        Command.LeaseCheckpoint _,
                        Command.AlarmChange _,
                        Command.SetClusterVersion _,
                        Command.SetDowngradeTarget _,
                        Command.ChangeMembers _,
                        Command.Authenticated _,
                        AuthCommand _ -> {}
            }
        }
    }

    private void add(TxnOp operation) {
        switch (operation) {
            case TxnOp.Txn txn -> {
                txn.success().forEach(this::add);
                txn.failure().forEach(this::add);
            }
            case TxnOp.Put put -> index.addKey(put.key(), true);
            case RangeQuery _, TxnOp.DeleteRange _ -> index.addFurtherRevision(false);
        }
    }

    /** Whether the database has authentication enabled, or a later entry of the log asks for that. */
    boolean mayHaveAuthentication() {
        return mayHaveAuthentication;
    }

    long recordCount() {
        return recordCount;
    }

    /** Before compression. */
    long dataBytes() {
        return dataBytes;
    }

    long indexBytes() {
        return index.bytes();
    }

    long logDiskBytes() {
        return logBytes + 2 * WalConfig.SEGMENT_BYTES_DEFAULT;
    }

    /** The smallest heap in which the store is not full, and the log fits beside it. */
    long heapBytes() {
        long heapBytes = HEAP_BYTES_MIN;
        while (MemoryLimits.ofHeap(heapBytes).indexSizeBytesMax() < index.bytes() || heapBytes / 4 < logBytes) {
            heapBytes += HEAP_STEP_BYTES;
        }
        return heapBytes;
    }
}
