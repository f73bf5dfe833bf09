package dev.binnacle.inspect.kubernetes;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Distinguishes text from other bytes. */
public final class PlainText {
    private PlainText() {}

    /** Whether the bytes are UTF-8 without control characters other than tabs and line ends. */
    public static boolean isPrintable(byte[] bytes) {
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return text.chars().noneMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t' && c != '\r');
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
