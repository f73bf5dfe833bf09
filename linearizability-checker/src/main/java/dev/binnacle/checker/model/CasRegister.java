package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.List;
import java.util.Optional;

/**
 * A register for each key, with {@code read}, {@code write v} and {@code cas [from to]}. A {@code cas} that is refused
 * or returns false means that the register had another value. Also the model of plain registers, whose histories have
 * no {@code cas}.
 */
public record CasRegister(String name, Object initial) implements Specification<Object> {

    public CasRegister {
        initial = Values.canonical(initial);
    }

    public CasRegister(Object initial) {
        this("cas-register", initial);
    }

    @Override
    public Optional<Action<Object>> action(Shape shape) {
        return switch (shape.function()) {
            case "read", "get", "r" -> read(shape);
            case "write", "put", "w" ->
                shape.outcome() == Outcome.REFUSED
                        ? Optional.empty()
                        : Optional.of(Guarded.set(Values.canonical(shape.argument())));
            case "cas", "compare-and-set" -> cas(shape);
            default -> throw unknownFunction(shape);
        };
    }

    private static Optional<Action<Object>> read(Shape shape) {
        return shape.outcome() == Outcome.OK
                ? Optional.of(Guarded.observe(Values.canonical(shape.result())))
                : Optional.empty();
    }

    private static Optional<Action<Object>> cas(Shape shape) {
        if (!(shape.argument() instanceof List<?> pair) || pair.size() != 2) {
            throw new IllegalArgumentException("cas takes [expected new], not " + shape.argument());
        }
        Object from = Values.canonical(pair.get(0));
        Object to = Values.canonical(pair.get(1));
        return switch (Boolean.FALSE.equals(shape.result()) ? Outcome.REFUSED : shape.outcome()) {
            case OK -> Optional.of(Guarded.move(from, to));
            case REFUSED -> Optional.of(Guarded.observeNot(from));
            case UNKNOWN -> from.equals(to) ? Optional.empty() : Optional.of(Guarded.move(from, to));
        };
    }

    /** A register without an initial value. */
    public static CasRegister absent() {
        return new CasRegister(Nil.NIL);
    }

    @Override
    public String describe(Object state) {
        return Shape.text(state);
    }
}
