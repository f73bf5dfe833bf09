package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.monitor.Decision;
import dev.binnacle.history.History;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Explains the violation that a monitor has found in a long history of a queue or a stack. */
final class RefutationText {
    private final History history;
    private final Decision.Refutation refutation;
    private final Shape failing;
    private final boolean isStack;

    private RefutationText(History history, Decision.Refutation refutation) {
        this.history = history;
        this.refutation = refutation;
        this.failing = history.shape(refutation.failing());
        this.isStack = failing.function().equals("pop");
    }

    static Explanation explain(History history, Decision.Refutation refutation) {
        return new Explanation(
                history.operation(refutation.failing()),
                refutation.calls().stream().map(history::operation).toList(),
                "",
                new RefutationText(history, refutation).sentences(),
                List.of(),
                true);
    }

    private List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        int operation = refutation.failing();
        sentences.add("No order allows '" + failing.describe() + "' by " + history.clientName(operation) + " ("
                + EventPlace.interval(history, operation, false) + "): " + reason() + ".");
        if (!refutation.unreceived().isEmpty()) {
            sentences.add(unreceived());
        }
        history.failedCalls().stream()
                .filter(call -> refutation.flaw() == Decision.Flaw.NEVER_INSERTED
                        && call.shape().key().equals(failing.key())
                        && Values.canonical(call.shape().argument()).equals(Values.canonical(failing.result())))
                .findFirst()
                .ifPresent(call -> sentences.add("'" + call.shape().call() + "' by " + history.clientName(call)
                        + (call.line() > 0 ? " in line " + call.line() : "") + " is reported as failed."));
        List<Integer> calls = refutation.calls();
        sentences.add(
                calls.size() == 1 ? "This operation shows it:" : "These " + calls.size() + " operations show it:");
        calls.stream()
                .limit(ViolationText.LISTED_MAX)
                .forEach(each -> sentences.add("  " + history.clientName(each) + ": "
                        + history.shape(each).describe() + " (" + EventPlace.interval(history, each, false) + ")"));
        if (calls.size() > ViolationText.LISTED_MAX) {
            sentences.add("  and " + (calls.size() - ViolationText.LISTED_MAX) + " more, which the page shows");
        }
        return sentences;
    }

    private String reason() {
        String inserted = isStack ? "pushed" : "enqueued";
        return switch (refutation.flaw()) {
            case NEVER_INSERTED -> "nobody has " + inserted + " that element";
            case REMOVED_TWICE -> "that element was " + inserted + " once, and another call has received it too";
            case REMOVED_BEFORE_INSERTED -> "it returned before that element was " + inserted;
            case NO_COPY_LEFT -> "that value has left more often than it was " + inserted + " until then";
            case NOT_EMPTY -> "the " + (isStack ? "stack" : "queue") + " had an element all the time";
            case OUT_OF_ORDER ->
                isStack
                        ? "an element has left while a later one was still on top of it"
                        : "an element has left before one that was enqueued earlier";
        };
    }

    private String unreceived() {
        String values = refutation.unreceived().stream()
                .limit(ViolationText.LISTED_MAX)
                .map(each -> Shape.text(history.shape(each).argument()))
                .collect(Collectors.joining(" or "));
        return "Nobody has received " + values + "."
                + (refutation.unansweredCount() == 0
                        ? ""
                        : " Until then there " + (refutation.unansweredCount() == 1 ? "was " : "were ")
                                + SkippedInput.count(refutation.unansweredCount(), failing.function())
                                + " without a response, too few or too late to remove all such elements.");
    }
}
