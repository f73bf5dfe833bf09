package dev.binnacle.replication.onefile;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Sends and receives an image in memory, as the length of the header, the header and the state. */
public final class ImageSnapshots {
    private ImageSnapshots() {}

    public static final class Copy extends CopyStream {
        private final Image state;
        private final ByteArrayInputStream bytes;
        private final int sizeBytes;

        public Copy(Image state, byte[] header) {
            byte[] encoded = state.encode();
            this.state = state;
            this.sizeBytes = Integer.BYTES + header.length + encoded.length;
            this.bytes = new ByteArrayInputStream(ByteBuffer.allocate(sizeBytes)
                    .putInt(header.length)
                    .put(header)
                    .put(encoded)
                    .array());
        }

        @Override
        public LogPosition appliedPosition() {
            return state.position();
        }

        @Override
        public long sizeBytes() {
            return sizeBytes;
        }

        @Override
        public boolean isAtEnd() {
            return bytes.available() == 0;
        }

        @Override
        public void rewind() {
            bytes.reset();
        }

        @Override
        public int read(byte[] target, int offset, int sizeBytesMax) {
            return bytes.read(target, offset, sizeBytesMax);
        }

        @Override
        public void close() {}
    }

    public static final class Receiver implements SnapshotReceiver {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private volatile Image finished = Image.EMPTY;

        public Image finished() {
            return finished;
        }

        @Override
        public long storeChunk(long offset, byte[] chunk) {
            if (offset == 0) {
                discard();
            }
            if (offset == bytes.size()) {
                bytes.writeBytes(chunk);
            }
            return bytes.size();
        }

        @Override
        public byte @Nullable [] header() {
            byte[] all = bytes.toByteArray();
            return all.length < Integer.BYTES || all.length < endOfHeader(all)
                    ? null
                    : Arrays.copyOfRange(all, Integer.BYTES, endOfHeader(all));
        }

        private static int endOfHeader(byte[] all) {
            return Integer.BYTES + ByteBuffer.wrap(all).getInt();
        }

        @Override
        public void requireSpace(long sizeBytes) {}

        @Override
        public ReceivedSnapshot finish() {
            byte[] all = bytes.toByteArray();
            finished = Image.decode(all, endOfHeader(all));
            return finished::position;
        }

        @Override
        public void discard() {
            bytes.reset();
        }

        @Override
        public void close() {}
    }
}
