package dev.binnacle.backend;

import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A copy that is encoded from a {@link ReadSnapshot} while it is read, so that it needs no disk space of its own. While
 * it is open, removed records keep their space. {@link OpenCopies} therefore closes a copy that is no longer read;
 * later reads then fail. Thread-safe.
 */
final class EncodedCopy extends CopyStream {
    private final ReadSnapshot state;
    private final EncoderFactory encoders;
    private final long sizeBytes;
    private final OpenCopies copies;
    private final ReentrantLock lock = new ReentrantLock();

    // guarded by the lock
    private final Buffer buffer = new Buffer();
    private Encoder encoder;
    private boolean hasMore = true;
    private boolean isClosed;
    private @Nullable String abortReason;

    private volatile long lastReadNs;

    /** Encodes a copy step by step. */
    interface Encoder extends AutoCloseable {
        /** Writes some more bytes to the target; returns false if there are no more. */
        boolean encodeNext() throws IOException;

        /** Must be called before the state is closed. */
        @Override
        void close();
    }

    /** Starts to encode a copy from its first byte on; the result is the same each time. */
    @FunctionalInterface
    interface EncoderFactory {
        Encoder start(OutputStream target) throws IOException;
    }

    private static final class Buffer extends ByteArrayOutputStream {
        private int position;

        int remaining() {
            return count - position;
        }

        int read(byte[] target, int offset, int sizeBytesMax) {
            int sizeBytes = Math.min(sizeBytesMax, remaining());
            System.arraycopy(buf, position, target, offset, sizeBytes);
            position += sizeBytes;
            return sizeBytes;
        }

        void clear() {
            reset();
            position = 0;
        }
    }

    /**
     * Takes over {@code state} and closes it, also if this constructor fails.
     *
     * @param sizeBytes of the whole copy, or 0 if it is unknown
     */
    EncodedCopy(ReadSnapshot state, long sizeBytes, EncoderFactory encoders, OpenCopies copies) throws IOException {
        this.state = state;
        this.sizeBytes = sizeBytes;
        this.encoders = encoders;
        this.copies = copies;
        try {
            this.encoder = encoders.start(buffer);
        } catch (IOException | RuntimeException | Error e) {
            state.close();
            throw e;
        }
        this.lastReadNs = copies.nowNs();
    }

    @Override
    public LogPosition appliedPosition() {
        return state.appliedPosition().inLog();
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public int read(byte[] target, int offset, int sizeBytesMax) throws IOException {
        lock.lock();
        try {
            lastReadNs = copies.nowNs();
            return sizeBytesMax > 0 && isAtEnd() ? -1 : buffer.read(target, offset, sizeBytesMax);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isAtEnd() throws IOException {
        lock.lock();
        try {
            checkOpen();
            while (buffer.remaining() == 0 && hasMore) {
                buffer.clear();
                hasMore = encoder.encodeNext();
            }
            return buffer.remaining() == 0;
        } catch (BackendException e) {
            abort(e.getMessage()); // a further read would leave out the damaged record
            throw new IOException(e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void rewind() throws IOException {
        lock.lock();
        try {
            checkOpen();
            encoder.close();
            buffer.clear();
            encoder = encoders.start(buffer);
            hasMore = true;
        } finally {
            lock.unlock();
        }
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException(abortReason == null ? "the copy is closed" : abortReason);
        }
    }

    /** Closes the copy unless it is being read or was read after {@code sinceNs}. */
    void closeIfIdle(long sinceNs, String reason) {
        if (lastReadNs - sinceNs <= 0 && lock.tryLock()) {
            try {
                abort(reason);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Closes the copy. Later reads fail with {@code reason}. */
    void abort(@Nullable String reason) {
        lock.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                abortReason = reason;
                encoder.close();
                state.close();
                copies.remove(this);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        abort(null);
    }
}
