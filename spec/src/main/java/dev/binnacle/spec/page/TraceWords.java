package dev.binnacle.spec.page;

import dev.binnacle.spec.trace.TermRuns;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members, entries and messages of a trace in plain words. */
final class TraceWords {
    private final LongToIntFunction numbers;
    private final Map<String, Integer> readRequests = new HashMap<>();

    TraceWords(LongToIntFunction numbers) {
        this.numbers = numbers;
    }

    int number(String id) {
        return numbers.applyAsInt(Long.parseLong(id));
    }

    String name(String id) {
        return id.equals("0") ? "nobody" : number(id) == 0 ? "a new member" : "m" + number(id);
    }

    private String names(String ids) {
        return ids.equals("-")
                ? "unknown"
                : Stream.of(ids.split(",", -1)).map(this::name).sorted().collect(Collectors.joining(" "));
    }

    String membership(String voters, String learners) {
        return "voters " + names(voters) + (learners.equals("-") ? "" : " and learners " + names(learners));
    }

    static String role(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String change(String kind, String id) {
        return "the change '" + role(kind) + " " + name(id) + "'";
    }

    static String writes(String count) {
        return count.equals("1") ? "a write" : count + " writes";
    }

    static String entries(long firstIndex, String runs) {
        var text = new StringJoiner(" and ");
        long index = firstIndex;
        for (TermRuns run : TermRuns.split(runs)) {
            text.add((run.count() == 1 ? "entry " + index : "entries " + index + " to " + (index + run.count() - 1))
                    + " of term " + run.lastTerm());
            index += run.count();
        }
        return text.toString();
    }

    static String entry(String index, String term) {
        return "entry " + index + " of term " + term;
    }

    String message(List<String> message) {
        return switch (message.get(0)) {
            case "vote-request" -> isSet(message, 6) ? "a pre-vote request" : "a vote request";
            case "vote-reply" ->
                (isSet(message, 4) ? "a " : "a refusal of the ") + (isSet(message, 5) ? "pre-vote" : "vote");
            case "append-request" ->
                message.get(6).equals("-")
                        ? "a heartbeat"
                        : entries(Long.parseLong(message.get(4)) + 1, message.get(6));
            case "append-reply" -> isSet(message, 4) ? "an acknowledgement up to " + message.get(5) : "a rejection";
            case "snapshot-chunk" ->
                (isSet(message, 8) ? "a snapshot up to " : "part of a snapshot up to ")
                        + entry(message.get(4), message.get(5));
            case "snapshot-reply" ->
                "the reply that snapshot " + message.get(4)
                        + (isSet(message, 6) ? " is restored" : " is not restored yet");
            case "acknowledged-reminder" -> "a reminder that entry " + message.get(4) + " was acknowledged";
            case "timeout-now" -> "the request to campaign at once";
            case "forwarded-proposals" -> writes(message.get(4));
            case "forwarded-change" -> change(message.get(4), message.get(5));
            case "read-index-request" -> readRequest(message.get(2), message.get(4)) + " for a read index";
            case "read-index-reply" ->
                (message.get(5).equals("-1") ? "no read index" : "read index " + message.get(5)) + " for "
                        + readRequest(message.get(3), message.get(4));
            default -> "the message '" + message.get(4) + "'";
        };
    }

    /** The other fields of a message, in parentheses. */
    static String fields(List<String> message) {
        String more = switch (message.get(0)) {
            case "vote-request" ->
                message.get(4).equals("0") ? ", empty log" : ", last " + entry(message.get(4), message.get(5));
            case "vote-reply" -> unlessZero(message.get(6), ", committed " + entry(message.get(6), message.get(7)));
            case "append-request" ->
                unlessZero(message.get(4), ", after " + entry(message.get(4), message.get(5))) + ", commit "
                        + message.get(7) + round(message);
            case "append-reply" ->
                (isSet(message, 4) ? "" : unlessZero(message.get(5), ", no match at " + message.get(5)))
                        + round(message);
            default -> "";
        };
        return " (term " + message.get(1) + more + ")";
    }

    private static String round(List<String> message) {
        return unlessZero(message.get(8), ", read round " + message.get(8));
    }

    private static String unlessZero(String number, String text) {
        return number.equals("0") ? "" : text;
    }

    private static boolean isSet(List<String> message, int position) {
        return Boolean.parseBoolean(message.get(position));
    }

    /** Their ids are long random numbers. */
    private String readRequest(String member, String id) {
        return "request " + readRequests.computeIfAbsent(member + " " + id, any -> readRequests.size() + 1);
    }
}
