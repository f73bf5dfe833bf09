package dev.binnacle.history;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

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
    /** A program may pass {@code null} for {@link Nil#NIL}. */
    public Shape {
        key = Objects.requireNonNullElse(key, Nil.NIL);
        argument = Objects.requireNonNullElse(argument, Nil.NIL);
        result = Objects.requireNonNullElse(result, Nil.NIL);
    }

    // Not the generated methods: they are linked at their first call, which takes 20 ms of a check of 40 ms, also with
    // an ahead-of-time cache.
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
        return call() + " -> " + describeOutcome();
    }

    /** The result as text, or one of the words {@code ok}, {@code refused}, {@code failed} and {@code ?}. */
    public String describeOutcome() {
        boolean isRead = function.equals("read")
                || function.equals("dequeue")
                || (argument == Nil.NIL && !JepsenValues.returnsNothing(function));
        return switch (outcome) {
            case OK -> result == Nil.NIL && !isRead ? "ok" : text(result);
            case REFUSED -> function.equals("txn") ? "failed" : "refused";
            case UNKNOWN -> "?";
        };
    }

    private static void append(StringBuilder text, Object value) {
        if (value != Nil.NIL) {
            text.append(' ').append(text(value));
        }
    }

    /**
     * The value as in EDN: {@code [append x 1]}. Text is in quotes unless it is a plain word, so that different values
     * never look alike.
     */
    public static String text(Object value) {
        if (value instanceof String word) {
            return isPlainWord(word) ? word : quoted(word);
        }
        if (value instanceof byte[] || value instanceof ByteBuffer) {
            ByteBuffer bytes =
                    value instanceof byte[] array ? ByteBuffer.wrap(array) : ((ByteBuffer) value).duplicate();
            return "#bytes " + quoted(StandardCharsets.ISO_8859_1.decode(bytes).toString());
        }
        if (value != null && value.getClass().isArray()) {
            return text(IntStream.range(0, Array.getLength(value))
                    .mapToObj(index -> Objects.requireNonNullElse(Array.get(value, index), Nil.NIL))
                    .toList());
        }
        if (value instanceof Map<?, ?> map) {
            List<String> entries = new ArrayList<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                entries.add(text(entry.getKey()) + " " + text(entry.getValue()));
            }
            return "{" + String.join(", ", entries) + "}";
        }
        if (!(value instanceof Collection<?> items)) {
            return String.valueOf(value);
        }
        List<String> texts = new ArrayList<>(items.size());
        for (Object item : items) {
            texts.add(text(item));
        }
        return value instanceof Set ? "#{" + String.join(" ", texts) + "}" : "[" + String.join(" ", texts) + "]";
    }

    private static boolean isPlainWord(String word) {
        boolean isPlain = !word.isEmpty() && (Character.isLetter(word.charAt(0)) || word.charAt(0) == '/');
        for (int index = 1; index < word.length() && isPlain; index++) {
            isPlain = Character.isLetterOrDigit(word.charAt(index)) || "-_./?!".indexOf(word.charAt(index)) >= 0;
        }
        return switch (word) {
            case "nil", "true", "false", "NaN", "Infinity", "ok", "refused", "failed" -> false;
            default -> isPlain;
        };
    }

    private static String quoted(String word) {
        StringBuilder text = new StringBuilder("\"");
        for (int index = 0; index < word.length(); index = word.offsetByCodePoints(index, 1)) {
            int character = word.codePointAt(index);
            if (Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE) {
                text.append("\\u").append(Integer.toHexString(0x10000 | character), 1, 5);
            } else {
                text.append(character == '"' || character == '\\' ? "\\" : "").appendCodePoint(character);
            }
        }
        return text.append('"').toString();
    }
}
