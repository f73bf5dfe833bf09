package dev.binnacle.replication.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import java.io.IOException;

/** The copy of a database, which is always the ten digits. */
public final class FakeCopy extends CopyStream {
    private static final byte[] BYTES = "0123456789".getBytes(UTF_8);

    public final byte[] header;
    public int rewindCount;
    public boolean isUnreadable;
    public boolean isClosed;

    private final LogPosition applied;
    private int position;

    FakeCopy(LogPosition applied, byte[] header) {
        this.applied = applied;
        this.header = header;
    }

    @Override
    public LogPosition appliedPosition() {
        return applied;
    }

    @Override
    public long sizeBytes() {
        return BYTES.length;
    }

    @Override
    public boolean isAtEnd() {
        return position == BYTES.length;
    }

    @Override
    public void rewind() {
        rewindCount++;
        position = 0;
    }

    @Override
    public int read(byte[] target, int offset, int sizeBytesMax) throws IOException {
        if (isUnreadable) {
            throw new IOException("Input/output error");
        }
        int count = Math.min(sizeBytesMax, BYTES.length - position);
        System.arraycopy(BYTES, position, target, offset, count);
        position += count;
        return count == 0 && sizeBytesMax > 0 ? -1 : count;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
