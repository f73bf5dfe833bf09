package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Optional;

/** A counter with {@code add n}, {@code increment}, {@code decrement} and {@code read}, for which nil is 0. */
public record Counter(Long initial) implements Specification<Long> {

    /** A counter that starts at 0. */
    public Counter() {
        this(0L);
    }

    private record Add(long amount) implements Action<Long> {
        @Override
        public Long apply(Long state) {
            return state + amount;
        }
    }

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public Optional<Action<Long>> action(Shape shape) {
        Optional<Action<Long>> action = switch (shape.function()) {
            case "add" -> Optional.of(new Add(number(shape.argument())));
            case "inc", "increment" -> Optional.of(new Add(shape.argument() == Nil.NIL ? 1 : number(shape.argument())));
            case "dec", "decrement" ->
                Optional.of(new Add(shape.argument() == Nil.NIL ? -1 : -number(shape.argument())));
            case "read" ->
                shape.outcome() == Outcome.OK
                        ? Optional.of(Guarded.observe(shape.result() == Nil.NIL ? 0 : number(shape.result())))
                        : Optional.empty();
            default -> throw unknownFunction(shape);
        };
        return shape.outcome() == Outcome.REFUSED ? Optional.empty() : action;
    }

    private static long number(Object value) {
        if (Values.canonical(value) instanceof Long number) {
            return number;
        }
        throw new IllegalArgumentException("a counter needs whole numbers, not "
                + (value instanceof String ? "the text \"" + value + "\"" : value));
    }
}
