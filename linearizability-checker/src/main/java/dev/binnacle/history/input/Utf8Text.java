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

    private final InputStream in;
    private final boolean isUtf16;
    private final CharsetDecoder decoder;
    private final ByteBuffer undecoded = ByteBuffer.allocate(CHUNK_BYTES);
    private final CharBuffer decoded = CharBuffer.allocate(CHUNK_BYTES);
    private ByteBuffer text = ByteBuffer.allocate(0);
    private boolean hasNewline;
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
            int read = in.read(undecoded.array(), undecoded.position(), undecoded.remaining());
            hasEnded = read < 0;
            undecoded.position(undecoded.position() + Math.max(0, read)).flip();
            if (hasNewline && !isUtf16 && isAscii(undecoded.array(), undecoded.limit())) {
                text = undecoded.slice(); // which is used up before the next bytes are read
                undecoded.clear();
                continue;
            }
            decoder.decode(undecoded, decoded.clear(), hasEnded);
            undecoded.compact();
            endLines(decoded.array(), decoded.position());
            text = ByteBuffer.wrap(new String(decoded.array(), 0, decoded.position()).getBytes(StandardCharsets.UTF_8));
        }
        return text.hasRemaining();
    }

    private static boolean isAscii(byte[] bytes, int count) {
        int all = 0;
        for (int index = 0; index < count; index++) {
            all |= bytes[index];
        }
        return all >= 0;
    }

    /** Until the first newline, a carriage return alone ends a line too. */
    private void endLines(char[] characters, int count) {
        for (int index = 0; index < count && !hasNewline; index++) {
            hasNewline = characters[index] == '\n';
            if (characters[index] == '\r' && (index + 1 == count || characters[index + 1] != '\n')) {
                characters[index] = '\n';
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
