package dev.binnacle.history.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file as valid UTF-8, which the parsers take byte by byte. The file is UTF-8, or UTF-16 if its byte
 * order mark says so. The JDK's decoder replaces other bytes by the mark of {@link Undecodable}.
 */
final class Utf8Text extends InputStream {
    private static final int CHUNK_BYTES = 1 << 16;

    /** Until a line has ended, all bytes pass the decoder, which is slow in a new JVM. */
    private static final int FIRST_CHUNK_BYTES = 1 << 9;

    private final InputStream in;
    private final boolean isUtf16;
    private final CharsetDecoder decoder;
    private final ByteBuffer undecoded = ByteBuffer.allocate(CHUNK_BYTES);
    private final CharBuffer decoded = CharBuffer.allocate(CHUNK_BYTES);
    private ByteBuffer text = ByteBuffer.allocate(0);
    private int chunkBytes = FIRST_CHUNK_BYTES;
    private boolean hasNewline;
    private boolean isAfterReturn;
    private boolean hasEnded;

    /** @param start the first bytes of the stream, with one character for each */
    Utf8Text(InputStream in, String start) throws IOException {
        this.isUtf16 = start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff");
        this.in = in;
        this.decoder = (isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(Undecodable.MARK));
        in.skipNBytes(start.startsWith("\u00ef\u00bb\u00bf") ? 3 : 0); // only the decoder of UTF-16 skips its mark
    }

    @Override
    public int read() throws IOException {
        return fill() ? text.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, text.remaining());
        text.get(bytes, offset, count);
        return count;
    }

    /** Returns false at the end of the file. */
    private boolean fill() throws IOException {
        while (!text.hasRemaining() && !hasEnded) {
            int read = in.read(undecoded.array(), undecoded.position(), Math.min(chunkBytes, undecoded.remaining()));
            chunkBytes = CHUNK_BYTES;
            hasEnded = read < 0;
            undecoded.position(undecoded.position() + Math.max(0, read)).flip();
            if (hasNewline && !isUtf16 && isAscii(undecoded.array(), undecoded.limit())) {
                text = undecoded.slice(); // which is used up before the next bytes are read
                undecoded.clear();
                continue;
            }
            decoder.decode(undecoded, decoded.clear(), hasEnded);
            undecoded.compact();
            int first = endLines(decoded.array(), decoded.position());
            String chunk = new String(decoded.array(), first, decoded.position() - first);
            text = ByteBuffer.wrap(chunk.getBytes(StandardCharsets.UTF_8));
        }
        return text.hasRemaining();
    }

    /** With four bytes in each step, a small file ends before the JVM spends time on optimizing this loop. */
    private static boolean isAscii(byte[] bytes, int count) {
        int all = 0;
        int index = 0;
        for (; index + 3 < count; index += 4) {
            all |= bytes[index] | bytes[index + 1] | bytes[index + 2] | bytes[index + 3];
        }
        for (; index < count; index++) {
            all |= bytes[index];
        }
        return all >= 0;
    }

    /**
     * Until the first newline, a carriage return alone ends a line too. Returns 1 if the first character is a newline
     * whose line the previous chunk has ended already, and otherwise 0.
     */
    private int endLines(char[] characters, int count) {
        int skippedCount = isAfterReturn && count > 0 && characters[0] == '\n' ? 1 : 0;
        for (int index = 0; index < count && !hasNewline; index++) {
            hasNewline = characters[index] == '\n';
            isAfterReturn = characters[index] == '\r' && (index + 1 == count || characters[index + 1] != '\n');
            if (isAfterReturn) {
                characters[index] = '\n';
            }
        }
        return skippedCount;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
