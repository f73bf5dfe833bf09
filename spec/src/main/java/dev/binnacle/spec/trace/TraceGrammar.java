package dev.binnacle.spec.trace;

import dev.binnacle.raft.RoleName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The fields of each part of a trace line. The manual has the same tables, and a test compares them. */
final class TraceGrammar {
    static final Map<String, List<String>> INPUTS = table("""
            start term vote base-index base-term entries voters learners applied applied-index applied-voters
            tick
            receive
            propose count
            propose-change change member
            read id
            persisted write
            applied index
            transfer member
            unreachable member
            receiving member
            snapshot-taken index compacted-index
            restored index term
            restore-failed index
            entries-read
            chunk-read
            snapshot-unavailable
            chunk-stored
            store-failed
            """);
    static final Map<String, List<String>> OUTPUTS = table("""
            role role term leader
            persist write new-term new-vote first-index entries
            send
            apply first-index entries
            membership index voters learners
            serve-read id index
            read-failed id
            restore index term
            log-lost acknowledged-index last-index
            proposals-dropped
            change-dropped
            read-entries
            read-chunk
            store-chunk
            """);
    static final Map<String, List<String>> MESSAGES = table("""
            vote-request term from to last-index last-term is-pre-vote is-transfer
            vote-reply term from to is-granted is-pre-vote commit-index commit-term
            append-request term from to previous-index previous-term entries commit-index round
            append-reply term from to is-accepted index hint-index hint-term round
            snapshot-chunk term from to last-index last-term offset size is-last
            snapshot-reply term from to last-index offset is-restored
            acknowledged-reminder term from to index
            timeout-now term from to
            forwarded-proposals term from to count
            forwarded-change term from to change member
            read-index-request term from to id
            read-index-reply term from to id read-index
            other term from to name
            """);

    private static final List<String> STATE = List.of("role", "term", "vote", "commit-index", "last-index", "leader");

    private TraceGrammar() {}

    private static Map<String, List<String>> table(String text) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        text.lines()
                .map(line -> List.of(line.split(" ", -1)))
                .forEach(words -> fields.put(words.get(0), words.subList(1, words.size())));
        return Collections.unmodifiableMap(fields);
    }

    /**
     * Further fields at the end of a part are allowed, so that a release can add some.
     *
     * @param first the member and the input
     * @throws IllegalArgumentException if a name is unknown, or a field is missing or invalid
     */
    static void check(List<String> first, List<List<String>> outputs, List<String> state) {
        checkFields("the line", List.of("member"), first);
        checkPart("input", INPUTS, first.subList(1, first.size()));
        outputs.forEach(output -> checkPart("output", OUTPUTS, output));
        checkFields("the state", STATE, state);
    }

    /** A pre-vote has the term in which its sender would campaign, and forwarded proposals are valid in any term. */
    static boolean needsOwnTerm(List<String> message) {
        return switch (message.get(0)) {
            case "vote-request" -> !Boolean.parseBoolean(message.get(6));
            case "vote-reply" -> !Boolean.parseBoolean(message.get(5));
            case "forwarded-proposals", "forwarded-change", "other" -> false;
            default -> true;
        };
    }

    private static void checkPart(String sort, Map<String, List<String>> table, List<String> words) {
        String name = words.isEmpty() ? "" : words.get(0);
        List<String> fields = table.get(name);
        if (fields == null) {
            throw new IllegalArgumentException("there is no " + sort + " '" + name + "'; the " + sort + "s are "
                    + String.join(", ", table.keySet()));
        }
        List<String> values = words.subList(1, words.size());
        if (name.equals("send") || name.equals("receive")) {
            checkPart("message", MESSAGES, values);
        } else {
            checkFields(name, fields, values);
        }
        if (name.equals("persist")
                && !values.get(1).equals("-")
                && values.get(2).equals("-")) {
            throw new IllegalArgumentException("persist has a new-term, so it needs a new-vote; 0 is none");
        }
    }

    private static void checkFields(String part, List<String> fields, List<String> values) {
        if (values.size() < fields.size()) {
            throw new IllegalArgumentException(
                    part + " lacks " + String.join(" and ", fields.subList(values.size(), fields.size()))
                            + "; its fields are " + String.join(" ", fields));
        }
        for (int i = 0; i < fields.size(); i++) {
            if (!isValid(fields.get(i), values.get(i))) {
                throw new IllegalArgumentException(
                        "'" + values.get(i) + "' is not valid as the field " + fields.get(i) + " of " + part);
            }
        }
    }

    private static boolean isValid(String field, String value) {
        boolean isNone = value.equals("-");
        return switch (field) {
            case "role" ->
                Stream.of(RoleName.values()).anyMatch(role -> role.name().equals(value));
            case "applied" -> value.equals(field);
            case "change", "id", "name" -> !value.isEmpty();
            case "entries" ->
                isNone
                        || Stream.of(value.split(",", -1))
                                .map(run -> run.split("x", -1))
                                .allMatch(run -> run.length == 2 && isAtLeast(run[0], 1) && isAtLeast(run[1], 0));
            case "voters", "learners", "applied-voters" ->
                isNone || Stream.of(value.split(",", -1)).allMatch(id -> isValid("member", id));
            case "member", "from", "to", "vote", "leader" -> isAtLeast(value, Long.MIN_VALUE);
            case "new-vote" -> isNone || isValid("vote", value);
            case "new-term" -> isNone || isValid("term", value);
            case "read-index" -> isAtLeast(value, -1);
            default ->
                field.startsWith("is-")
                        ? value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
                        : isAtLeast(value, 0);
        };
    }

    private static boolean isAtLeast(String value, long min) {
        try {
            return Long.parseLong(value) >= min;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
