package dev.binnacle.history.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file as valid UTF-8, which the parsers take byte by byte. The file is UTF-8, or UTF-16 if its byte
 * order mark says so. The JDK's decoder refuses other bytes, because different values must never become the same text.
 */
final class StrictText extends InputStream {
    private static final int CHUNK_BYTES = 1 << 16;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer undecoded = ByteBuffer.allocate(CHUNK_BYTES);
    private final CharBuffer decoded = CharBuffer.allocate(CHUNK_BYTES);
    private ByteBuffer text = ByteBuffer.allocate(0);
    private long line = 1;
    private boolean hasNewline;

    /** @param start the first bytes of the stream, with one character for each */
    StrictText(InputStream in, String start) throws IOException {
        boolean isUtf16 = start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff");
        this.in = in;
        this.decoder = (isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder();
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
        for (int read = 0; !text.hasRemaining() && read >= 0; ) {
            read = in.read(undecoded.array(), undecoded.position(), undecoded.remaining());
            undecoded.position(undecoded.position() + Math.max(0, read)).flip();
            boolean isWrong = decoder.decode(undecoded, decoded.clear(), false).isError()
                    || (read < 0 && undecoded.hasRemaining());
            undecoded.compact();
            countLines(decoded.array(), decoded.position());
            if (isWrong) {
                throw new UnreadableTextException(
                        line, "line " + line + " is not " + decoder.charset() + "; save the file as UTF-8");
            }
            text = ByteBuffer.wrap(new String(decoded.array(), 0, decoded.position()).getBytes(StandardCharsets.UTF_8));
        }
        return text.hasRemaining();
    }

    /** Until the first newline, a carriage return alone ends a line too. */
    private void countLines(char[] characters, int count) {
        for (int index = 0; index < count; index++) {
            if (characters[index] == '\n') {
                hasNewline = true;
                line++;
            } else if (!hasNewline
                    && characters[index] == '\r'
                    && (index + 1 == count || characters[index + 1] != '\n')) {
                characters[index] = '\n';
                line++;
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
