package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.List;

/** Names the parts of a history that a verdict does not cover. */
final class NotJudged {
    private NotJudged() {}

    static List<String> of(History history) {
        List<String> phrases = new ArrayList<>();
        int unanswered = 0;
        int errors = 0;
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            unanswered += shape.outcome() == Outcome.UNKNOWN && !(shape.argument() instanceof Watch) ? 1 : 0;
            errors += shape.result() instanceof EtcdResponse response && !response.isJudged() ? 1 : 0;
        }
        if (unanswered > 0) {
            phrases.add(SkippedInput.count(unanswered, "operation")
                    + " without a response, which may or may not have happened");
        }
        if (errors > 0) {
            phrases.add(SkippedInput.count(errors, "request")
                    + " with an error that says nothing about the keys, taken as not having happened");
        }
        phrases.addAll(history.source().omissions());
        return phrases;
    }
}
