package dev.binnacle.replication.counter;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** Sends and receives a counter in memory. It is so small that it needs no header with its size. */
final class CounterSnapshots {
    private CounterSnapshots() {}

    static final class Copy extends CopyStream {
        private final CounterState state;
        private final ByteArrayInputStream bytes;

        Copy(CounterState state) {
            this.state = state;
            this.bytes = new ByteArrayInputStream(state.encode());
        }

        @Override
        public LogPosition appliedPosition() {
            return state.position();
        }

        @Override
        public long sizeBytes() {
            return state.encode().length;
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

    static final class Receiver implements SnapshotReceiver {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private volatile CounterState finished = CounterState.EMPTY;

        CounterState finished() {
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
            return null;
        }

        @Override
        public void requireSpace(long sizeBytes) {}

        @Override
        public ReceivedSnapshot finish() {
            finished = CounterState.decode(bytes.toByteArray());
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
