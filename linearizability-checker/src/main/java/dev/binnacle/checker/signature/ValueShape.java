package dev.binnacle.checker.signature;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.model.Values;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the argument or the result of a function may be. */
enum ValueShape {
    /** No argument. */
    NONE("nothing"),
    /** An argument that the model does not use. */
    UNUSED("anything"),
    /** Any value, which the object stores or returns. */
    VALUE("a value"),
    ELEMENT("a value other than nil"),
    SCALAR("text or a number"),
    NUMBER("a whole number"),
    NUMBER_OR_NIL("a whole number or nil"),
    TOKEN("a positive whole number"),
    CHANGE("[from to]"),
    VERSIONED_VALUE("[version value]"),
    VERSIONED_CHANGE("[version [from to]]"),
    VERSIONED_OR_NIL("[version value] or nil"),
    REGISTER_STEPS("[[r key value] [w key value] ...]"),
    LIST_STEPS("[[r key list] [append key value] ...]"),
    BOOLEAN("true or false"),
    COLLECTION("a collection"),
    LIST("a list"),
    LOG_ENTRIES("[[offset message] ...]"),
    SENDS("[[send key message] ...]"),
    SENDS_WITH_OFFSETS("[[send key [offset message]] ...]"),
    POLLS("[[poll {key [[offset message] ...]}] ...]"),
    BALANCES("a map or a list of balances"),
    REGISTER_VALUES("a whole number, a map of them, or steps [r key number]"),
    /** The result of a write. False is excluded, because it may mean that the write failed. */
    ACKNOWLEDGEMENT("nothing"),
    /** Like {@link #ACKNOWLEDGEMENT}, but false means only that nothing had to change. */
    ANY_ACKNOWLEDGEMENT("nothing"),
    /** The result of a conditional write. */
    SUCCESS("nothing, true or false");

    private final String text;

