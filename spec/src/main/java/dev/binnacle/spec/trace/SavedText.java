package dev.binnacle.spec.trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Reads scripts, scenarios and traces as UTF-8, or as the UTF-16 that a byte order mark announces. */
public final class SavedText {
    private static final int SIZE_BYTES_MAX = 256 << 20;

    /** A long run makes a large trace. This is the most that a string can hold with two bytes for a character. */
    private static final int TRACE_SIZE_BYTES_MAX = 1_023 << 20;

    private SavedText() {}

    /**
     * A non-breaking space becomes a space.
     *
     * @throws IllegalArgumentException if the file is too large for a script or a scenario, or names the first line
     *     that is no text
     */
    public static String read(Path file) throws IOException {
        return read(file, SIZE_BYTES_MAX);
    }

    /** As {@link #read(Path)}, with a higher limit. A message begins with the name of the file. */
    static String readTrace(Path file) throws IOException {
        try {
            return read(file, TRACE_SIZE_BYTES_MAX);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    private static String read(Path file, int sizeBytesMax) throws IOException {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(Files.newInputStream(file))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            byte[] bytes = Files.size(file) > sizeBytesMax ? null : in.readNBytes(sizeBytesMax + 1);
            if (bytes == null || bytes.length > sizeBytesMax) {
                throw new IllegalArgumentException("it exceeds the limit of " + (sizeBytesMax >> 20) + " MiB");
            }
            return decode(bytes, in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8)
                    .replace("\uFEFF", "") // joined files have several marks
                    .replace('\u00A0', ' ')
                    .replace('\u202F', ' ');
        }
    }

    /** No text has a zero, but UTF-16 without its mark is valid UTF-8 with many of them. */
    private static String decode(byte[] bytes, Charset charset) {
        CharBuffer characters = CharBuffer.allocate(bytes.length);
        boolean isValid = !charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes), characters, true)
                .isError();
        String text = characters.flip().toString();
        int zero = text.indexOf('\0');
        if (!isValid || zero >= 0) {
            String before = zero >= 0 ? text.substring(0, zero) : text;
            throw new IllegalArgumentException(
                    "line " + (before + ".").lines().count() + " is not " + charset + " text; save the file as UTF-8");
        }
        return text;
    }
}
