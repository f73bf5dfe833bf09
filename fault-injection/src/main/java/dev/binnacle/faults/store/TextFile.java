package dev.binnacle.faults.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files that users write, in the encodings in which editors save them. */
public final class TextFile {
    private static final int SIZE_BYTES_MAX = 64 << 20;

    private TextFile() {}

    /** Reads UTF-16 if the file begins with its byte-order mark, and otherwise UTF-8. The mark is left out. */
    public static String read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(SIZE_BYTES_MAX + 1);
        }
        if (bytes.length > SIZE_BYTES_MAX) {
            throw new IOException(file + " exceeds the limit of " + (SIZE_BYTES_MAX >> 20) + " MiB");
        }
        int start = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        boolean isUtf16 = start == 0xfeff || start == 0xfffe;
        String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
