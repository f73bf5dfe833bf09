package dev.binnacle.config;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Names the characters that come with text from a web page or a chat, and that look like a space or like nothing. */
final class InvisibleCharacters {
    private InvisibleCharacters() {}

    /** Null if the text has none. */
    static @Nullable String firstIn(String text) {
        for (int index = 0; index < text.length(); index++) {
            char each = text.charAt(index);
            int type = Character.getType(each);
            if (each != ' ' && (type == Character.SPACE_SEPARATOR || type == Character.FORMAT)) {
                boolean isNonBreaking = type == Character.SPACE_SEPARATOR && !Character.isWhitespace(each);
                return String.format(
                        Locale.ROOT,
                        "%s (U+%04X)",
                        isNonBreaking ? "a non-breaking space" : "an invisible character",
                        (int) each);
            }
        }
        return null;
    }

    /** Adds to a message that quotes the input what its reader cannot see. */
    static String pointedOutIn(String message) {
        String name = firstIn(message);
        return name == null ? message : message + " (the text has " + name + "; type it again)";
    }
}