    ValueShape(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException if the value has a step that no transaction can have */
    boolean fitsArgument(Shape shape) {
        Object argument = shape.argument();
        return switch (this) {
            case NONE -> argument == Nil.NIL || argument.equals(shape.result());
            case REGISTER_STEPS, LIST_STEPS ->
                argument == Nil.NIL
                        ? shape.function().equals("read") || shape.result() instanceof List
                        : steps(argument) != null;
            default -> fits(argument);
        };
    }

    /**
     * Whether the result of a successful operation fits.
     *
     * @param repeatsArguments whether the format has the argument of a write in its completion
     * @throws IllegalArgumentException if the result contradicts the call
     */
    boolean fitsResult(Shape shape, boolean repeatsArguments) {
        Object result = shape.result();
        return switch (this) {
            case SUCCESS -> isAcknowledged(shape) || result instanceof Boolean;
            case ACKNOWLEDGEMENT, ANY_ACKNOWLEDGEMENT -> {
                boolean isFlag = result instanceof Boolean && !(shape.argument() instanceof Boolean);
                if (repeatsArguments && !isFlag && !isAcknowledged(shape)) {
                    requireRepeated(shape, !differs(shape.argument(), result));
                }
                yield this == ANY_ACKNOWLEDGEMENT || isAcknowledged(shape) || !result.equals(false);
            }
            case VERSIONED_VALUE, VERSIONED_CHANGE -> {
                requireRepeated(
                        shape, !(result instanceof List<?> pair && fits(pair)) || repeatsVersioned(shape, pair));
                yield isAcknowledged(shape) || fits(result);
            }
            case REGISTER_STEPS, LIST_STEPS -> fitsSteps(shape, repeatsArguments);
            case REGISTER_VALUES ->
                result instanceof List ? REGISTER_STEPS.fitsSteps(shape, repeatsArguments) : fits(result);
            default -> fits(result);
        };
    }

    private boolean fits(Object value) {
        return switch (this) {
            case ELEMENT -> value != Nil.NIL;
            case SCALAR -> !(value instanceof Collection || value instanceof Map);
            case NUMBER -> Values.canonical(value) instanceof Long;
            case NUMBER_OR_NIL -> value == Nil.NIL || NUMBER.fits(value);
            case TOKEN -> Values.canonical(value) instanceof Long token && token > 0;
            case CHANGE -> value instanceof List<?> pair && pair.size() == 2;
            case VERSIONED_VALUE ->
                value instanceof List<?> pair && pair.size() == 2 && NUMBER_OR_NIL.fits(pair.get(0));
            case VERSIONED_CHANGE -> VERSIONED_VALUE.fits(value) && CHANGE.fits(((List<?>) value).get(1));
            case VERSIONED_OR_NIL -> value == Nil.NIL || VERSIONED_VALUE.fits(value);
            case BOOLEAN -> value instanceof Boolean;
            case COLLECTION -> value == Nil.NIL || value instanceof Collection;
            case LIST -> value == Nil.NIL || value instanceof List;
            case LOG_ENTRIES -> value == Nil.NIL || isListOf(value, 2, entry -> NUMBER.fits(entry.getFirst()));
            case SENDS -> isListOf(value, 3, step -> step.getFirst().equals("send"));
            case SENDS_WITH_OFFSETS -> isListOf(value, 3, step -> VERSIONED_VALUE.fits(step.getLast()));
            case POLLS ->
                isListOf(
                        value,
                        2,
                        step -> step.getLast() instanceof Map<?, ?> polled
                                ? allFit(LOG_ENTRIES, polled.values())
                                : step.getLast() == Nil.NIL);
            case BALANCES ->
                value instanceof Map<?, ?> map
                        ? allFit(NUMBER_OR_NIL, map.values())
                        : value instanceof List<?> list ? allFit(NUMBER_OR_NIL, list) : value == Nil.NIL;
            case REGISTER_VALUES ->
                value instanceof Map<?, ?> map ? allFit(NUMBER_OR_NIL, map.values()) : NUMBER_OR_NIL.fits(value);
            default -> true;
        };
    }

    /** Whether the value is a list of lists that have this length and pass the test. */
    private static boolean isListOf(Object value, int length, Predicate<List<?>> test) {
        return value instanceof List<?> items
                && items.stream()
                        .allMatch(item -> item instanceof List<?> parts && parts.size() == length && test.test(parts));
    }

    private static boolean allFit(ValueShape shape, Collection<?> values) {
        return values.stream().allMatch(shape::fits);
    }

    /** Whether the result says only that the operation succeeded. */
    static boolean isAcknowledged(Shape shape) {
        Object result = shape.result();
        return result == Nil.NIL
                || result.equals(shape.argument())
                || (result.equals(true) && !(shape.argument() instanceof Boolean))
                || (result instanceof String word && word.equalsIgnoreCase("ok"));
    }

    /** A completion may add entries to a map. One of another structure is a result, and not the argument again. */
    private static boolean differs(Object called, Object completed) {
        if (called instanceof Map<?, ?> before && completed instanceof Map<?, ?> after) {
            return before.entrySet().stream()
                    .anyMatch(each -> each.getValue() != Nil.NIL
                            && differs(each.getValue(), Objects.requireNonNullElse(after.get(each.getKey()), Nil.NIL)));
        }
        boolean isComparable = SCALAR.fits(called)
                ? SCALAR.fits(completed)
                : called instanceof Collection && completed instanceof Collection;
        return called != Nil.NIL && isComparable && !called.equals(completed);
    }

    private static boolean repeatsVersioned(Shape shape, List<?> result) {
        return shape.argument() instanceof List<?> call
                && call.get(1).equals(result.get(1))
                && (call.get(0) == Nil.NIL || call.get(0).equals(result.get(0)));
    }

    private boolean fitsSteps(Shape shape, boolean repeatsArguments) {
        List<MicroOperation> called = steps(shape.argument());
        List<MicroOperation> completed = steps(shape.result());
        if (completed == null) {
            boolean hasReads = called != null && called.stream().anyMatch(MicroOperation::isRead);
            return hasReads ? shape.result() == Nil.NIL && !repeatsArguments : isAcknowledged(shape);
        }
        if (called != null) {
            requireRepeated(shape, called.size() == completed.size());
            for (int index = 0; index < called.size(); index++) {
                MicroOperation step = called.get(index);
                MicroOperation done = completed.get(index);
                requireRepeated(
                        shape,
                        step.isRead() == done.isRead()
                                && step.key().equals(done.key())
                                && (step.isRead() || step.value().equals(done.value())));
            }
        }
        return true;
    }

    /** Returns {@code null} if the value is not a list. */
    @Nullable
    List<MicroOperation> steps(Object value) {
        return value instanceof List
                ? MicroOperation.of(new Shape("txn", Nil.NIL, value, Nil.NIL, Outcome.OK), this == LIST_STEPS)
                : null;
    }

    private static void requireRepeated(Shape shape, boolean isRepeated) {
        if (!isRepeated) {
            throw new IllegalArgumentException("the completion " + Signature.shorten(Shape.text(shape.result()))
                    + " does not repeat its call '" + Signature.shorten(shape.call()) + "'");
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
