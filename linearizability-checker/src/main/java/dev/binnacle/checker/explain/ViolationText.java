package dev.binnacle.checker.explain;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.KeyValueModel;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a violation in sentences: the client, the place in the file, the possible states and the returned value,
 * the write that the operation missed, and the operation to blame.
 */
public final class ViolationText<S> {

    static final int LISTED_MAX = 12;
    private static final int VALUE_LENGTH_MAX = 200;
    private static final long STEPS_MIN = 200_000;
    private static final long STEPS_PER_OPERATION = 20;

    private final PartHistory<S> part;
    private final History history;
    private final Specification<S> specification;
    private final int failing; // index in the part
    private final Operation operation;
    private final Window<S> core;
    private final Blame blame;

    private final String scope;

    /** @param scope names the part if there may be others, such as {@code " on x"} */
    ViolationText(PartHistory<S> part, int failing, Window<S> core, Blame blame, String scope) {
        this.scope = scope;
        this.part = part;
        this.history = part.history();
        this.specification = part.specification();
        this.failing = failing;
        this.operation = history.operation(part.id(failing));
        this.core = core;
        this.blame = blame;
    }

    /**
     * Returns the explanation.
     *
     * @param isCoreKnown whether the core is a violation by itself
     * @param states all that are possible while the operation is open; empty if they are not known
     * @param aboutCore the sentences that precede its list
     */
    List<String> sentences(boolean isCoreKnown, Set<S> states, List<String> aboutCore) {
        List<String> sentences = new ArrayList<>();
        Shape shape = operation.shape();
        sentences.add(capitalized(history.clientName(operation.id())) + " called '" + shorten(shape.call()) + "' "
                + EventPlace.of(history, operation.id(), false) + outcome(shape) + " "
                + EventPlace.of(history, operation.id(), true)
                + "; no order of the operations up to then allows this.");
        if (!states.isEmpty()) {
            sentences.add("While it was open, the state" + scope + " could only be " + join(states) + ".");
            Set<S> fitting = new LinkedHashSet<>(states);
            Action<S> action = part.action(failing);
            fitting.removeIf(state -> action == null || action.apply(state) == null);
            if (!fitting.isEmpty()) {
                sentences.add("It is possible in the state " + join(fitting)
                        + ", but its effect then contradicts other operations.");
            }
        }
        String missed = missedWrite();
        if (!missed.isEmpty()) {
            sentences.add(missed);
        }
        if (blame.operation() >= 0) {
            sentences.add(describeBlame());
        }
        sentences.addAll(aboutCore);
        if (isCoreKnown) {
            addCore(sentences);
        }
        return sentences;
    }

    private String describeBlame() {
        boolean isFailing = blame.operation() == operation.id();
        String blamed = "'" + shorten(history.shape(blame.operation()).call()) + "' by "
                + history.clientName(blame.operation()) + " " + EventPlace.of(history, blame.operation(), false);
        if (blame.isCondition()) {
            return "All operations" + scope + " have an order if " + (isFailing ? "this one" : blamed)
                    + " took effect although its condition did not hold.";
        }
        return isFailing
                ? "Without this operation all others" + scope + " have an order."
                : "Without " + blamed + " all others" + scope
                        + " have an order, so that operation may be the wrong one.";
    }

    private void addCore(List<String> sentences) {
        int size = core.operations().size();
        sentences.add((size == 1
                        ? "This operation alone is not possible"
                        : "These " + size + " operations alone fit no order")
                + describeStarts() + ":");
        int failingAt = core.operations().stream().map(Operation::id).toList().indexOf(operation.id());
        int first = Math.max(0, Math.min(size - LISTED_MAX, failingAt - LISTED_MAX / 2)); // around the failing one
        for (Operation each : core.operations().subList(first, Math.min(first + LISTED_MAX, size))) {
            boolean isOpen = each.returnNs() == Operation.NEVER && part.returnAtOf(each.id()) > part.returnAt(failing);
            Shape shown = isOpen ? each.shape() : history.shape(each.id());
            sentences.add("  " + history.clientName(each.id()) + ": " + shorten(shown.describe()) + " ("
                    + EventPlace.interval(history, each.id(), isOpen) + ")");
        }
        if (size > LISTED_MAX) {
            sentences.add("  and " + (size - LISTED_MAX) + " others");
        }
    }

