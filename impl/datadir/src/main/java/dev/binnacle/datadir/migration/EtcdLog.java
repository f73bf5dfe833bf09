package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.etcd.datadir.WalHardState;
import dev.binnacle.etcd.datadir.WalMetadata;
import dev.binnacle.etcd.datadir.WalRecord;
import dev.binnacle.etcd.datadir.WalSnapshot;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state in etcd's write-ahead log.
 *
 * @param entries those after the snapshot, without gaps
 */
record EtcdLog(WalIdentity identity, WalHardState hardState, List<WalEntry> entries) {
    /** Tags of the first two fields of a request of the v2 API: a number and a text. */
    private static final int ID_TAG = 0x08;

    private static final int METHOD_TAG = 0x12;

    /**
     * Reads the entries after {@code snapshot}. To save memory, requests of the v3 API through the index
     * {@code contentAfter} are left empty.
     *
     * @return nothing if the log does not mention the snapshot
     */
    static Optional<EtcdLog> read(EtcdWalFiles files, SnapshotPosition snapshot, long contentAfter) throws IOException {
        EtcdWalReader reader = new EtcdWalReader(files.after(snapshot.index()));
        Builder builder = new Builder(reader, snapshot, contentAfter);
        WalRecord record = reader.next();
        while (record != null) {
            builder.add(record);
            record = reader.next();
        }
        return builder.build();
    }

    private static final class Builder {
        private final EtcdWalReader reader;
        private final SnapshotPosition snapshot;
        private final long contentAfter;
        private final List<WalEntry> entries = new ArrayList<>();
        private @Nullable WalMetadata metadata;
        private WalHardState hardState = WalHardState.getDefaultInstance();
        private boolean hasSnapshot;

        Builder(EtcdWalReader reader, SnapshotPosition snapshot, long contentAfter) {
            this.reader = reader;
            this.snapshot = snapshot;
            this.contentAfter = contentAfter;
            this.hasSnapshot = snapshot.isFromDatabase();
        }

        void add(WalRecord record) throws IOException {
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
            long position = entry.getIndex() - snapshot.index() - 1;
            if (position < 0) {
                return;
            }
            if (position > entries.size()) {
                throw reader.damaged("lacks the entries before " + entry.getIndex());
            }
            entries.subList((int) position, entries.size()).clear();
            boolean isNeeded = entry.getIndex() > contentAfter
                    || entry.getType() != WalEntry.Type.NORMAL
                    || isV2Request(entry.getData());
            entries.add(isNeeded ? entry : entry.toBuilder().clearData().build());
        }

        private static boolean isV2Request(ByteString data) {
            int position = 0;
            if (data.size() > 1 && data.byteAt(0) == ID_TAG) {
                position++;
                while (position < data.size() && data.byteAt(position) < 0) {
                    position++;
                }
                position++;
            }
            return position < data.size() && data.byteAt(position) == METHOD_TAG;
        }

        Optional<EtcdLog> build() throws IOException {
            if (!hasSnapshot) {
                return Optional.empty();
            }
            if (metadata == null) {
                throw reader.damaged("has no record with the ids of cluster and member");
            }
            dropStaleEntries();
            return Optional.of(new EtcdLog(
                    new WalIdentity(metadata.getClusterId(), metadata.getMemberId()), hardState, List.copyOf(entries)));
        }

        /**
         * A snapshot from the leader replaces the whole log, but the file still has the entries after its index. They
         * are recognized by their terms, which are older than that of the snapshot.
         */
        private void dropStaleEntries() {
            if (!entries.isEmpty() && entries.get(0).getTerm() < snapshot.term()) {
                entries.clear();
            }
        }
    }
}
