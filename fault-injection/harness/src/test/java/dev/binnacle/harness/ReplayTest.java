package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of a run can be saved, shortened and injected again. */
class ReplayTest {
    private static final Duration SHORT = Duration.ofMillis(20);

    private final List<String> events = new CopyOnWriteArrayList<>();

    @TempDir
    private Path output;

    private Fault noted(String name, String target) {
        return Fault.of(name, target, node -> events.add(name + " " + node), node -> events.add("end " + node));
    }

    private FaultTest<Node> test(Fault... faults) {
        return FaultTest.of(Nodes.inJvm(3, node -> node, _ -> {}), node -> node)
                .operation((_, op) -> {
                    op.write("write", 1L, _ -> {});
                    op.read("read", () -> 1L);
                })
                .faults(faults)
                .model("register")
                .seed(Seeds.of(1))
                .duration(SHORT)
                .rate(2_000)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private Path fileOf(String text) throws IOException {
        return Files.writeString(output.resolve("chosen.txt"), text);
    }

    @Test
    void the_file_of_a_run_gives_another_seed_the_same_faults() {
        FaultTest<Node> test = test(
                noted("jam the door", "one").at(Duration.ZERO).lasting(SHORT),
                Fault.action("knock", "majority", node -> events.add("knock " + node))
                        .at(SHORT.multipliedBy(3)));
        Path file = test.run().history().resolveSibling("faults.txt");
        List<String> first = List.copyOf(events);
        events.clear();

        test.seed(Seeds.of(2) + 1).replay(file).run();

        assertThat(events).hasSize(4).isEqualTo(first);
    }

    @Test
    void only_the_lines_of_the_file_are_injected_and_in_the_order_of_their_times() throws IOException {
        Path file = fileOf("# shortened\n\nat 50ms jam n1 for 0.02s\nat 0s  jam n2,n3 for 10ms\n");

        test(noted("jam", "one"), noted("other", "all")).replay(file).run();

        assertThat(events).containsExactly("jam n2", "jam n3", "end n2", "end n3", "jam n1", "end n1");
    }

    @Test
    void a_fault_that_has_hit_the_leader_hits_the_leader_of_the_new_run() throws IOException {
        Path file = fileOf("at 0s jam n1 for 30ms while n1 leads\nat 10ms jam n3 for 40ms while n1 leads");

        Result result = test(noted("jam", "one"))
                .leader(node -> node.number() == 3)
                .replay(file)
                .run();

        assertThat(events).containsExactly("jam n3", "jam n1", "end n3", "end n1");
        assertThat(result.history().resolveSibling("faults.txt"))
                .content()
                .containsPattern("jam n3 for .*s while n3 leads");
    }

    @Test
    void a_replayed_fault_waits_until_the_nodes_are_ready_again() throws IOException {
        AtomicInteger refusalsLeft = new AtomicInteger();
        Fault jam = Fault.of("jam", "one", _ -> events.add("refusals left: " + refusalsLeft), _ -> refusalsLeft.set(2));

        test(jam)
                .ready(node -> node.number() > 1 || refusalsLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 0)
                .replay(fileOf("at 0s jam n1 for 1ms\nat 2ms jam n2 for 1ms"))
                .run();

        assertThat(events).containsExactly("refusals left: 0", "refusals left: 0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill n1 | line 1: expected a line such as",
                "at 1s pause n1 for 1s | the test has no fault 'pause', only [kill, jam]",
                "at 1s kill n4 for 1s | the test has only the nodes n1, n2, n3",
                "at 1s kill n1 for 1s while n4 leads | the test has only the nodes",
                "at 1s kill n1 | needs a length",
                "at 1s kill n1 for 0s | must be at least a millisecond",
                "at 1s jam n3 for 1s | the test has several faults 'jam'",
                "'' | has no fault"
            })
    void a_file_that_does_not_fit_the_test_is_refused(String line, String reason) throws IOException {
        FaultTest<Node> test =
                test(Fault.kill("one"), noted("jam", "n1"), noted("jam", "n2")).replay(fileOf(line));

        assertThatIllegalArgumentException().isThrownBy(test::run).withMessageContaining(reason);
    }

    @Test
    void the_second_fault_of_a_pair_begins_while_the_first_is_active_and_a_fixed_length_stays() {
        Injection first = new Injection(Fault.kill("one").lasting(SHORT), List.of("n1"), "", 0);
        Injection second = new Injection(Fault.pause("one"), List.of("n2"), "", 0);
        for (long seed : Seeds.from(1, 20)) {
            List<Schedule.Entry> pair = Schedule.overlap(first, second, Duration.ofSeconds(5), new Random(seed));

            long offsetNs = pair.getLast().scheduled().atNs()
                    - pair.getFirst().scheduled().atNs();
            assertThat(offsetNs).as("seed %d", seed).isBetween(0L, SHORT.toNanos() / 2);
            assertThat(pair)
                    .map(entry -> entry.scheduled().durationNs())
                    .containsExactly(SHORT.toNanos(), 5_000_000_000L);
        }
    }

    @Test
    @Tag("full")
    void a_run_in_which_no_faults_could_overlap_is_undecided() {
        assertThatThrownBy(test(noted("jam", "all").lasting(SHORT)).overlapFaults()::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("no two faults are shown to have overlapped");
    }
}
