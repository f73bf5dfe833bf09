package dev.binnacle.spec.page;

import dev.binnacle.spec.trace.TermRuns;
import dev.binnacle.spec.trace.TraceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The state of a member as its trace shows it. */
final class TracedMember {
    /** The page draws only the end of a log. */
    private static final int TERM_COUNT_MAX = 16;

    private record Write(long id, long firstIndex, boolean changesVote) {}

    private final TraceWords words;
    private final TreeMap<Long, Long> termFrom = new TreeMap<>();
    private final List<Write> unconfirmed = new ArrayList<>();
    private List<String> state = List.of("FOLLOWER", "0", "0", "0", "0", "0");
    private String membership = "";
    private long snapshotIndex;

    TracedMember(TraceWords words) {
        this.words = words;
    }

    String role() {
        return state.get(0);
    }

    String term() {
        return state.get(1);
    }

    String vote() {
        return state.get(2);
    }

    long commitIndex() {
        return Long.parseLong(state.get(3));
    }

    long lastIndex() {
        return Long.parseLong(state.get(4));
    }

    void follow(TraceLine line) {
        List<String> input = line.input();
        switch (line.kind()) {
            case "start" -> {
                unconfirmed.clear();
                reset(input.get(3), input.get(4));
                append(snapshotIndex + 1, input.get(5));
                membership = words.membership(input.get(10), input.get(6).equals(input.get(10)) ? input.get(7) : "-");
            }
            case "restored" -> reset(input.get(1), input.get(2));
            case "snapshot-taken" -> snapshotIndex = Math.max(snapshotIndex, Long.parseLong(input.get(2)));
            case "persisted" -> unconfirmed.removeIf(write -> write.id() <= Long.parseLong(input.get(1)));
            default -> {}
        }
        for (List<String> output : line.outputs()) {
            if (output.get(0).equals("persist")) {
                persist(output);
            } else if (output.get(0).equals("membership")) {
                membership = words.membership(output.get(2), output.get(3));
            }
        }
        state = line.state();
    }

    private void persist(List<String> output) {
        long first = output.get(5).equals("-") ? Long.MAX_VALUE : Long.parseLong(output.get(4));
        boolean changesVote =
                !output.get(2).equals("-") && !output.subList(2, 4).equals(state.subList(1, 3));
        unconfirmed.add(new Write(Long.parseLong(output.get(1)), first, changesVote));
        append(first, output.get(5));
    }

    private void reset(String index, String term) {
        snapshotIndex = Long.parseLong(index);
        termFrom.clear();
        termFrom.put(snapshotIndex, Long.parseLong(term));
    }

    private void append(long firstIndex, String entries) {
        termFrom.tailMap(firstIndex).clear();
        long index = firstIndex;
        for (TermRuns run : TermRuns.split(entries)) {
            if (termFrom.isEmpty() || termFrom.lastEntry().getValue() != run.lastTerm()) {
                termFrom.put(index, run.lastTerm());
            }
            index += run.count();
        }
    }

    /** The state for the script of the page. {@code terms} has the first index of each term, the newest first. */
    Map<String, Object> picture() {
        return Map.of(
                "role", TraceWords.role(role()),
                "term", Long.valueOf(term()),
                "vote", words.name(vote()),
                "commit", commitIndex(),
                "last", lastIndex(),
                "snapshot", snapshotIndex,
                "durable",
                        unconfirmed.stream()
                                .mapToLong(write -> write.firstIndex() - 1)
                                .reduce(lastIndex(), Math::min),
                "isVoteUnwritten", unconfirmed.stream().anyMatch(Write::changesVote),
                "membership", membership,
                "terms",
                        termFrom.descendingMap().entrySet().stream()
                                .limit(TERM_COUNT_MAX)
                                .map(run -> List.of(run.getKey(), run.getValue()))
                                .toList());
    }
}
