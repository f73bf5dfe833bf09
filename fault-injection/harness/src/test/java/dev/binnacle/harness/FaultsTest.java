package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Faults reach their nodes or fail the test, and nothing of a run outlasts it. */
class FaultsTest {
    private static final Duration SHORT = Duration.ofMillis(20);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Set<Node> seen = ConcurrentHashMap.newKeySet();
    private final Set<Node> stopped = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path output;

    private Nodes objects(int count) {
        return Nodes.inJvm(
                count,
                node -> {
                    events.add("start " + node);
                    seen.add(node);
                    stopped.remove(node);
                    return node;
                },
                node -> {
                    stopped.add(node);
                    events.add("stop " + node);
                });
    }

    private FaultTest<Node> test(Nodes nodes, Fault... faults) {
        return FaultTest.of(nodes, node -> node)
                .operation((node, op) -> {
                    op.write("write", 1L, value -> {
                        if (stopped.contains(node)) {
                            throw new IOException("stopped");
                        }
                    });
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

    private static Fault now(Fault fault) {
        return fault.at(Duration.ZERO).lasting(SHORT);
    }

    @Test
    void a_kill_of_the_leader_stops_and_starts_only_that_node() {
        test(objects(3), now(Fault.kill("leader")))
                .leader(node -> node.number() == 2)
                .run();

        assertThat(events)
                .filteredOn(event -> event.endsWith("n2"))
                .containsExactly("start n2", "stop n2", "start n2", "stop n2");
        assertThat(events).hasSize(8);
        assertThat(seen).allSatisfy(node -> assertThat(node.directory()).doesNotExist());
    }

    @Test
    void a_slow_step_does_not_shorten_the_fault_that_follows_it() throws IOException {
        Fault slow = Fault.action("slow", "n1", node -> new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS));

        Result result =
                test(objects(1), slow.at(Duration.ZERO), now(Fault.kill("n1"))).run();

        String[] numbers = Files.readString(result.history())
                .replaceFirst("(?s).*kill n1\\D+", "")
                .split("\\D+", -1);
        assertThat(Long.parseLong(numbers[1]) - Long.parseLong(numbers[0])).isGreaterThanOrEqualTo(SHORT.toNanos());
    }

    @Test
    void no_other_node_is_hit_in_place_of_an_unknown_leader() {
        FaultTest<Node> test = test(objects(2), now(Fault.kill("leader")))
                .leader(node -> false)
                .recoveryTimeout(Duration.ofSeconds(2));

        assertThatThrownBy(test::run).hasMessageStartingWith("UNDECIDED");
        assertThat(events).hasSize(4);
    }

    @Test
    void a_fault_that_can_never_be_injected_fails_the_test_before_a_node_starts() {
        FaultTest<Node> test =
                test(objects(1), Fault.pause("one"), Fault.partition("n1"), Fault.kill("n2"), Fault.kill("leader"));

        assertThatThrownBy(test::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "'pause one' cannot be injected: nodes in the JVM cannot be paused",
                        "'partition n1' cannot be injected: it affects the links between nodes",
                        "'kill n2' cannot be injected: the test has only one node",
                        "'kill leader' cannot be injected: the test does not say which node leads");
        assertThat(events).isEmpty();
    }

    @Test
    void a_fault_that_these_nodes_cannot_bear_is_refused_with_what_it_needs() {
        FaultTest<Node> test = test(
                objects(2),
                Fault.ring(),
                Fault.bridge("one"),
                Fault.wipe("one"),
                Fault.shiftClock("n1", SHORT.negated()));

        assertThatThrownBy(test::run)
                .hasMessageContainingAll(
                        "'ring all' cannot be injected: it needs three nodes",
                        "'bridge one' cannot be injected: it needs three nodes",
                        "'wipe one' cannot be injected: it could destroy the data of the next node",
                        "'shift-clock -20ms n1' cannot be injected: only a command can get a clock of its own");
        assertThat(events).isEmpty();
    }

    @Test
    void faults_that_stay_alone_cannot_be_asked_to_overlap() {
        assertThatThrownBy(test(objects(1), Fault.wipe("all"), now(Fault.kill("all")))
                        .overlapFaults()::run)
                .hasMessageContaining("no fault can overlap with another");
        assertThat(events).isEmpty();
    }

    @Test
    void a_number_that_makes_no_fault_is_refused() {
        List<Supplier<Fault>> faults = List.of(
                () -> Fault.dropPackets("one", 0),
                () -> Fault.dropClientPackets("one", 100),
                () -> Fault.throttle("one", 0),
                () -> Fault.shiftClock("one", Duration.ZERO),
                () -> Fault.driftClock("one", 1),
                () -> Fault.driftClock("one", Double.NaN),
                () -> Fault.bridge("majority"),
                () -> Fault.flipBit("one", "[log"));

        assertThat(faults)
                .allSatisfy(fault -> assertThatThrownBy(fault::get).isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void a_partition_of_nodes_that_bypass_the_harness_fails_the_test() {
        assertThatThrownBy(test(objects(2), now(Fault.partition("n1")))::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("it met 0 packets, so these nodes do not connect through the harness");
    }

    @Test
    void peers_connect_through_ports_that_are_closed_at_the_end() {
        AtomicInteger proxyPort = new AtomicInteger();
        Nodes listening = Nodes.inJvm(
                2,
                node -> new ServerSocket(node.port("peer"), 1, InetAddress.getByName(node.host())),
                ServerSocket::close);
        Fault greeting = Fault.action("greeting", "n1", node -> {
            Node peer = node.nodes().get(1);
            proxyPort.set(node.peerPort(peer, "peer"));
            try (Socket out = new Socket(node.host(), proxyPort.get());
                    Socket in = peer.server(ServerSocket.class).accept()) {
                out.getOutputStream().write(7);
                assertThat(in.getInputStream().read()).isEqualTo(7);
            }
        });

        test(listening, greeting.at(Duration.ZERO)).run();

        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), proxyPort.get()).close())
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_start_that_fails_is_the_cause_and_the_other_nodes_are_stopped() {
        Nodes nodes = Nodes.inJvm(2, node -> List.of(node).get(node.number() - 1), node -> events.add("stop " + node));

        assertThatThrownBy(test(nodes)::run)
                .hasMessageContaining("the start of n2 has failed")
                .hasRootCauseInstanceOf(IndexOutOfBoundsException.class);
        assertThat(events).containsExactly("stop n1");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_command_that_ends_fails_the_test_with_its_log() {
        Nodes nodes = Nodes.ofCommand(1, node -> List.of("sh", "-c", "echo unknown flag"));
        FaultTest<Socket> test = FaultTest.of(nodes, node -> new Socket(node.host(), node.port("client")))
                .operation((socket, op) -> {})
                .model("register")
                .output(output);

        assertThatThrownBy(test::run).hasMessageContainingAll("n1 has ended by itself", "unknown flag");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void commands_are_paused_killed_and_restarted_and_an_interrupt_leaves_none() {
        String mark = "600." + Math.abs((long) output.hashCode());
        Thread runner = Thread.currentThread();
        Procedure<Node> awaitSleepers = node -> {
            while (countSleepers(mark) < 4 && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        };
        FaultTest<Node> test = test(
                Nodes.ofCommand(2, node -> List.of("sh", "-c", "setsid sleep $0 & exec sleep $0", mark)),
                now(Fault.pause("all")),
                Fault.kill("n1").at(SHORT).lasting(SHORT),
                Fault.restart("n2").at(SHORT).lasting(SHORT),
                Fault.action("interrupt", "n1", node -> {
                            awaitSleepers.accept(node);
                            runner.interrupt();
                        })
                        .at(SHORT.multipliedBy(3)));

        assertThatThrownBy(test.setUp(awaitSleepers).duration(Duration.ofHours(1))::run)
                .hasMessageContainingAll("the test was interrupted", ": pause n1,n2", ": kill n1", ": restart n2");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(countSleepers(mark)).isZero();
    }

    private static long countSleepers(String mark) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").endsWith("/sleep " + mark))
                .count();
    }

    @Test
    void runs_with_one_seed_do_not_disturb_each_other() {
        List<Task<Result>> runs = IntStream.range(0, 4)
                .mapToObj(run -> Task.call("a run", test(objects(2), now(Fault.kill("all")))::run))
                .toList();

        assertThat(runs).map(run -> run.join().orElseThrow().page()).doesNotHaveDuplicates();
        assertThat(seen).map(Node::directory).hasSize(8).doesNotHaveDuplicates();
    }

    @Test
    void each_fault_is_scheduled_however_short_the_run_and_the_seed_decides_the_order() {
        List<Fault> faults = List.of(Fault.kill("one"), Fault.pause("one"), Fault.restart("all"));
        for (long seed : Seeds.from(1, 20)) {
            List<Schedule.Entry> entries = Schedule.draw(faults, SHORT, new Random(seed));

            assertThat(entries)
                    .as("seed %d", seed)
                    .map(Schedule.Entry::fault)
                    .containsExactlyInAnyOrderElementsOf(faults);
            assertThat(entries).isEqualTo(Schedule.draw(faults, SHORT, new Random(seed)));
        }
    }
}
