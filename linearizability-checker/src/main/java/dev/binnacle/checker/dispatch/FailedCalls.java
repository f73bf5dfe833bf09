package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.model.Counter;
import dev.binnacle.checker.model.KeyValueModel;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import dev.binnacle.history.StateError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Turns each call that has failed with a {@link StateError} into the observation that it is for a model. Where that
 * meaning is only likely, a history must pass with it, and must fail without it.
 */
final class FailedCalls {
    /** In place of the name of a built-in model. */
    static final String OWN_MODEL = "";

    private final History recorded;
    private final String model;
    private final boolean startsAbsent;

    /** @param initial the value with which the model starts; nil if it starts absent */
    FailedCalls(History recorded, String model, Object initial) {
        this.recorded = recorded;
        this.model = model;
        this.startsAbsent = initial == Nil.NIL;
    }

    static FailedCalls of(History recorded, Specification<?> model) {
        boolean hasValue = (model instanceof CasRegister register && register.initial() != Nil.NIL)
                || (model instanceof Counter counter && counter.initial() != 0)
                || (model instanceof KeyValueModel texts && !texts.initial().isEmpty());
        String name = OwnModels.isOwn(model) ? OWN_MODEL : model instanceof CasRegister ? "register" : model.name();
        return new FailedCalls(recorded, name, hasValue ? model.initial() : Nil.NIL);
    }

    /**
     * The result of a check.
     *
     * @param doubt why the result is undecided, whatever it says
     */
    record Decision<R>(R result, Optional<String> doubt) {}

    static boolean occurIn(History history) {
        for (Shape shape : history.shapes()) {
            if (shape.result() instanceof StateError) {
                return true;
            }
        }
        return false;
    }

    /** Returns the history without the calls that have such an error. */
    static History without(History history) {
        return history.retainShapes(
                shape -> shape.result() instanceof StateError ? Optional.empty() : Optional.of(shape));
    }

    <R> Decision<R> decide(Function<History, R> check, Function<R, Verdict> verdict) {
        R strict = check.apply(observed(true));
        int guessed = IntStream.range(0, recorded.size())
                .filter(operation -> isGuess(recorded.shape(operation)))
                .findFirst()
                .orElse(-1);
        if (guessed < 0 || verdict.apply(strict) != Verdict.VIOLATION) {
            return new Decision<>(strict, Optional.empty());
        }
        R lenient;
        try {
            lenient = check.apply(observed(false));
        } catch (IllegalArgumentException nothingElseToJudge) {
            return new Decision<>(strict, Optional.of(doubt(guessed)));
        }
        return new Decision<>(
                lenient, verdict.apply(lenient) == Verdict.VIOLATION ? Optional.empty() : Optional.of(doubt(guessed)));
    }

    private String doubt(int example) {
        String call = "such as " + Doubts.quote(recorded, example);
        if (isRemoval(recorded.shape(example))) {
            return "the history is a violation if each failed '"
                    + recorded.shape(example).function() + "', " + call
                    + ", found no element. Record a call that has found none as :ok with the value nil, and name the"
                    + " cause of any other failure in its :error, such as :timeout or :unavailable";
        }
        return model.equals(OWN_MODEL)
                ? "the history is a violation if the reads that failed because their key does not exist, " + call
                        + ", are reads of nil. Record them as :ok, with the result that your model has for an absent key"
                : "the history is a violation if each cas that failed without an error, " + call
                        + ", found another value. Record the :error of each failure:"
                        + " :precondition-failed if the comparison failed, and any other name if not";
    }

    private boolean isGuess(Shape shape) {
        return (shape.result() == StateError.UNNAMED || model.equals(OWN_MODEL))
                && shape.result() instanceof StateError error
                && observation(shape, error).isPresent();
    }

    /** Returns the sentence that tells the reader of an explanation why it may name a read that the file lacks. */
    List<String> describe() {
        boolean hasAbsent = recorded.shapes().stream()
                .anyMatch(shape -> shape.result() == StateError.ABSENT
                        && observation(shape, StateError.ABSENT).isPresent());
        return hasAbsent && !model.equals(OWN_MODEL)
                ? List.of("A call that failed because its key does not exist counts as a read of nil.")
                : List.of();
    }

    private History observed(boolean includesGuesses) {
        History history = recorded.retainShapes(shape -> shape.result() instanceof StateError error
                ? observation(shape, error).filter(each -> includesGuesses || !isGuess(shape))
                : Optional.of(shape));
        List<String> omissions = new ArrayList<>(history.source().omissions());
        if (history.size() < recorded.size()) {
            omissions.add(SkippedInput.count(recorded.size() - history.size(), "failed operation")
                    + " without a usable error, taken as not having happened");
        }
        return history.withSource(history.source().withOmissions(omissions));
    }

    private Optional<Shape> observation(Shape failed, StateError error) {
        boolean isRegister = model.equals("register") || model.equals("cas-register");
        return switch (error) {
            case ABSENT -> readOfAbsent(failed).map(read -> foundNothing(read, failed));
            case EMPTY, MISMATCH, UNNAMED ->
                isRemoval(failed)
                        ? Optional.of(new Shape(
                                        failed.function(), failed.key(), failed.argument(), Nil.NIL, Outcome.OK))
                                .filter(each ->
                                        model.endsWith("queue") || model.equals("stack") || model.equals(OWN_MODEL))
                        : Optional.of(refusedCas(failed, failed.argument()))
                                .filter(each ->
                                        isRegister || (error == StateError.MISMATCH && comparesNoVersion(failed)));
            case PRESENT -> {
                boolean isCas = failed.function().startsWith("c");
                Object value = isCas && failed.argument() instanceof List<?> pair && pair.size() == 2
                        ? pair.get(1)
                        : failed.argument();
                yield Optional.of(refusedCas(failed, List.of(Nil.NIL, value)))
                        .filter(each -> isRegister && startsAbsent);
            }
        };
    }

    private static boolean isRemoval(Shape failed) {
        return failed.function().equals("dequeue") || failed.function().equals("pop");
    }

    private boolean comparesNoVersion(Shape cas) {
        return model.equals("versioned-register")
                && cas.argument() instanceof List<?> pair
                && pair.indexOf(Nil.NIL) == 0;
    }

    /** Returns the function that reads the whole key; empty if the model has no state that stands for its absence. */
    private Optional<String> readOfAbsent(Shape failed) {
        boolean isRead = List.of("read", "get", "r").contains(failed.function());
        return switch (model) {
            case "register", "cas-register", "versioned-register", "causal" -> Optional.of("read");
            case "key-value" -> Optional.of("get").filter(read -> startsAbsent);
            case "set", "set-full", "counter", "eventual-counter", "monotonic", OWN_MODEL ->
                Optional.of(failed.function()).filter(read -> isRead && startsAbsent && failed.argument() == Nil.NIL);
            default -> Optional.empty();
        };
    }

    private static Shape foundNothing(String function, Shape failed) {
        return new Shape(function, failed.key(), Nil.NIL, Nil.NIL, Outcome.OK);
    }

    private static Shape refusedCas(Shape failed, Object change) {
        return new Shape("cas", failed.key(), change, Nil.NIL, Outcome.REFUSED);
    }
}
