package dev.binnacle.spec.adapter;

import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A message that an adapter reports. Its content stays in the adapter.
 *
 * @param id by which the adapter knows it
 * @param kind as a script names it
 * @param traced its words in a trace
 */
record SentMessage(String id, int to, int term, String kind, Deed deed, String traced) {
    static final List<String> KINDS = List.of(
            "vote-request",
            "vote-reply",
            "pre-vote-request",
            "pre-vote-reply",
            "append-request",
            "append-reply",
            "snapshot",
            "other");

    private static final Deed OTHER = new Deed.SendOther();

    /** Reads what follows the word {@code send}. */
    static SentMessage read(Fields fields, int from, int memberCount) {
        String id = fields.word("ID");
        int to = fields.number("TO", 1, memberCount);
        int term = fields.number("TERM");
        String kind = fields.choice("KIND", KINDS);
        boolean isPreVote = kind.startsWith("pre-");
        String header = " " + term + " " + from + " " + to + " ";
        BiFunction<Deed, String, SentMessage> message =
                (deed, traced) -> new SentMessage(id, to, term, kind, isPreVote ? OTHER : deed, traced);
        return switch (kind) {
            case "vote-request", "pre-vote-request" -> {
                var request = new Deed.RequestVote(term, fields.number("LAST-INDEX"), fields.number("LAST-TERM"));
                yield message.apply(
                        request,
                        "vote-request" + header + request.lastIndex() + " " + request.lastTerm() + " " + isPreVote
                                + " false");
            }
            case "vote-reply", "pre-vote-reply" -> {
                boolean isGranted = fields.flag("GRANTED");
                yield message.apply(
                        isGranted ? new Deed.GrantVote(term, to) : OTHER,
                        "vote-reply" + header + isGranted + " " + isPreVote + " 0 0");
            }
            case "append-request" -> {
                int commit = fields.number("COMMIT");
                LogTerms entries = fields.entries("PREVIOUS");
                yield message.apply(
                        new Deed.SendEntries(term, entries, commit),
                        kind + header + StepLines.wordsOf(entries) + " " + commit + " 0");
            }
            case "append-reply" -> {
                boolean isAccepted = fields.flag("ACCEPTED");
                int index = fields.number("INDEX");
                yield message.apply(
                        isAccepted ? new Deed.Acknowledge(term, index) : OTHER,
                        kind + header + isAccepted + " " + (isAccepted ? index : 0) + " 0 0 0");
            }
            case "snapshot" -> {
                var snapshot = new Deed.SendSnapshot(fields.number("LAST-INDEX"), fields.number("LAST-TERM"));
                yield message.apply(
                        snapshot,
                        "snapshot-chunk" + header + snapshot.lastIndex() + " " + snapshot.lastTerm() + " 0 0 true");
            }
            default -> message.apply(OTHER, kind + header + fields.rest("NAME").replaceAll("[ ;=]", "-"));
        };
    }
}
