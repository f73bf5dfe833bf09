package dev.binnacle.checker.report;

/** Quotes strings for JSON. Loading a library for this would take longer than a small check. */
final class JsonStrings {
    private JsonStrings() {}

    /** Returns the string in quotes, safe within an HTML script element as well. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if (character == '"' || character == '\\') {
                quoted.append('\\').append(character);
            } else if (character < ' ' || character == '<' || character == '\u2028' || character == '\u2029') {
                String hex = Integer.toHexString(0x10000 | character).substring(1);
                quoted.append("\\u").append(hex);
            } else {
                quoted.append(character);
            }
        }
        return quoted.append('"').toString();
    }

    static String quoteAll(Iterable<String> texts) {
        StringBuilder list = new StringBuilder("[");
        for (String text : texts) {
            list.append(list.length() > 1 ? "," : "").append(quote(text));
        }
        return list.append(']').toString();
    }
}
