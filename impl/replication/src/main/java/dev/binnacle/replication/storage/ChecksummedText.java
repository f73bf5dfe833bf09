package dev.binnacle.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.zip.CRC32C;

/** Lines of text whose last line has a checksum of the others. */
public final class ChecksummedText {
    private ChecksummedText() {}

    public static byte[] encode(String lines) {
        return (lines + checksumLine(lines)).getBytes(UTF_8);
    }

    /** Returns the lines before the checksum, or nothing if the bytes are damaged. */
    public static Optional<String> decode(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        String lines = text.substring(0, Math.max(0, text.lastIndexOf("crc32c ")));
        return !lines.isEmpty() && text.equals(lines + checksumLine(lines)) ? Optional.of(lines) : Optional.empty();
    }

    private static String checksumLine(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(UTF_8));
        return "crc32c " + Long.toHexString(crc.getValue()) + "\n";
    }
}
