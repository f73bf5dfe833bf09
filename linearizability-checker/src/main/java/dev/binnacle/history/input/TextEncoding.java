package dev.binnacle.history.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Converts text to UTF-8 with newlines: UTF-16 and UTF-32, with or without a byte-order mark, and the line ends of old
 * Macs. UTF-8 and Latin text stay as they are, except for a byte-order mark.
 */
final class TextEncoding {
    private static final int HEAD_BYTES = 1 << 12;
    private static final int CHUNK_CHARS = 1 << 13;

    private TextEncoding() {}

    static InputStream toUtf8(InputStream in) throws IOException {
        in.mark(4);
        int first = in.read();
        int second = in.read();
        int third = in.read();
        int fourth = in.read();
        in.reset();
        if (first == 0xef && second == 0xbb && third == 0xbf) {
            in.skipNBytes(3);
            return withNewlines(in);
        }
        boolean mayBeWide = first == 0 || second == 0 || first >= 0xfe;
        Charset charset = mayBeWide ? wideCharset(first, second, third, fourth) : null;
        return charset == null
                ? withNewlines(in)
                : withNewlines(new BufferedInputStream(new Transcoder(new InputStreamReader(in, charset))));
    }

    /** Without a mark, the zero bytes of ASCII characters show the encoding. */
    private static @Nullable Charset wideCharset(int first, int second, int third, int fourth) {
        if (first == 0xff && second == 0xfe) {
            return third == 0 && fourth == 0 ? Charset.forName("UTF-32") : StandardCharsets.UTF_16;
        }
        if (first == 0xfe && second == 0xff) {
            return StandardCharsets.UTF_16;
        }
        if (first == 0 && second == 0) {
            return Charset.forName("UTF-32BE");
        }
        if (first == 0) {
            return StandardCharsets.UTF_16BE;
        }
        if (second == 0 && third == 0) {
            return Charset.forName("UTF-32LE");
        }
        return second == 0 ? StandardCharsets.UTF_16LE : null;
    }

    /** Looks at the first line end only. */
    private static InputStream withNewlines(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        int character = in.read();
        for (int read = 1; character != '\n' && character != '\r' && character >= 0 && read < HEAD_BYTES; read++) {
            character = in.read();
        }
        boolean isOldMac = character == '\r' && in.read() != '\n';
        in.reset();
        return isOldMac ? new BufferedInputStream(new CarriageReturns(in)) : in;
    }

    /** Encodes characters as UTF-8. */
    private static final class Transcoder extends InputStream {
        private final Reader reader;
        private final char[] characters = new char[CHUNK_CHARS];
        private byte[] encoded = {};
        private int position;
        private int kept; // a high surrogate at the end of the last chunk, which waits for its second half

        Transcoder(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            return position < encoded.length || fill() ? encoded[position++] & 0xff : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (position == encoded.length && !fill()) {
                return -1;
            }
            int count = Math.min(length, encoded.length - position);
            System.arraycopy(encoded, position, bytes, offset, count);
            position += count;
            return count;
        }

        private boolean fill() throws IOException {
            int read = reader.read(characters, kept, characters.length - kept);
            int count = kept + Math.max(0, read);
            if (count == 0) {
                return false;
            }
            kept = read > 0 && Character.isHighSurrogate(characters[count - 1]) ? 1 : 0;
            encoded = new String(characters, 0, count - kept).getBytes(StandardCharsets.UTF_8);
            characters[0] = characters[count - 1];
            position = 0;
            return encoded.length > 0 || fill();
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    /** Replaces carriage returns by newlines. */
    private static final class CarriageReturns extends InputStream {
        private final InputStream in;

        CarriageReturns(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            int character = in.read();
            return character == '\r' ? '\n' : character;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            for (int index = offset; index < offset + count; index++) {
                if (bytes[index] == '\r') {
                    bytes[index] = '\n';
                }
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
