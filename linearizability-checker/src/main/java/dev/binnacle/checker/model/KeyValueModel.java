package dev.binnacle.checker.model;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A string for each key, with {@code get}, {@code put} and {@code append}. An absent key reads as the empty string. */
public record KeyValueModel(String initial) implements Specification<String> {
    /** Keys that are absent at first. */
    public KeyValueModel() {
        this("");
    }

    /** {@code state + suffix}. */
    private record Append(String suffix) implements Action<String> {
        @Override
        public String apply(String state) {
            return state + suffix;
        }

        // Not the generated methods, for the reason given in Shape.
        @Override
        public boolean equals(Object other) {
            return other instanceof Append that && suffix.equals(that.suffix);
        }

        @Override
        public int hashCode() {
            return suffix.hashCode();
        }
    }

    @Override
    public String name() {
        return "key-value";
    }

    @Override
    public Specification<String> startingWith(String state) {
        return new KeyValueModel(state);
    }

    @Override
    public Specification<String> tailoredTo(History history) {
        return OrderedAppends.of(this, history);
    }

    @Override
    public Optional<Action<String>> action(Shape shape) {
        Optional<Action<String>> action = switch (shape.function()) {
            case "get" ->
                shape.outcome() == Outcome.OK ? Optional.of(Guarded.observe(text(shape.result()))) : Optional.empty();
            case "put" -> Optional.of(Guarded.set(text(shape.argument())));
            case "append" -> Optional.of(new Append(text(shape.argument())));
            default -> throw unknownFunction(shape);
        };
        return shape.outcome() == Outcome.REFUSED ? Optional.empty() : action;
    }

    @Override
    public String describe(String state) {
        return Shape.text(state);
    }

    static String text(Object value) {
        if (value instanceof byte[] || value instanceof ByteBuffer) { // one character for each byte
            ByteBuffer bytes = (ByteBuffer) Values.canonical(value);
            return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
        }
        return value == Nil.NIL ? "" : value.getClass().isArray() ? Shape.text(value) : value.toString();
    }
}
