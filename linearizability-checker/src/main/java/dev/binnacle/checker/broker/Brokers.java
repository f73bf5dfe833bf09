package dev.binnacle.checker.broker;

import dev.binnacle.checker.broker.Promise.Delivery;
import dev.binnacle.checker.broker.Promise.Ordering;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.util.List;

/** The models of brokers by name, and the words in which a history describes a test of one. */
public final class Brokers {
    /** Jepsen's rule: a receive without an answer excuses no loss, and a send that has failed may still arrive. */
    public static final String TOTAL_QUEUE = "total-queue";

    public static final String QUEUE = "broker-queue";
    public static final String LOG = "broker-log";
    public static final String KAFKA = "kafka";

    /** Its argument is the message. In a log, its result is the offset, or a negative number if that is not known. */
    public static final String SEND = "send";

    /** Its result is a message of a queue, or nil. */
    public static final String RECEIVE = "receive";

    /** Its argument is the message that the client has received last. */
    public static final String ACK = "ack";

    /** Its argument is an offset of a log, and its result is a list of pairs of an offset and a message. */
    public static final String FETCH = "fetch";

    /** Follows the last call of a drain, in the same session. It does not reach the broker. */
    public static final String DRAINED = "drained";

    /** A fact: whether the queue needs acknowledgements. Without it, the queue does if the history has one. */
    public static final String ACKS = "acks";

    /** A fact: losses are judged, and a run can pass, only after so many drains. */
    public static final String NODES = "nodes";

    /** A fact: so many receives without an answer can hardly have reached the broker. No run passes on their excuse. */
    public static final String FUTILE_RECEIVES = "futileReceives";

    private static final List<String> NAMES = List.of(TOTAL_QUEUE, QUEUE, LOG, KAFKA);

    private Brokers() {}

    public static List<String> names() {
        return NAMES;
    }

    public static boolean exists(String model) {
        return NAMES.contains(model);
    }

    /**
     * Judges a history that fits the signature of the model. Each key is a queue or a log of its own.
     *
     * @param consistency the promise; empty for that of the model
     * @throws IllegalArgumentException if there is no such promise, or if a fact of the history has the wrong type
     */
    public static Report check(String model, History history, String consistency, Budget budget) {
        Rules rules = Rules.of(model, promise(model, consistency), history);
        Run run = new Run(history);
        Findings findings = new Findings(run, rules);
        for (Calls calls : model.equals(KAFKA) ? KafkaCalls.byKey(history) : Calls.byKey(history)) {
            budget.requireTime();
            Sends sends = new Sends(run, calls);
            findings.addSends(sends);
            if (model.equals(LOG) || model.equals(KAFKA)) {
                new LogJudge(run, rules, calls, sends, findings).judge();
            } else {
                new QueueJudge(run, rules, calls, sends, findings).judge();
            }
        }
        return findings.report();
    }

    private static Promise promise(String model, String consistency) {
        if (!consistency.isEmpty()) {
            return Promise.named(consistency)
                    .orElseThrow(() -> new IllegalArgumentException("the consistency model " + consistency
                            + " cannot apply to the model " + model + "; name " + Promise.NAMES));
        }
        return switch (model) {
            case TOTAL_QUEUE -> new Promise(Delivery.AT_LEAST_ONCE, Ordering.NONE);
            case KAFKA -> new Promise(Delivery.EXACTLY_ONCE, Ordering.PER_SENDER);
            default -> new Promise(Delivery.EXACTLY_ONCE, Ordering.TOTAL);
        };
    }
}
