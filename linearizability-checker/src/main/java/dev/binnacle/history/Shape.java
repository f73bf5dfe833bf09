package dev.binnacle.history;

import java.util.List;

/**
 * An operation without its client and times. Equal shapes are stored once in a history, so a specification translates
 * each shape only once.
 *
 * @param function the function, for example {@code write}
 * @param key the object it was called on; {@link Nil} if the history has only one
 * @param argument the argument of the call
 * @param result the returned value; {@link Nil} if the outcome is unknown
 */
public record Shape(String function, Object key, Object argument, Object result, Outcome outcome) {

    // Not the generated methods: they are linked at their first call, which takes 20 ms of a check of 40 ms and cannot
    // be stored in the archive of classes (JDK 17).
    @Override
    public boolean equals(Object other) {
        return other instanceof Shape that
                && outcome == that.outcome
                && function.equals(that.function)
                && key.equals(that.key)
                && argument.equals(that.argument)
                && result.equals(that.result);
    }

    @Override
    public int hashCode() {
        return (((function.hashCode() * 31 + key.hashCode()) * 31 + argument.hashCode()) * 31 + result.hashCode()) * 31
                + outcome.ordinal();
    }

    /** The call as text: {@code write x 4}. */
    public String call() {
        StringBuilder text = new StringBuilder(function);
        append(text, key);
        append(text, argument);
        return text.toString();
    }

    /** Call and result as text: {@code read x -> 4}, or {@code write x 4 -> ?} if the outcome is unknown. */
    public String describe() {
        String outcomeText = switch (outcome) {
            case OK -> result == Nil.NIL && argument != Nil.NIL ? "ok" : text(result);
            case REFUSED -> "refused";
            case UNKNOWN -> "?";
        };
        return call() + " -> " + outcomeText;
    }

    private static void append(StringBuilder text, Object value) {
        if (value != Nil.NIL) {
            text.append(' ').append(text(value));
        }
    }

    /** The value as in EDN: {@code [append x 1]}. */
    public static String text(Object value) {
        if (!(value instanceof List<?> list)) {
            return value.toString();
        }
        StringBuilder text = new StringBuilder("[");
        for (Object item : list) {
            text.append(text.length() == 1 ? "" : " ").append(text(item));
        }
        return text.append(']').toString();
    }
}
