package dev.binnacle.spec.page;

import dev.binnacle.spec.trace.TraceLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Says in one sentence what a member does in some consecutive lines of its trace. */
final class StepSentence {
    private final TraceWords words;
    private final List<String> effects = new ArrayList<>();
    private final Map<String, Set<String>> receivers = new LinkedHashMap<>();
    private final List<Long> openWrites = new ArrayList<>();
    private String occasion = "";

    StepSentence(TraceWords words) {
        this.words = words;
    }

    /** @param before the state before this line */
    void add(TraceLine line, TracedMember before) {
        if (occasion.isEmpty() || line.isReceipt()) {
            occasion = occasionOf(line, before);
        } else if (line.kind().equals("restored")) {
            effects.add("restores it");
        }
        if (line.isStart()) {
            return;
        }
        if (line.kind().equals("persisted")) {
            openWrites.removeIf(id -> id <= Long.parseLong(line.input().get(1)));
        }
        addRoleAndVote(line, before);
        line.outputs().stream()
                .filter(output ->
                        output.get(0).equals("persist") && !output.get(5).equals("-"))
                .forEach(persist -> {
                    long first = Long.parseLong(persist.get(4));
                    effects.add((first > before.lastIndex() ? "appends " : "replaces its log from " + first + " on by ")
                            + TraceWords.entries(first, persist.get(5)));
                });
        long last = Long.parseLong(line.state().get(4));
        if (last < before.lastIndex()
                && !line.kind().equals("restored")
                && effects.stream().noneMatch(effect -> effect.startsWith("replaces"))) {
            effects.add("deletes its entries from " + (last + 1) + " on");
        }
        long commit = Long.parseLong(line.state().get(3));
        if (commit != before.commitIndex()) {
            effects.add((commit > before.commitIndex() ? "commits up to " : "lowers its commit index to ") + commit);
        }
        line.outputs().forEach(this::addOutput);
    }

    private String occasionOf(TraceLine line, TracedMember before) {
        List<String> input = line.input();
        return switch (line.kind()) {
            case "start" ->
                "restarts from its disk in term " + line.state().get(1) + ", with a vote for "
                        + words.name(line.state().get(2)) + " and commit index "
                        + line.state().get(3);
            case "tick" -> before.role().equals("LEADER") ? "gets a tick of its clock" : "times out";
            case "receive" ->
                "gets " + words.message(line.message()) + " from "
                        + words.name(line.message().get(2)) + TraceWords.fields(line.message());
            case "propose" -> "proposes " + TraceWords.writes(input.get(1));
            case "propose-change" -> "proposes " + words.change(input.get(1), input.get(2));
            case "read" -> "begins read " + input.get(1);
            case "persisted" -> "learns that disk write " + input.get(1) + " is complete";
            case "applied" -> "has applied entry " + input.get(1);
            case "transfer" -> "is asked to hand over to " + words.name(input.get(1));
            case "unreachable" -> "loses its connection to " + words.name(input.get(1));
            case "snapshot-taken" -> "compacts its log up to " + input.get(2);
            case "restored" -> "has restored a snapshot up to " + TraceWords.entry(input.get(1), input.get(2));
            case "entries-read" -> "has read entries from its disk";
            case "chunk-read" -> "has read part of a snapshot";
            case "chunk-stored" -> "has stored part of a snapshot";
            case "snapshot-unavailable" -> "has no snapshot ready";
            case "store-failed", "restore-failed" -> "fails to store or restore a snapshot";
            default -> "gets the input " + line.kind();
        };
    }

    private void addRoleAndVote(TraceLine line, TracedMember before) {
        List<String> state = line.state();
        boolean isNewTerm = !state.get(1).equals(before.term());
        boolean campaigns = state.get(0).equals("CANDIDATE");
        if (!state.get(0).equals(before.role()) || (isNewTerm && campaigns)) {
            effects.add("becomes " + TraceWords.role(state.get(0)) + " in term " + state.get(1));
        } else if (isNewTerm) {
            effects.add("moves to term " + state.get(1));
        }
        if (!campaigns && !state.get(2).equals(isNewTerm ? "0" : before.vote())) {
            effects.add(state.get(2).equals("0") ? "has no vote any more" : "votes for " + words.name(state.get(2)));
        }
    }

    private void addOutput(List<String> output) {
        switch (output.get(0)) {
            case "send" ->
                receivers
                        .computeIfAbsent(words.message(output.subList(1, output.size())), any -> new TreeSet<>())
                        .add(words.name(output.get(4)));
            case "persist" -> openWrites.add(Long.valueOf(output.get(1)));
            case "apply" -> effects.add("applies " + TraceWords.entries(Long.parseLong(output.get(1)), output.get(2)));
            case "membership" -> effects.add("now has the " + words.membership(output.get(2), output.get(3)));
            case "serve-read" -> effects.add("answers read " + output.get(1) + " at index " + output.get(2));
            case "read-failed" -> effects.add("refuses read " + output.get(1));
            case "proposals-dropped" -> effects.add("refuses the write");
            case "change-dropped" -> effects.add("refuses the change");
            case "restore" -> effects.add("decides to replace its log by the snapshot");
            case "log-lost" -> effects.add("stops because it lacks the acknowledged entry " + output.get(1));
            default -> {}
        }
    }

    void addFailure() {
        effects.add("throws an exception");
    }

    /** The sentence without its subject. */
    String text() {
        List<String> clauses = new ArrayList<>(List.of(occasion));
        clauses.addAll(effects);
        openWrites.forEach(id -> clauses.add("begins disk write " + id));
        receivers.forEach((message, names) -> clauses.add(
                "sends " + message + " to " + String.join(", ", names).replaceFirst(", (?=[^,]*$)", " and ")));
        String last = clauses.removeLast();
        return clauses.isEmpty() ? last : String.join(", ", clauses) + ", and " + last;
    }
}
