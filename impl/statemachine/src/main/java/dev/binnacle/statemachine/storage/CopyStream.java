package dev.binnacle.statemachine.storage;

import java.io.IOException;
import java.io.InputStream;

/** The bytes of a copy of the database as of one log entry. A copy that is not read for a long time is closed. */
public abstract class CopyStream extends InputStream {
    protected CopyStream() {}

    /** Position of the last log entry in the copy. */
    public abstract LogPosition appliedPosition();

    /** Size of the whole copy, or 0 if it is unknown. */
    public abstract long sizeBytes();

    /** Whether all bytes have been read. */
    public abstract boolean isAtEnd() throws IOException;

    /** Starts again with the first byte. */
    public abstract void rewind() throws IOException;

    @Override
    public abstract int read(byte[] target, int offset, int sizeBytesMax) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public abstract void close();
}