    private String describeStarts() {
        if (core.isViolationFromEveryState()) {
            return ", whatever the state was before";
        }
        boolean isKnown = !core.isAnywhere() || core.starts().equals(List.of(specification.initial()));
        return isKnown
                ? ", from the state " + join(new LinkedHashSet<>(core.starts()))
                : ", from any state that was possible before";
    }

    private String failedValue() {
        return new FailedWrites<>(part, operation)
                .ofReturnedValue()
                .map(suspect -> "It returned the value of " + describe(suspect))
                .orElse("");
    }

    private String describe(FailedWrites.Suspect suspect) {
        FailedCall call = suspect.call();
        return "'" + shorten(call.shape().call()) + "' by " + history.clientName(call)
                + (call.line() > 0 ? " in line " + call.line() : "")
                + (suspect.isEnough()
                        ? ". That call is reported as failed; if it may have taken effect, record its outcome as"
                                + " unknown."
                        : ". That call and others are reported as failed; if they may have taken effect, record their"
                                + " outcomes as unknown.");
    }

    /** A register that nobody wrote may have had the value from the start. */
    private String initialValueHint(S wanted) {
        if (!(specification instanceof CasRegister || specification instanceof KeyValueModel)) {
            return "";
        }
        History ofKey =
                history.select(IntStream.range(0, part.size()).map(part::id).toArray());
        Verdict verdict = ParallelCheck.verdict(
                ofKey, specification.startingWith(wanted), STEPS_MIN + STEPS_PER_OPERATION * part.size(), part.time());
        return verdict == Verdict.LINEARIZABLE
                ? " If that is the value at the start, name it with --initial; this violation is then gone."
                : "";
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** A text or a list may have thousands of elements; its end has the latest ones. */
    public static String shorten(String text) {
        int half = VALUE_LENGTH_MAX / 2;
        return text.length() <= VALUE_LENGTH_MAX
                ? text
                : text.substring(0, half) + " ... " + text.substring(text.length() - half);
    }

    private String join(Set<S> states) {
        Set<String> descriptions = new LinkedHashSet<>();
        for (S state : states) {
            descriptions.add(shorten(specification.describe(state)));
        }
        return String.join(" or ", descriptions);
    }

    private static String outcome(Shape shape) {
        String outcome = shape.describeOutcome();
        return switch (outcome) {
            case "ok" -> ", and it succeeded";
            case "refused" -> ", and it was refused";
            default -> " and received '" + shorten(outcome) + "'";
        };
    }

    /**
     * Names the write that the failing operation missed, or says that no write can have produced its result. Returns
     * {@code ""} if neither can be decided.
     */
    private String missedWrite() {
        Guarded<S> failingRule = part.rule(failing);
        @Nullable
        S wanted = failingRule != null && failingRule.when() == Guarded.When.ONLY_IN ? failingRule.state() : null;
        if (wanted == null) {
            return failedValue();
        }
        boolean isWritten = wanted.equals(specification.initial());
        int latestWriterReturn = -1; // of the latest write that may have produced the result
        int missed = -1;
        for (int index = 0; index < part.size() && part.callAt(index) < part.returnAt(failing); index++) {
            Guarded<S> rule = part.rule(index);
            if (rule == null && !part.observes(index)) {
                return failedValue(); // the state after it depends on the state before
            }
            if (rule != null && rule.next() != null && index != failing) {
                boolean writesWanted = wanted.equals(rule.next());
                isWritten |= writesWanted;
                latestWriterReturn =
                        writesWanted ? Math.max(latestWriterReturn, part.returnAt(index)) : latestWriterReturn;
                missed = !writesWanted && part.returnAt(index) < part.callAt(failing) ? index : missed;
            }
        }
        String needed = "It needed the state " + shorten(specification.describe(wanted));
        if (!isWritten) {
            Optional<FailedWrites.Suspect> failed = new FailedWrites<>(part, operation).leadingTo(wanted);
            if (failed.isPresent()) {
                return needed + ", which is the effect of " + describe(failed.get());
            }
            return needed + ", which no operation called before its return can have produced."
                    + initialValueHint(wanted);
        }
        if (missed < 0 || latestWriterReturn >= part.callAt(missed)) {
            return "";
        }
        return needed + ", but missed '"
                + shorten(history.shape(part.id(missed)).call()) + "' by " + history.clientName(part.id(missed))
                + ", which returned before it was called.";
    }
}
