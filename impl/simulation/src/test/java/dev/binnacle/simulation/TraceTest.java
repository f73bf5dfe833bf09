package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.TraceCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The specification accepts the traces of simulated cores, and rejects traces with changed lines. */
@Tag("full")
class TraceTest {
    private static final int SEED_COUNT_MAX = 200;
    private static final int LINE_COUNT_MAX = 2_500;
    private static final Map<Long, List<String>> TRACES = new ConcurrentHashMap<>();

    /** The steps of all cores in the order in which they happened, from the first seed that has such a line early. */
    private static List<String> traceWith(String pattern) {
        return Seeds.stream(1, SEED_COUNT_MAX)
                .mapToObj(seed -> TRACES.computeIfAbsent(seed, TraceTest::trace))
                .filter(lines ->
                        lines.stream().anyMatch(Pattern.compile(pattern).asPredicate()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no trace has " + pattern));
    }

    private static List<String> trace(long seed) {
        List<String> lines = new ArrayList<>();
        SimulationResult result = Simulation.runTraced(seed, lines::add);
        assertThat(result.isOk()).as(result::summary).isTrue();
        return List.copyOf(lines.subList(0, Math.min(lines.size(), LINE_COUNT_MAX)));
    }

    @Tag("processes")
    @Test
    void every_line_of_cores_with_several_elections_is_accepted() {
        assertAccepted(traceWith("; role LEADER [5-9] "));
    }

    /** Restored snapshots, transfers, changes of the membership, entries from disk, restarts, and five voters. */
    @Tag("processes")
    @ParameterizedTest
    @ValueSource(
            strings = {
                " restored ",
                " transfer ",
                "; membership \\d\\d+ \\S+ \\d",
                " entries-read ",
                " start [5-9] ",
                "; membership \\d+ (\\d,){4}",
                "; send acknowledged-reminder "
            })
    void every_line_of_rare_cases_is_accepted(String pattern) {
        assertAccepted(traceWith(pattern));
    }

    /**
     * These were rejected once: a joining member restarted just before or after its first snapshot, a removed leader
     * read, or a hanging disk kept a commit index of an earlier term.
     */
    @ParameterizedTest
    @ValueSource(longs = {39, 41, 58, 92, 110, 118, 1798520000001632L, 1798520000001936L})
    void the_model_of_the_proof_accepts_a_whole_run(long seed) {
        wholeTraceOf(seed).play();
    }

    @Test
    void the_model_of_the_proof_accepts_whole_runs_in_which_a_member_loses_its_disk_and_returns() {
        List<SimulatedTrace> traces = Seeds.stream(1, SEED_COUNT_MAX)
                .filter(seed -> SimulationScenario.generate(seed).actions().stream()
                        .anyMatch(action -> action.type().losesData()))
                .mapToObj(TraceTest::wholeTraceOf)
                .filter(TraceTest::hasTwoServersOfOneMember)
                .limit(3)
                .toList();

        assertThat(traces).hasSize(3).allSatisfy(SimulatedTrace::play);
    }

    @Test
    void a_line_that_no_action_explains_is_a_violation() {
        var trace = new SimulatedTrace();
        trace.lines().add("1 tick = LEADER 1 1 0 0 1");

        assertThatThrownBy(trace::play).hasMessageContainingAll("TraceAccepted", "trace:1: no action of raft.proof");
    }

    private static SimulatedTrace wholeTraceOf(long seed) {
        var trace = new SimulatedTrace();
        SimulationResult result = Simulation.runWithShadows(seed, trace);
        assertThat(result.isOk()).as(result::summary).isTrue();
        return trace;
    }

    private static boolean hasTwoServersOfOneMember(SimulatedTrace trace) {
        List<Long> servers = trace.lines().stream()
                .map(line -> Long.valueOf(line.split(" ", 2)[0]))
                .distinct()
                .toList();
        return servers.stream().anyMatch(server -> ServerIds.find(server, servers) != server);
    }

    private static void assertAccepted(List<String> lines) {
        TraceCheck.TraceCheckResult result = TraceCheck.check("seed", lines);

        assertThat(result.rejectedLine()).isEmpty();
        assertThat(result.lineCount()).isEqualTo(lines.size());
    }

    /** A change that makes a trace invalid, applied to the first line that matches. */
    record TraceChange(String name, String pattern, String replacement) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static TraceChange of(String name, String pattern, String replacement) {
        return new TraceChange(name, pattern, replacement);
    }

    static List<TraceChange> changes() {
        return List.of(
                of("a commit index without a majority", "(= FOLLOWER \\d+ \\d+) (\\d+) (?!\\2 )(\\d+) ", "$1 $3 $3 "),
                of("an acknowledgement ahead of the disk", "(; send append-reply \\d+ \\d \\d true) \\d+", "$1 999"),
                of("a vote for another candidate", "(; send vote-reply \\d+ \\d) \\d true false", "$1 9 true false"),
                of("an entry of another term", "(; send append-request \\d+ \\d \\d \\d+ \\d+) 1x\\d+", "$1 1x99"),
                of("a leader without votes", "; role (?:PRE_)?CANDIDATE (\\d+) 0", "; role LEADER $1 0"),
                of("an entry applied before it is committed", "; apply (\\d+) 1x", "; apply 99$1 1x"),
                of("a read of the leader served too early", "(; serve-read \\d+) \\d+(?=.*= LEADER)", "$1 0"),
                of("a stale read on a follower", "(; serve-read \\d+) \\d\\d+(?=.*= FOLLOWER)", "$1 9"),
                of(
                        "a read on a follower with the reply to another request",
                        "(receive read-index-reply \\d+ \\d+ \\d+) \\d+(?= \\d+ ; serve-read)",
                        "$1 77"),
                of("a request for votes with a longer log", "(; send vote-request \\d+ \\d \\d) \\d+", "$1 77"),
                of(
                        "a notice of entries that no follower acknowledged",
                        "(; send acknowledged-reminder \\d+ \\d \\d) \\d+",
                        "$1 999"),
                of("a commit index that decreases", "= FOLLOWER (\\d+) (\\d+) [1-9]\\d+ ", "= FOLLOWER $1 $2 0 "),
                of("a snapshot of uncommitted entries", "(; send snapshot-chunk \\d+ \\d \\d) \\d+", "$1 999"),
                of(
                        "a log without acknowledged entries",
                        "= (FOLLOWER \\d+ \\d+ [1-9]\\d*) \\d+",
                        "; log-lost 9 1 = $1 0"),
                of("a membership without a committed change", "(; membership \\d\\d+) \\S+", "$1 7,8,9"),
                of("an unknown member", "^\\d (tick) ", "9 $1 "),
                of("a restart without the vote", "start ([1-9]\\d*) [1-9]", "start $1 0"),
                of(
                        "a restart without durable entries",
                        "start (\\d+) (\\d+) (\\d+) (\\d+) (?:[3-9]|\\d\\d+)x",
                        "start $1 $2 $3 $4 1x"));
    }

    @Tag("processes")
    @Test
    void a_changed_line_is_rejected() {
        assertRejected(changes().get(0));
    }

    @Tag("processes")
    @ParameterizedTest
    @MethodSource("changes")
    void every_kind_of_change_is_rejected(TraceChange change) {
        assertRejected(change);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void the_model_of_the_proof_rejects_every_kind_of_change(TraceChange change) {
        assertRejected(change, lines -> TraceCheck.play("seed", lines));
    }

    private static void assertRejected(TraceChange change) {
        assertRejected(change, lines -> TraceCheck.check("seed", lines));
    }

    private static void assertRejected(TraceChange change, Function<List<String>, TraceCheck.TraceCheckResult> check) {
        List<String> lines = traceWith(change.pattern());
        int lineIndex = 0;
        while (lines.get(lineIndex).equals(changed(lines.get(lineIndex), change))) {
            lineIndex++;
        }
        List<String> changedLines = new ArrayList<>(lines.subList(0, lineIndex + 1));
        changedLines.set(lineIndex, changed(lines.get(lineIndex), change));

        TraceCheck.TraceCheckResult result = check.apply(changedLines);

        assertThat(result.rejectedLine()).startsWith("seed:" + (lineIndex + 1) + ":");
        assertThat(result.lineCount()).isEqualTo(lineIndex);
    }

    private static String changed(String line, TraceChange change) {
        return line.replaceFirst(change.pattern(), change.replacement());
    }

    @Tag("processes")
    @Test
    void lines_of_several_members_are_merged_in_a_valid_order(@TempDir Path directory) throws IOException {
        List<String> lines = traceWith("^5 start ").stream().limit(600).toList();
        List<Path> apart = new ArrayList<>();
        for (int id : lines.stream()
                .map(line -> Integer.valueOf(line.split(" ", 2)[0]))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList()) {
            List<String> own =
                    lines.stream().filter(line -> line.startsWith(id + " ")).toList();
            apart.add(Files.write(directory.resolve("m" + id), own));
        }

        TraceCheck.TraceCheckResult result = TraceCheck.check(apart);

        assertThat(result.rejectedLine()).isEmpty();
        assertThat(result.lineCount()).isEqualTo(lines.size());
    }
}
