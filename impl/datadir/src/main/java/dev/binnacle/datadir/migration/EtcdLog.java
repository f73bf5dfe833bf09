package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.datadir.migration.EtcdWalFiles.WalFile;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.etcd.datadir.WalHardState;
import dev.binnacle.etcd.datadir.WalMetadata;
import dev.binnacle.etcd.datadir.WalRecord;
import dev.binnacle.etcd.datadir.WalSnapshot;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state in etcd's write-ahead log.
 *
 * @param entries those after the snapshot, without gaps
 */
record EtcdLog(WalIdentity identity, WalHardState hardState, long lastIndex, Entries entries) {
    /** Each call reads the entries from their files again. */
    interface Entries {
        void forEach(EntryConsumer<WalEntry> consumer) throws IOException;
    }

    /**
     * Verifies the log after {@code snapshot}, and finds the entries that count.
     *
     * @return nothing if the log does not mention the snapshot
     */
    static Optional<EtcdLog> read(EtcdWalFiles files, SnapshotPosition snapshot) throws IOException {
        return new Scan(files.after(snapshot.index()), snapshot).run();
    }

    /** Whether a request or a snapshot follows {@code index}. It may be one that a later entry has replaced. */
    static boolean goesOnAfter(EtcdWalFiles files, long index) throws IOException {
        EtcdWalReader reader = new EtcdWalReader(files.after(index));
        for (WalRecord record = reader.next(); record != null; record = reader.next()) {
            if (record.getType() == EtcdWalReader.ENTRY) {
                WalEntry entry = WalEntry.parseFrom(record.getData());
                if (entry.getIndex() > index && !entry.getData().isEmpty()) {
                    return true;
                }
            } else if (record.getType() == EtcdWalReader.SNAPSHOT
                    && WalSnapshot.parseFrom(record.getData()).getIndex() > index) {
                return true;
            }
        }
        return false;
    }

    private static final class Scan {
        private final List<WalFile> files;
        private final EtcdWalReader reader;
        private final SnapshotPosition snapshot;

        /** For each index at which the log was begun or overwritten: the number of entries that were written before. */
        private final NavigableMap<Long, Long> writtenBefore = new TreeMap<>();

        private long writtenCount;
        private long lastIndex;
        private long firstTerm;
        private @Nullable WalMetadata metadata;
        private WalHardState hardState = WalHardState.getDefaultInstance();
        private boolean hasSnapshot;

        Scan(List<WalFile> files, SnapshotPosition snapshot) throws IOException {
            this.files = files;
            this.reader = new EtcdWalReader(files);
            this.snapshot = snapshot;
            this.lastIndex = snapshot.index();
            this.hasSnapshot = snapshot.isFromDatabase();
        }

        Optional<EtcdLog> run() throws IOException {
            for (WalRecord record = reader.next(); record != null; record = reader.next()) {
                add(record);
            }
            if (!hasSnapshot) {
                return Optional.empty();
            }
            if (metadata == null) {
                throw reader.damaged("has no record with the ids of cluster and member");
            }
            // A snapshot from the leader replaces the whole log, but the file still has the entries after its index.
            if (firstTerm < snapshot.term()) {
                lastIndex = snapshot.index();
            }
            var identity = new WalIdentity(metadata.getClusterId(), metadata.getMemberId());
            return Optional.of(new EtcdLog(identity, hardState, lastIndex, this::forEach));
        }

        private void add(WalRecord record) throws IOException {
            ByteString data = record.getData();
            switch ((int) record.getType()) {
                case EtcdWalReader.METADATA -> metadata = WalMetadata.parseFrom(data);
                case EtcdWalReader.ENTRY -> add(WalEntry.parseFrom(data));
                case EtcdWalReader.HARD_STATE -> hardState = WalHardState.parseFrom(data);
                case EtcdWalReader.SNAPSHOT -> {
                    WalSnapshot found = WalSnapshot.parseFrom(data);
                    hasSnapshot |= found.getIndex() == snapshot.index() && found.getTerm() == snapshot.term();
                }
                default -> throw reader.damaged("has a record of the unknown type " + record.getType());
            }
        }

        /** An entry replaces all entries from its index on, which an earlier leader had not committed. */
        private void add(WalEntry entry) throws IOException {
            long index = entry.getIndex();
            if (index > lastIndex + 1) {
                throw reader.damaged("lacks the entries before " + index);
            }
            boolean isFirst = index == snapshot.index() + 1;
            if (isFirst || (index > snapshot.index() && index <= lastIndex)) {
                writtenBefore.tailMap(index).clear();
                writtenBefore.put(index, writtenCount);
            }
            firstTerm = isFirst ? entry.getTerm() : firstTerm;
            lastIndex = Math.max(index, snapshot.index());
            writtenCount++;
        }

        private void forEach(EntryConsumer<WalEntry> consumer) throws IOException {
            EtcdWalReader again = new EtcdWalReader(files);
            long readCount = 0;
            long index = snapshot.index() + 1;
            while (index <= lastIndex) {
                WalRecord record = again.next();
                if (record == null) {
                    throw new IOException("the write-ahead log has changed while it was read");
                }
                if (record.getType() == EtcdWalReader.ENTRY && readCount++ >= writtenBefore.getOrDefault(index, 0L)) {
                    consumer.accept(WalEntry.parseFrom(record.getData()));
                    index++;
                }
            }
        }
    }
}
