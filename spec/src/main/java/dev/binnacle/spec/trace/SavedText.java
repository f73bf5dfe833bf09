package dev.binnacle.spec.trace;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads scripts and traces as editors and shells save them. Outside comments, both have only ASCII. */
public final class SavedText {
    private SavedText() {}

    /** Reads UTF-8 or UTF-16, with or without a byte-order mark. Other bytes become the replacement character. */
    public static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = StandardCharsets.UTF_8;
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[0] == (byte) 0xfe)) {
            charset = StandardCharsets.UTF_16BE;
        } else if (bytes.length >= 2 && (bytes[1] == 0 || bytes[0] == (byte) 0xff)) {
            charset = StandardCharsets.UTF_16LE;
        }
        return new String(bytes, charset).replace("\uFEFF", ""); // joined files have several marks
    }
}
