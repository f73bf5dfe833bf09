package dev.binnacle.history.input;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a stream as bytes. To decode all of a small file would take longer than to check it. */
public final class ByteLineReader {
    private static final int BUFFER_BYTES = 1 << 13;

    private final InputStream in;
    private final int bytesMax;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private long number; // of the current line
    private int limit;
    private int start;
    private int end = -1; // the index of the newline, or of the end of the input

    public ByteLineReader(InputStream in) {
        this(in, LineLimit.BYTES_MAX);
    }

    ByteLineReader(InputStream in, int bytesMax) {
        this.in = in;
        this.bytesMax = bytesMax;
    }

    /** Moves to the next line. Returns false at the end of the input. */
    public boolean next() throws IOException {
        number++;
        start = end + 1;
        int position = start;
        while (true) {
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            end = position;
            if (position < limit) {
                return true;
            }
            int kept = Math.max(0, limit - start);
            if (!fill(kept)) {
                end = kept;
                return kept > 0;
            }
            position = kept;
        }
    }

    /** Reads more bytes and keeps the beginning of the current line. Returns false at the end of the input. */
    private boolean fill(int kept) throws IOException {
        if (kept > bytesMax) {
            throw LineLimit.exceeded("line " + number);
        }
        if (kept == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * kept < bytesMax ? 2 * kept : bytesMax + 1);
        } else if (limit > kept) {
            System.arraycopy(buffer, limit - kept, buffer, 0, kept);
        }
        start = 0;
        limit = kept + Math.max(0, in.read(buffer, kept, buffer.length - kept));
        return limit > kept;
    }

    /**
     * Returns the rest of the line after {@code marker}, with a newline at its end, or null if the line does not
     * contain the marker.
     */
    public byte @Nullable [] textAfter(byte[] marker) {
        for (int position = start; position + marker.length <= end; position++) {
            if (buffer[position] == marker[0] && matchesAt(marker, position)) {
                byte[] rest = Arrays.copyOfRange(buffer, position + marker.length, end + 1);
                rest[rest.length - 1] = '\n';
                return rest;
            }
        }
        return null;
    }

    /** Returns the whole line, with a newline at its end. */
    public byte[] text() {
        byte[] text = Arrays.copyOfRange(buffer, start, end + 1);
        text[text.length - 1] = '\n';
        return text;
    }

    /** A loop, because {@code Arrays.equals} makes a dozen calls, which are slow before they are compiled. */
    private boolean matchesAt(byte[] marker, int position) {
        int matched = 1;
        while (matched < marker.length && buffer[position + matched] == marker[matched]) {
            matched++;
        }
        return matched == marker.length;
    }
}
