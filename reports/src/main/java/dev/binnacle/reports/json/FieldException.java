package dev.binnacle.reports.json;

import org.jspecify.annotations.Nullable;

/** A record refuses the value of one field. {@link JsonDocument} then reports the line of that field. */
public final class FieldException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String field;

    /** @param problem continues a sentence that begins with the name of the field */
    public FieldException(String field, String problem) {
        super("\"" + field + "\" " + problem);
        this.field = field;
    }

    String field() {
        return field;
    }

    /** For a field that this kind of object must have, although other kinds lack it. */
    public static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw new FieldException(field, "is missing");
        }
        return value;
    }

    /** For a field that only another kind of object has. */
    public static void requireAbsent(String field, @Nullable Object value, String kind) {
        if (value != null) {
            throw new FieldException(field, "is unknown in " + kind);
        }
    }
}
