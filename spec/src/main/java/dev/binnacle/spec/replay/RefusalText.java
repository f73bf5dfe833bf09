package dev.binnacle.spec.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntFunction;

/** Says why the model cannot take a step of a trace. */
final class RefusalText {
    private static final List<String> ROLES = List.of("none", "follower", "follower", "candidate", "leader");

    private final TracedModel model;
    private final TraceWorld world;
    private final IntFunction<String> names;

    /** @param names of the servers, which are numbered from 0 */
    RefusalText(TracedModel model, IntFunction<String> names) {
        this.model = model;
        this.world = model.world();
        this.names = names;
    }

    String of(TraceStep step) {
        return model.obstacle().map(this::ofAction).orElseGet(() -> nameOf(step.server()) + " " + ofCheck(step));
    }

    String ofUnexplainedCommit(int server, int index) {
        return nameOf(server) + " raises its commit index to " + world.tracedIndexOf(index)
                + ". The check of Binnacle's core has an action for that only after a request with entries, a heartbeat,"
                + " a snapshot or the reply to a vote request; another way may be safe, but needs its own action.";
    }

    private String nameOf(int server) {
        return server < 0 ? "none" : names.apply(server);
    }

    /** The sentence of the action, without the values that the model could not find, and that of the false guard. */
    String ofAction(ModelInterpreter.Obstacle obstacle) {
        Map<String, String> values = new HashMap<>();
        obstacle.values().forEach((variable, value) -> {
            switch (variable.sort()) {
                case "server" -> values.put(variable.name(), nameOf(value));
                case "index" -> values.put(variable.name(), Integer.toString(world.tracedIndexOf(value)));
                case "term" -> values.put(variable.name(), value.toString());
                default -> {}
            }
        });
        String action = obstacle.action().name();
        String guard = obstacle.guard().toString();
        String sentence = obstacle.action()
                .describe(values)
                .replaceFirst(
                        "(, which|, confirmed by| with the votes of) \\{Q}.*|; the change at.*| of read \\{d2}.*", "")
                .replace("read {d}", "a read")
                .replace("{e}", "an entry")
                .replaceAll("\\{\\w+}", "?");
        return sentence + ". "
                + GuardSentences.of(action, guard).map(rule -> rule + " ").orElse("") + "[" + action + " requires "
                + guard + "]";
    }

    /** These steps compare the trace with the state of the model. */
    private String ofCheck(TraceStep step) {
        int server = step.server();
        return switch (step.action()) {
            case "state" ->
                differences(step).isEmpty()
                        ? "has written another entry " + model.firstWronglyWritten(step)
                                + " than it has taken. A member writes every entry that it takes."
                        : "ends this step with " + differences(step) + ".";
            case "request-write" -> "writes another term, vote or log than it may have now. " + memoryOf(server);
            case "survive", "recover-commit" -> "restarts with another term, vote or log than its disk has confirmed.";
            case "sent-vote" -> "sends a vote that is not on its disk. A vote is written before it is sent.";
            case "sent-vote-request" -> "names a wrong last entry in its request for votes. " + memoryOf(server);
            case "sent-append" ->
                "sends a request with commit index " + step.argument(4) + " after entry " + step.argument(0)
                        + " of term " + step.argument(1)
                        + ". A request must agree with its sender, whose commit index is "
                        + world.tracedIndexOf(model.commitOf(server)) + ", and whose entry there has term "
                        + model.logTermAt(server, world.indexOf(step.argument(0))) + ".";
            case "sent-notice" ->
                "counts entry " + step.argument(1) + " as acknowledged by " + nameOf(step.argument(0) - 1)
                        + ", which has not acknowledged it in this term.";
            case "sent-snapshot", "sent-commit" ->
                "reports entry " + step.argument(0) + " of term " + step.argument(1)
                        + " as committed, but its log has no such entry.";
            case "append" -> "gets entries that the leader of its term has not sent.";
            case "apply" ->
                "applies entry " + step.argument(0) + " of term " + step.argument(1)
                        + ". A member applies only entries that are in its log and on its disk.";
            case "change", "recover-config" ->
                "uses wrong voters. They must follow from the applied entries, each of which adds or removes at most one.";
            case "finish-read" ->
                "answers a read at index " + step.argument(0) + ". A read has the index of a round that is still open.";
            case "answer-read", "finish-asked-read", "read-without-reply" ->
                "answers a read without the reply to a request that it sent after the read began.";
            case "receive-round" -> "confirms a round of reads that the leader of its term has not begun.";
            case "pre-vote-without-request" -> "grants a pre-vote in a step that receives no request for it.";
            case "restore", "restore-failed" -> "must end one restore of a snapshot before it begins the next.";
            case "begin" -> "starts with other voters than an earlier member. All founders have the same voters.";
            case "never-started" -> "takes a step before its line 'start'.";
            case "log-lost" -> "says that it has lost acknowledged entries, but a disk keeps what it has confirmed.";
            default -> "takes the step '" + step.action() + "', which the model cannot take now.";
        };
    }

    private String memoryOf(int server) {
        int last = model.lastIndexOf(server);
        return "In the model, it is in term " + model.termOf(server) + ", its vote is " + nameOf(model.voteOf(server))
                + ", and its log ends with entry " + world.tracedIndexOf(last) + " of term "
                + model.logTermAt(server, last) + ".";
    }

    private String differences(TraceStep step) {
        int server = step.server();
        int term = model.termOf(server);
        String role = model.holds("leader", server, term)
                ? "leader"
                : model.holds("candidate", server, term) ? "candidate" : "follower";
        var text = new StringJoiner(", and with ");
        compare(text, "role", ROLES.get(step.argument(0)), role);
        compare(text, "term", step.argument(1), term);
        compare(text, "vote", nameOf(step.argument(2) - 1), nameOf(model.voteOf(server)));
        compareIndex(text, "commit index", step.argument(3), model.commitOf(server));
        compareIndex(text, "last index", step.argument(4), model.lastIndexOf(server));
        return text.toString();
    }

    private void compareIndex(StringJoiner text, String field, int traced, int modelled) {
        if (world.indexOf(traced) != modelled) {
            compare(text, field, traced, world.tracedIndexOf(modelled));
        }
    }

    private static void compare(StringJoiner text, String field, Object traced, Object modelled) {
        if (!traced.equals(modelled)) {
            text.add("the " + field + " '" + traced + "', where the model has '" + modelled + "'");
        }
    }
}
