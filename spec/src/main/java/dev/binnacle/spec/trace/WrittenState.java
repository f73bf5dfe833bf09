package dev.binnacle.spec.trace;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.spec.observed.LogTerms;
import java.util.ArrayList;
import java.util.List;

/**
 * What the lines of one member say that it has written and applied. The models name a range of entries by its last one,
 * so this class checks that the ranges are whole and follow each other, and that the parts of a line agree.
 */
final class WrittenState {
    private record Write(long id, int firstIndex, List<String> termAndVote) {}

    private final List<Write> unconfirmed = new ArrayList<>();
    private LogTerms log = LogTerms.EMPTY;
    private List<String> confirmedTermAndVote = List.of();
    private List<String> restoring = List.of(); // the index and the term of a snapshot
    private long newestWrite;
    private int appliedIndex;
    private String problem = "";

    /** The log once all writes that have begun are complete. */
    LogTerms log() {
        return log;
    }

    int confirmedIndex() {
        return unconfirmed.stream().mapToInt(write -> write.firstIndex() - 1).reduce(log.lastIndex(), Math::min);
    }

    boolean hasConfirmedVoteOf(TraceLine line) {
        return confirmedTermAndVote.equals(line.state().subList(1, 3));
    }

    /** Returns what is wrong with the line, as sentences without the first subject; empty if nothing is. */
    String follow(TraceLine line) {
        problem = "";
        input(line);
        line.outputs().stream()
                .filter(output -> output.get(0).equals("persist"))
                .forEach(output -> persist(line, output));
        int last = line.number(line.state().get(4));
        log = line.isStart() ? log : log.upTo(last);
        require(
                log.lastIndex() == last,
                "has a log that ends at another index than its writes. A member writes every entry that it takes.");
        line.outputs().forEach(output -> output(line, output));
        line.outputs().stream()
                .filter(output -> output.get(0).equals("role"))
                .reduce((earlier, later) -> later)
                .ifPresent(role -> require(
                        role.get(2).equals(line.state().get(1)),
                        "reports a wrong term. A change of the role names the new term."));
        return problem;
    }

    private void output(TraceLine line, List<String> output) {
        switch (output.get(0)) {
            case "apply" -> apply(line, line.number(output.get(1)), output.get(2));
            case "send" -> send(line, output.subList(1, output.size()));
            case "restore" -> restoring = output.subList(1, 3);
            default -> {}
        }
    }

    private void require(boolean holds, String otherwise) {
        problem = holds || !problem.isEmpty() ? problem : otherwise;
    }

    private void input(TraceLine line) {
        List<String> words = line.input();
        switch (line.kind()) {
            case "start" -> {
                log = line.entries(words.get(3), words.get(4), words.get(5));
                appliedIndex = line.number(words.get(9));
                confirmedTermAndVote = words.subList(1, 3);
                unconfirmed.clear();
                newestWrite = -1;
                restoring = List.of();
                require(
                        log.termAt(0) <= 0
                                && (appliedIndex > log.baseIndex()
                                        || words.get(6).equals(words.get(10))),
                        "starts with a wrong base. Index 0 has term 0, and only applied entries change the voters.");
                require(
                        hasConfirmedVoteOf(line),
                        "starts with another term or vote than its disk has. A start keeps both.");
                require(
                        appliedIndex >= log.baseIndex()
                                && appliedIndex <= line.number(line.state().get(3)),
                        "starts with a wrong applied index. That lies between the base and the commit index.");
            }
            case "restored" -> {
                require(
                        restoring.isEmpty() || restoring.equals(words.subList(1, 3)),
                        "has restored a wrong snapshot. A restore ends with the snapshot with which it began.");
                restoring = List.of();
                LogTerms base = line.entries(words.get(1), words.get(2), "-");
                log = log.termAt(base.baseIndex()) == base.termAt(base.baseIndex()) ? log : base;
                appliedIndex = base.baseIndex();
                unconfirmed.replaceAll(write ->
                        new Write(write.id(), Math.max(write.firstIndex(), appliedIndex + 1), write.termAndVote()));
            }
            case "persisted" -> confirm(Long.parseLong(words.get(1)));
            case "receive" ->
                require(
                        ServerIds.areOfOneMember(Long.parseLong(words.get(4)), line.member()),
                        "gets a message for another member. A message reaches only its receiver.");
            default -> {}
        }
    }

    private void confirm(long id) {
        require(
                id <= newestWrite,
                "learns that a write is complete which it has not begun. A disk confirms only writes.");
        while (!unconfirmed.isEmpty() && unconfirmed.get(0).id() <= id) {
            List<String> written = unconfirmed.remove(0).termAndVote();
            confirmedTermAndVote = written.get(0).equals("-") ? confirmedTermAndVote : written;
        }
    }

    private void persist(TraceLine line, List<String> output) {
        long id = Long.parseLong(output.get(1));
        require(id > newestWrite, "uses the number of an earlier write. The numbers of writes ascend.");
        newestWrite = id;
        int first = Integer.MAX_VALUE;
        if (!output.get(5).equals("-")) {
            first = line.number(output.get(4));
            require(
                    first > log.baseIndex() && first <= log.lastIndex() + 1,
                    "writes from entry " + first + " on, but its written log ends at " + log.lastIndex()
                            + ". A write leaves no gap.");
            log = line.extended(log.upTo(first - 1), output.get(5));
            require(
                    log.lastIndex() <= line.number(line.state().get(4)),
                    "writes entry " + log.lastIndex() + ". A member writes only entries of its log.");
        }
        unconfirmed.add(new Write(id, first, output.subList(2, 4)));
    }

    private void apply(TraceLine line, int first, String runs) {
        require(
                first == appliedIndex + 1,
                "applies entry " + first + " after entry " + appliedIndex
                        + ". A member applies each committed entry once, in their order.");
        LogTerms entries = line.extended(LogTerms.after(first - 1, log.termAt(first - 1)), runs);
        requireInLog(entries, "applies");
        appliedIndex = entries.lastIndex();
    }

    private void requireInLog(LogTerms entries, String verb) {
        int index = entries.firstMissingIn(log);
        if (index <= entries.lastIndex()) {
            require(
                    false,
                    verb + " entry " + index + " of term " + entries.termAt(index) + ". A member " + verb
                            + " only entries of its log.");
        }
    }

    private void send(TraceLine line, List<String> message) {
        require(
                Long.parseLong(message.get(2)) == line.member(),
                "sends a message in another's name. A message names its sender.");
        if (message.get(0).equals("append-request") && !message.get(6).equals("-")) {
            requireInLog(line.entries(message.get(4), message.get(5), message.get(6)), "sends");
        } else if (message.get(0).equals("snapshot-reply") && Boolean.parseBoolean(message.get(6))) {
            require(
                    line.number(message.get(4)) <= log.lastIndex(),
                    "acknowledges a snapshot too early. A member acknowledges only entries that it has.");
        }
    }
}
