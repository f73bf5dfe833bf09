package dev.binnacle.faults.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Reads the files that users write. */
public final class TextFile {
    private static final int SIZE_BYTES_MAX = 64 << 20;

    private TextFile() {}

    /**
     * Reads UTF-8, or what a byte order mark names. The mark is left out.
     *
     * @throws IOException with the line, if the file has other bytes
     */
    public static String read(Path file) throws IOException {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(Files.newInputStream(file))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
            byte[] bytes = in.readNBytes(SIZE_BYTES_MAX + 1);
            if (bytes.length > SIZE_BYTES_MAX) {
                throw new IOException(file + " exceeds the limit of " + (SIZE_BYTES_MAX >> 20) + " MiB");
            }
            CharBuffer decoded = CharBuffer.allocate(bytes.length);
            boolean isMalformed = charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes), decoded, true)
                    .isError();
            String text = decoded.flip().toString();
            int zero = text.indexOf(0); // wider encodings decode without an error, but to zeros
            if (isMalformed || zero >= 0) {
                long line = (text.substring(0, zero >= 0 ? zero : text.length()) + ".")
                        .lines()
                        .count();
                throw new IOException(file + ": line " + line + " is not " + charset + "; save the file as UTF-8");
            }
            return text;
        }
    }
}
