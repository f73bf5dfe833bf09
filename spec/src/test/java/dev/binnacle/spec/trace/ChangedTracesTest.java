package dev.binnacle.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes each field of accepted traces. Only a change that cannot affect safety may be accepted. */
class ChangedTracesTest {
    /** A truncation, ranges of several terms, a restart, a slow disk, a read and a snapshot. */
    private static final String SCRIPT = """
            timeout m1; settle; propose m1; propose m1; clear
            timeout m2; settle m2 m3; propose m2; settle m2 m3; clear
            timeout m3; settle; crash m1; hold m1; propose m3; settle; release m1; settle; read m3; settle
            propose m3; settle m2 m3; clear; compact m3; timeout m3; settle; crash m1; timeout m3; settle""";

    /** Patterns for the part and the field, each with the reason why another value may be as good. */
    private static final List<String> HARMLESS = List.of(
            "(state|role) leader", // only a hint for clients
            "append-reply hint-.*", // only saves round trips
            "snapshot-(chunk|reply) (offset|size|is-last)", // the content of snapshots is not traced
            "membership index", // the voters of a snapshot are also those of the entry before it
            "(append-re.*|vote-request) to", // the models send these to everybody
            "append-reply (index|is-accepted|round) lowered", // a member may promise less than it could
            "append-request (previous-index|round) lowered", // a heartbeat may name an earlier entry of the same term
            "vote-request is-pre-vote", // a request that nobody gets may as well be a pre-vote
            "vote-request is-transfer", // only concerns the lease of a follower
            "(applied|snapshot-taken|unreachable|propose) .*"); // only the outputs of these inputs are judged

    /** {@code -Dbinnacle.changesPerField=1000} tries all changes. */
    private static final int CHANGES_PER_FIELD = Integer.getInteger("binnacle.changesPerField", 2);

    private record Change(String field, String line, List<String> trace) {}

    private static List<String> trace() {
        return ScriptRun.of(Script.parse(SCRIPT.replace(';', '\n'))).trace();
    }

    /** The part and the field of each word; empty for the words that are no fields. */
    private static List<String> fieldsOf(String text) {
        TraceLine line = TraceLine.parse("trace", text);
        List<String> fields = new ArrayList<>(List.of("line member"));
        addFields(line.input(), TraceGrammar.INPUTS, fields);
        line.outputs().forEach(output -> addFields(output, TraceGrammar.OUTPUTS, fields));
        Stream.of("role", "term", "vote", "commit-index", "last-index", "leader")
                .forEach(name -> fields.add("state " + name));
        return fields;
    }

    private static void addFields(List<String> part, Map<String, List<String>> table, List<String> fields) {
        fields.add("");
        if (part.get(0).matches("send|receive")) {
            addFields(part.subList(1, part.size()), TraceGrammar.MESSAGES, fields);
            return;
        }
        boolean isEmptyWrite = part.get(0).equals("persist") && part.get(5).equals("-");
        Objects.requireNonNull(table.get(part.get(0)))
                .forEach(
                        name -> fields.add(isEmptyWrite && name.equals("first-index") ? "" : part.get(0) + " " + name));
        fields.add("");
    }

    private static List<String> variantsOf(String word) {
        List<String> variants = new ArrayList<>();
        Pattern.compile("\\d+")
                .matcher(word)
                .results()
                .forEach(number -> IntStream.of(-1, 1)
                        .forEach(change -> variants.add(word.substring(0, number.start())
                                + (Long.parseLong(number.group()) + change)
                                + word.substring(number.end()))));
        if (word.matches("[2-9]x\\d+")) {
            variants.add("1x0," + (word.charAt(0) - '1') + word.substring(1));
        }
        variants.addAll(
                switch (word) {
                    case "true" -> List.of("false");
                    case "false" -> List.of("true");
                    case "FOLLOWER", "CANDIDATE" -> List.of("LEADER");
                    case "LEADER" -> List.of("FOLLOWER");
                    default -> List.<String>of();
                });
        return variants;
    }

    private static List<Change> changesOf(List<String> trace, int position) {
        List<Change> changes = new ArrayList<>();
        List<String> words = List.of(trace.get(position).split(" ", -1));
        List<String> fields = fieldsOf(trace.get(position));
        for (int i = 0; i < words.size(); i++) {
            for (String variant : fields.get(i).isEmpty() ? List.<String>of() : variantsOf(words.get(i))) {
                List<String> line = new ArrayList<>(words);
                line.set(i, variant);
                List<String> changed = new ArrayList<>(trace);
                changed.set(position, String.join(" ", line));
                String input = changed.get(position).split(" [;=] ", 2)[0];
                if (!trace.get(position).startsWith(input)
                        && String.join(" ", trace).contains(input.replaceFirst("^\\d receive", "; send"))
                        && input.contains("receive")
                        && i > 0) {
                    continue; // another message of the run arrives
                }
                line.set(i, "[" + words.get(i) + " -> " + variant + "]");
                changes.add(new Change(
                        fields.get(i) + (variant.compareTo(words.get(i)) < 0 ? " lowered" : ""),
                        String.join(" ", line),
                        changed));
            }
        }
        return changes;
    }

    private static boolean isAccepted(List<String> trace, boolean isOtherRaft) {
        try {
            TraceMerger.MergedTrace merged = TraceMerger.merge(List.of(TraceMerger.parse("trace", trace)));
            return merged.unsentMessage().isEmpty()
                    && (isOtherRaft
                                    ? new ObservedTrace(merged.lines(), id -> "m" + id).forbiddenStep()
                                    : ForbiddenStep.firstIn(new TraceTranslator(merged.lines()), id -> "m" + id))
                            .isEmpty();
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("trace:");
            return false;
        }
    }

    /** Of each field, some changes from all parts of the trace. */
    private static Stream<Change> changesOf(List<String> trace) {
        return IntStream.range(0, trace.size())
                .boxed()
                .flatMap(position -> changesOf(trace, position).stream())
                .collect(Collectors.groupingBy(Change::field, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(all -> IntStream.iterate(0, i -> i < all.size(), i -> i + (all.size() / CHANGES_PER_FIELD | 1))
                        .mapToObj(all::get));
    }

    @Tag("full")
    @Test
    void each_change_that_matters_is_refused() {
        List<String> trace = trace();
        assertThat(String.join("\n", trace))
                .contains(" restored ", " serve-read ")
                .containsPattern("apply \\d \\dx\\d,");
        assertThat(isAccepted(trace, false)).isTrue();

        assertThat(changesOf(trace)
                        .filter(change -> HARMLESS.stream()
                                .noneMatch(field -> change.field().matches(field + "( lowered)?")))
                        .filter(change -> isAccepted(change.trace(), false))
                        .map(change -> change.field() + ": " + change.line()))
                .isEmpty();
    }

    @Tag("full")
    @Test
    void each_change_of_a_range_is_refused_for_another_raft_too() {
        List<String> trace = trace();
        assertThat(isAccepted(trace, true)).isTrue();

        assertThat(changesOf(trace)
                        .filter(change -> change.field().matches("(apply|persist|start) (first-index|entries).*"))
                        .filter(change -> isAccepted(change.trace(), true))
                        .map(Change::line))
                .isEmpty();
    }
}
