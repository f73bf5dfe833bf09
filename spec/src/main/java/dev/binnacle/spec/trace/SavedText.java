package dev.binnacle.spec.trace;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads scripts and traces as editors and shells save them. Outside comments, both have only ASCII. */
public final class SavedText {
    private static final int SIZE_BYTES_MAX = 256 << 20;

    private SavedText() {}

    /**
     * Reads UTF-8 or UTF-16, with or without a byte-order mark. Other bytes become the replacement character, and a
     * non-breaking space becomes a space.
     *
     * @throws IllegalArgumentException if the file is too large for a script or a scenario
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = Files.size(file) > SIZE_BYTES_MAX ? null : in.readNBytes(SIZE_BYTES_MAX + 1);
            if (bytes == null || bytes.length > SIZE_BYTES_MAX) {
                throw new IllegalArgumentException("it exceeds the limit of " + (SIZE_BYTES_MAX >> 20) + " MiB");
            }
            return decode(bytes);
        }
    }

    /** As {@link #read}, for a trace, which a long run makes as large as the heap allows. */
    static String readTrace(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    private static String decode(byte[] bytes) {
        Charset charset = StandardCharsets.UTF_8;
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[0] == (byte) 0xfe)) {
            charset = StandardCharsets.UTF_16BE;
        } else if (bytes.length >= 2 && (bytes[1] == 0 || bytes[0] == (byte) 0xff)) {
            charset = StandardCharsets.UTF_16LE;
        }
        return new String(bytes, charset)
                .replace("\uFEFF", "") // joined files have several marks
                .replace('\u00A0', ' ')
                .replace('\u202F', ' ');
    }
}
