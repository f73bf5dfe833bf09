package dev.binnacle.simulation.machine;

import dev.binnacle.backend.CopyStream;
import dev.binnacle.backend.ReceivedSnapshot;
import dev.binnacle.backend.SnapshotReceiver;
import dev.binnacle.backend.StateCopy;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.snapshot.SnapshotException;
import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The copies of a simulated database: index, term, the caller's header, the contents, and a checksum of all that. */
final class SimulatedSnapshots {
    private static final int HEADER_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private SimulatedSnapshots() {}

    static CopyStream copyOf(MemoryBackend contents, byte[] membership, BooleanSupplier fails) {
        byte[] image = BackendSnapshotCodec.of(contents);
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + membership.length + image.length + Integer.BYTES)
                .putLong(contents.appliedIndex())
                .putLong(contents.appliedTerm())
                .putInt(membership.length)
                .putInt(image.length)
                .put(membership)
                .put(image);
        bytes.putInt(checksum(bytes.array(), bytes.position()));
        return new Copy(bytes.array(), new AppliedPosition(contents.appliedIndex(), contents.appliedTerm(), 0), fails);
    }

    /** In two pieces, so that other things happen in between. */
    static StateCopy stateOf(MemoryBackend contents, BooleanSupplier fails) {
        MemoryBackend copy = BackendSnapshotCodec.restore(BackendSnapshotCodec.of(contents), 0, 0);
        return new StateCopy() {
            private boolean hasReadRecords;

            @Override
            public boolean readNext(Visitor visitor) throws IOException {
                if (fails.getAsBoolean()) {
                    throw new IOException("Input/output error");
                }
                if (hasReadRecords) {
                    readTables(copy, visitor);
                    return false;
                }
                List<Map.Entry<Integer, MvccKeyValue>> records = new ArrayList<>();
                copy.scan(0, Long.MAX_VALUE, (main, sub, record) -> records.add(Map.entry(sub, record)));
                for (Map.Entry<Integer, MvccKeyValue> record : records) {
                    visitor.onRecord(record.getKey(), record.getValue());
                }
                hasReadRecords = true;
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private static void readTables(MemoryBackend copy, StateCopy.Visitor visitor) throws IOException {
        for (Table table : Table.REPLICATED) {
            List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
            copy.forEach(table, (key, value) -> entries.add(Map.entry(key, value)));
            for (Map.Entry<byte[], byte[]> entry : entries) {
                visitor.onEntry(table, entry.getKey(), entry.getValue());
            }
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    private static final class Copy extends CopyStream {
        private final byte[] bytes;
        private final AppliedPosition applied;
        private final BooleanSupplier fails;
        private int position;

        Copy(byte[] bytes, AppliedPosition applied, BooleanSupplier fails) {
            this.bytes = bytes;
            this.applied = applied;
            this.fails = fails;
        }

        @Override
        public AppliedPosition appliedPosition() {
            return applied;
        }

        @Override
        public long sizeBytes() {
            return bytes.length;
        }

        @Override
        public boolean isAtEnd() {
            return position == bytes.length;
        }

        @Override
        public void rewind() {
            position = 0;
        }

        @Override
        public int read(byte[] target, int offset, int sizeBytesMax) throws IOException {
            if (fails.getAsBoolean()) {
                throw new IOException("Input/output error");
            }
            int count = Math.min(sizeBytesMax, bytes.length - position);
            System.arraycopy(bytes, position, target, offset, count);
            position += count;
            return count == 0 && sizeBytesMax > 0 ? -1 : count;
        }

        @Override
        public void close() {}
    }

    record Received(MemoryBackend contents, AppliedPosition applied) implements ReceivedSnapshot {}

    static final class Receiver implements SnapshotReceiver {
        private final BooleanSupplier fails;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();

        Receiver(BooleanSupplier fails) {
            this.fails = fails;
        }

        @Override
        public long storeChunk(long offset, byte[] bytes) throws IOException {
            if (offset == 0) {
                discard();
            }
            if (offset == received.size()) {
                requireSpace(bytes.length);
                received.writeBytes(bytes);
            }
            return received.size();
        }

        @Override
        public void requireSpace(long sizeBytes) throws IOException {
            if (fails.getAsBoolean()) {
                discard();
                throw new IOException("No space left on device");
            }
        }

        @Override
        public @Nullable SnapshotHeader header() {
            ByteBuffer bytes = ByteBuffer.wrap(received.toByteArray());
            if (bytes.limit() < HEADER_BYTES || bytes.limit() < HEADER_BYTES + bytes.getInt(2 * Long.BYTES)) {
                return null;
            }
            byte[] membership = new byte[bytes.getInt(2 * Long.BYTES)];
            bytes.get(HEADER_BYTES, membership);
            return new SnapshotHeader(new AppliedPosition(bytes.getLong(), bytes.getLong(), 0), membership);
        }

        @Override
        public ReceivedSnapshot finish() throws IOException {
            SnapshotHeader header = header();
            byte[] bytes = received.toByteArray();
            discard();
            int end = bytes.length - Integer.BYTES;
            if (header == null || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
                throw new SnapshotException("is damaged or truncated");
            }
            byte[] image = Arrays.copyOfRange(bytes, HEADER_BYTES + header.membership().length, end);
            AppliedPosition applied = header.applied();
            return new Received(BackendSnapshotCodec.restore(image, applied.index(), applied.term()), applied);
        }

        @Override
        public void discard() {
            received.reset();
        }

        @Override
        public void close() {}
    }
}
