package dev.binnacle.history.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Collects a string with the escapes that JSON and EDN share. Half of a surrogate pair stays what it is. */
public final class EscapedText {
    private final StringBuilder text = new StringBuilder();
    private final ByteArrayOutputStream sinceEscape = new ByteArrayOutputStream();

    /** Supplies the bytes after the one that was read last. */
    @FunctionalInterface
    public interface NextByte {
        int read() throws IOException;
    }

    /** Where the bytes go that are no part of an escape. */
    public ByteArrayOutputStream plain() {
        return sinceEscape;
    }

    public String text() {
        return text + sinceEscape.toString(StandardCharsets.UTF_8);
    }

    /** Adds the character of an escape. {@code escaped} follows the backslash. */
    public void unescape(int escaped, NextByte next) throws IOException {
        if (escaped > 127) {
            sinceEscape.write(escaped);
            return;
        }
        char character = switch (escaped) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> unicode(next);
            default -> (char) escaped;
        };
        text.append(sinceEscape.toString(StandardCharsets.UTF_8)).append(character);
        sinceEscape.reset();
    }

    private static char unicode(NextByte next) throws IOException {
        int code = 0;
        for (int digit = 0; digit < 4; digit++) {
            int value = Character.digit(next.read(), 16);
            if (value < 0) {
                throw new IOException("\\u needs four hexadecimal digits");
            }
            code = code * 16 + value;
        }
        return (char) code;
    }
}
