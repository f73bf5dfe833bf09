package dev.binnacle.checker.command;

import dev.binnacle.history.History;
import dev.binnacle.history.JsonReader;
import dev.binnacle.history.Nil;
import dev.binnacle.history.input.EdnReader;
import dev.binnacle.history.input.Numbers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The value of {@code --initial}: anything that a file can express, in JSON or EDN. Other text stands for itself. */
final class InitialValue {
    private InitialValue() {}

    /**
     * Text such as {@code true} or {@code [a]} stays text if the history has it as a string and not as another value.
     */
    static Object of(String text, History history) {
        if (text.equals("nil")) {
            return Nil.NIL;
        }
        Object number =
                text.isEmpty() || !Character.isDigit(text.charAt(text.length() - 1)) ? null : Numbers.parse(text);
        if (number != null) {
            return number;
        }
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        boolean isLiteral = text.matches("(?s)[\\[({#\":\\\\].*|true|false|null|[-+]?\\d\\S*[NM]");
        Object value = isLiteral ? json(bytes).or(() -> edn(bytes)).orElse(text) : text;
        return has(history, text) && (value == Nil.NIL || !has(history, value)) ? text : value;
    }

    private static Optional<Object> json(byte[] bytes) {
        try {
            JsonReader reader = new JsonReader(new ByteArrayInputStream(bytes));
            Optional<Object> value = reader.next();
            return reader.next().isEmpty() ? value : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Object> edn(byte[] bytes) {
        try {
            EdnReader reader = new EdnReader(new ByteArrayInputStream(bytes), Nil.NIL, 1);
            Optional<Object> value = Optional.ofNullable(reader.next());
            return reader.next() == null ? value : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean has(History history, Object value) {
        return history.shapes().stream()
                .anyMatch(shape -> contains(shape.argument(), value) || contains(shape.result(), value));
    }

    private static boolean contains(Object whole, Object value) {
        return whole.equals(value)
                || (whole instanceof List<?> items && items.stream().anyMatch(item -> contains(item, value)));
    }
}
