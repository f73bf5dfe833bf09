package dev.binnacle.reports.json;

/**
 * A JSON value with the line on which it starts.
 *
 * @param value a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List<JsonValue>}, {@code
 *     Map<String, JsonValue>} in the order of the file, or {@link JsonNull}
 */
record JsonValue(Object value, int line) {
    /** JSON's null. It occurs only in histories, whose operations may have no value. */
    enum JsonNull {
        NULL;

        @Override
        public String toString() {
            return "null";
        }
    }

    /** The type of the value for messages. */
    String kind() {
        return switch (value) {
            case String _ -> "a string";
            case Long _ -> "a whole number";
            case Double _ -> "a number";
            case Boolean _ -> "true or false";
            case JsonNull _ -> "null";
            case Iterable<?> _ -> "a list";
            default -> "an object";
        };
    }
}
