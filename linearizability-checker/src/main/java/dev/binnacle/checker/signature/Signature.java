package dev.binnacle.checker.signature;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The functions of a model or workload, each with the shapes of its argument and its result.
 *
 * @param title for messages, such as {@code the model set}
 */
public record Signature(String name, String title, List<Entry> functions) {
    private static final int TEXT_LENGTH_MAX = 120;

    /** @param names the name and its synonyms */
    record Entry(List<String> names, ValueShape argument, ValueShape result) {}

    /** Returns the first operation that has an unknown function, or an argument or result of another shape. */
    public Optional<Misfit> findMisfit(History history, Object initial) {
        StoredTypes types = new StoredTypes(initial);
        return findMisfit(history, types).or(() -> types.findUnwritten(history, false));
    }

    private Optional<Misfit> findMisfit(History history, StoredTypes types) {
        boolean[] isChecked = new boolean[history.shapes().size()];
        for (int operation = 0; operation < history.size(); operation++) {
            Misfit misfit = isChecked[history.shapeIndex(operation)] ? null : check(history, operation, types);
            if (misfit != null) {
                return Optional.of(misfit);
            }
            isChecked[history.shapeIndex(operation)] = true;
        }
        return Optional.empty();
    }

    private @Nullable Misfit check(History history, int operation, StoredTypes types) {
        Shape shape = history.shape(operation);
        Entry function = entry(shape);
        if (function == null) {
            List<String> known =
                    functions.stream().flatMap(each -> each.names.stream()).toList();
            return new Misfit(
                    operation,
                    false,
                    title + " has no function '" + shape.function() + "'; it has " + String.join(", ", known)
                            + ", and --rename " + shape.function() + "=NAME gives it one of these names");
        }
        boolean isResult = false;
        try {
            if (!function.argument.fitsArgument(shape)) {
                return new Misfit(
                        operation,
                        false,
                        "'" + shape.function() + "' takes " + function.argument + " in " + title + ", not "
                                + shorten(Shape.text(shape.argument())));
            }
            types.addArgument(function.argument, shape.argument());
            isResult = true;
            if (shape.outcome() != Outcome.OK) {
                return null;
            }
            if (!function.result.fitsResult(shape, history.source().repeatsArguments())) {
                return new Misfit(
                        operation,
                        true,
                        "'" + shorten(shape.call()) + "' returns " + function.result + " in " + title + ", not "
                                + shorten(Shape.text(shape.result())));
            }
            types.addResult(function.result, shape.result(), operation);
            return null;
        } catch (IllegalArgumentException e) {
            return new Misfit(operation, isResult, shorten(String.valueOf(e.getMessage()), 4 * TEXT_LENGTH_MAX));
        }
    }

    /**
     * Returns a sign that a history that fits means something else than the model, which may explain a violation: a
     * read of a type that was never written, or an argument that may name one of several objects.
     */
    public Optional<Misfit> findDoubt(History history, Object initial) {
        for (int operation = 0; operation < history.size(); operation++) {
            if (hasUnusedArgument(history.shape(operation)) && (name.equals("mutex") || name.equals("lease"))) {
                return Optional.of(new Misfit(
                        operation,
                        false,
                        "the argument of '"
                                + shorten(history.shape(operation).call()) + "' may name one of several objects, but "
                                + title
                                + " ignores it"));
            }
        }
        StoredTypes types = new StoredTypes(initial);
        return findMisfit(history, types).or(() -> types.findUnwritten(history, !name.equals("key-value")));
    }

    /** Returns phrases for the arguments and results that the model does not use, in a history that fits. */
    public List<String> describeUnused(History history, boolean includesResults) {
        int[] counts = new int[history.shapes().size()];
        for (int operation = 0; operation < history.size(); operation++) {
            counts[history.shapeIndex(operation)]++;
        }
        Map<String, Integer> unused = new TreeMap<>();
        for (int index = 0; index < counts.length; index++) {
            Shape shape = history.shapes().get(index);
            if (counts[index] > 0 && hasUnusedArgument(shape)) {
                unused.merge("the argument of '" + shape.function(), counts[index], Integer::sum);
            }
            if (counts[index] > 0 && includesResults && hasUnusedResult(shape)) {
                unused.merge("the result of '" + shape.function(), counts[index], Integer::sum);
            }
        }
        List<String> phrases = new ArrayList<>();
        for (Map.Entry<String, Integer> each : unused.entrySet()) {
            phrases.add(each.getKey() + "' in " + SkippedInput.count(each.getValue(), "operation") + ", which " + title
                    + " does not use");
        }
        return phrases;
    }

    /** Whether the function stores its argument. */
    public boolean takesValue(Shape shape) {
        Entry function = entry(shape);
        return function != null && (function.argument == ValueShape.VALUE || function.argument == ValueShape.SCALAR);
    }

    public boolean hasUnusedArgument(Shape shape) {
        Entry function = entry(shape);
        return function != null
                && function.argument == ValueShape.UNUSED
                && shape.argument() != Nil.NIL
                && function.result == ValueShape.ACKNOWLEDGEMENT;
    }

    public boolean hasUnusedResult(Shape shape) {
        Entry function = entry(shape);
        return function != null
                && !ValueShape.isAcknowledged(shape)
                && (function.result == ValueShape.ACKNOWLEDGEMENT || function.result == ValueShape.ANY_ACKNOWLEDGEMENT);
    }

    private @Nullable Entry entry(Shape shape) {
        for (Entry function : functions) {
            if (function.names.contains(shape.function())) {
                return function;
            }
        }
        return null;
    }

    /** Returns how many of the different functions of a history the model has. */
    public long countKnownFunctions(History history) {
        return history.shapes().stream()
                .filter(shape -> entry(shape) != null)
                .map(Shape::function)
                .distinct()
                .count();
    }

    /** Returns a line for each function. */
    public List<String> describe() {
        return functions.stream()
                .map(each -> String.join(", ", each.names) + ": takes " + each.argument + ", returns " + each.result)
                .toList();
    }

    public static String shorten(String text) {
        return shorten(text, TEXT_LENGTH_MAX);
    }

    private static String shorten(String text, int lengthMax) {
        return text.length() <= lengthMax ? text : text.substring(0, lengthMax) + " ...";
    }
}
