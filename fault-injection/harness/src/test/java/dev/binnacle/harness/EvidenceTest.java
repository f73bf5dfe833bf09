package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A pass needs evidence that each fault has happened, and that the nodes have served afterwards. */
class EvidenceTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    private final AtomicLong sum = new AtomicLong();

    @TempDir
    private Path output;

    private <C> FaultTest<C> test(Nodes nodes, Call<Node, C> connect) {
        return FaultTest.of(nodes, connect)
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(50))
                .rate(1_000)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private FaultTest<Node> counters(int count) {
        return test(Nodes.inJvm(count, node -> new CounterServer(node, sum), CounterServer::close), node -> node)
                .operation((node, op) -> {
                    op.write("add", 1L, sum::addAndGet);
                    op.read("read", () -> CounterServer.add(node.port("counter"), 0));
                })
                .model("counter");
    }

    /** Keeps the fault that is active until the code has returned, however busy the machine is. */
    private static Fault[] during(Fault fault, Procedure<Node> code) {
        return new Fault[] {
            fault.at(Duration.ZERO).lasting(SHORT),
            Fault.action("wait", "n1", code).at(Duration.ofMillis(1))
        };
    }

    private static Procedure<Node> until(Semaphore events, int more) {
        return node -> {
            events.drainPermits();
            events.acquire(more);
        };
    }

    @Test
    void a_node_that_never_serves_after_a_fault_makes_the_run_undecided() {
        FaultTest<Node> test = test(Nodes.inJvm(2, node -> node, node -> {}), node -> node);
        Set<Node> broken = ConcurrentHashMap.newKeySet();
        test.operation((server, op) -> op.read("read", () -> refuseIf(broken.contains(op.node()))))
                .faults(Fault.action("break", "n2", broken::add).at(Duration.ZERO))
                .duration(Duration.ofMillis(500))
                .recoveryTimeout(Duration.ofSeconds(2))
                .model("register");

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("n2 had answered 'read' before a fault, but not within");
    }

    private static @Nullable Object refuseIf(boolean refuses) throws IOException {
        if (refuses) {
            throw new IOException("not here");
        }
        return null;
    }

    @Test
    void another_node_may_take_the_place_of_the_only_one_that_answers() {
        AtomicInteger leader = new AtomicInteger(1);
        Result result = test(Nodes.inJvm(2, node -> node, node -> {}), node -> node)
                .operation((node, op) -> {
                    op.write("write", 1L, value -> refuseIf(node.number() != leader.get()));
                    op.read("read", () -> 1L);
                })
                .faults(Fault.action("transfer", "n2", node -> leader.set(2)).at(Duration.ZERO))
                .model("register")
                .run();

        assertThat(result.text()).contains("n1, in whose place another node serves");
    }

    @Test
    void a_stop_that_stops_nothing_is_no_kill() {
        Semaphore answers = new Semaphore(0);
        FaultTest<Node> test = test(Nodes.inJvm(1, node -> node, node -> {}), node -> node)
                .operation((node, op) -> {
                    op.read("read", () -> null);
                    answers.release();
                })
                .faults(during(Fault.kill("all"), until(answers, 20)))
                .model("register");
        assertThatThrownBy(test::run).hasMessageContainingAll("nothing shows that 'kill n1' has happened", "NOT SHOWN");
    }

    @Test
    void a_partition_that_holds_back_a_connection_has_its_row_with_that_evidence() {
        Procedure<Node> greet = node -> {
            try (Socket peer =
                    new Socket(node.host(), node.peerPort(node.nodes().get(1), "counter"))) {
                peer.setSoTimeout(300);
                assertThatThrownBy(peer.getInputStream()::read).isInstanceOf(IOException.class);
            }
        };

        Result result = counters(2).faults(during(Fault.partition("n2"), greet)).run();

        assertThat(result.text()).containsPattern("s: partition n2 +\\d+/0 +\\d+/0 +\\d+/0 +.*it met 1 packet");
    }

    /** Heartbeats pass a relay, and each addition goes to the address of n2 that the nodes have taken. */
    private FaultTest<Node> partlyRelayed(UnaryOperator<Node> view) {
        AtomicInteger port = new AtomicInteger();
        Nodes nodes = Nodes.inJvm(
                2,
                node -> {
                    port.set(view.apply(node.nodes().get(1)).port("counter"));
                    return new CounterServer(node, sum);
                },
                CounterServer::close);
        Procedure<Node> heartbeat =
                node -> new Socket(node.host(), node.peerPort(node.nodes().get(1), "counter")).close();
        // No connection counts that is made while an action runs, so the partition must outlast the heartbeat by far.
        return test(nodes, node -> node)
                .rate(100)
                .operation((node, op) -> {
                    op.write("add", 1, amount -> CounterServer.add(port.get(), amount));
                    op.read("read", sum::get);
                })
                .faults(
                        Fault.partition("n2").at(Duration.ZERO).lasting(Duration.ofSeconds(2)),
                        Fault.action("heartbeat", "n1", heartbeat).at(Duration.ofMillis(1)))
                .model("counter");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_partition_that_short_connections_bypass_is_undecided() {
        assertThatThrownBy(partlyRelayed(node -> node)::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContainingAll("passes no relay at the port 'counter'", "allowBypass(\"counter\")");
    }

    @Test
    void a_partition_of_nodes_in_the_jvm_that_know_the_address_for_clients_is_undecided() {
        assertThatThrownBy(partlyRelayed(Node::forClients)::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContainingAll("the address for clients of the port 'counter'", "allowBypass(\"counter\")");
    }

    @Test
    void the_test_may_allow_a_bypass() {
        assertThat(partlyRelayed(node -> node).allowBypass("counter").run().text())
                .startsWith("LINEARIZABLE");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_partition_of_nodes_that_also_use_udp_is_undecided() {
        Nodes nodes = Nodes.inJvm(
                2,
                node -> new DatagramSocket(node.port("data"), InetAddress.getLoopbackAddress()),
                DatagramSocket::close);
        Semaphore answers = new Semaphore(0);
        FaultTest<Node> test = test(nodes, node -> node)
                .clients(1)
                .operation((node, op) -> {
                    op.read("read", sum::get);
                    answers.release();
                })
                .faults(during(Fault.partition("n2"), node -> {
                    new Socket(node.host(), node.peerPort(node.nodes().get(1), "heartbeat")).close();
                    until(answers, 20).accept(node);
                }))
                .model("counter");

        assertThatThrownBy(test::run)
                .hasMessageContaining("it has missed traffic that passes no relay at the port 'data'");
    }

    @Test
    void while_all_nodes_are_down_a_client_does_not_go_on_calling() {
        Result result = test(Nodes.inJvm(1, node -> new CounterServer(node, sum), CounterServer::close), node -> node)
                .clients(1)
                .operation((node, op) -> {
                    op.write("add", 1, amount -> CounterServer.add(node.port("counter"), amount));
                    op.read("read", sum::get);
                })
                .faults(Fault.kill("all").at(Duration.ZERO).lasting(Duration.ofMillis(500)))
                .model("counter")
                .run();

        assertThat(result.text()).containsPattern("kill n1 +\\S+ +\\d+/[0-3] ");
    }

    @Test
    void a_client_that_repeats_a_request_whose_answer_is_lost_adds_twice() {
        Semaphore retries = new Semaphore(0);
        FaultTest<Node> test = counters(1)
                .clients(1)
                .operation((node, op) -> op.write("add", 1, amount -> {
                    while (true) {
                        try {
                            CounterServer.add(node.port("counter"), amount);
                            return;
                        } catch (IOException e) {
                            retries.release();
                        }
                    }
                }))
                .faults(during(Fault.loseAnswers("all"), until(retries, 2)));

        assertThatThrownBy(test::run).hasMessageStartingWith("VIOLATION");
    }

    @Test
    void a_reset_keeps_a_request_from_arriving() {
        Procedure<Node> add = node -> assertThatThrownBy(
                        () -> CounterServer.add(node.forClients().port("counter"), 1))
                .isInstanceOf(IOException.class);

        Result result =
                counters(1).faults(during(Fault.resetClients("all"), add)).run();

        assertThat(result.text())
                .as("the addition that the history lacks would be a violation")
                .startsWith("LINEARIZABLE");
    }

    @Test
    void a_fault_of_clients_that_connect_past_the_relay_is_undecided() {
        FaultTest<Node> test = test(Nodes.inJvm(1, node -> node, node -> {}), node -> node)
                .operation((node, op) -> op.read("read", sum::get))
                .faults(Fault.delayClients("all", SHORT).at(Duration.ZERO).lasting(SHORT))
                .model("counter");

        assertThatThrownBy(test::run).hasMessageContainingAll("UNDECIDED", "it met 0 packets", "forClients()");
    }

    @Test
    void an_acquire_that_is_granted_after_the_timeout_is_released() {
        Semaphore lock = new Semaphore(1);
        Semaphore refusals = new Semaphore(0);
        AtomicReference<CompletableFuture<Boolean>> grant =
                new AtomicReference<>(CompletableFuture.completedFuture(true));
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        Fault slow = Fault.of("slow", "n1", node -> grant.set(late), node -> late.complete(true));
        Result result = test(Nodes.inJvm(1, node -> node, node -> {}), node -> lock)
                .operation((same, op) -> {
                    boolean isHeld = op.attempt("acquire", Optional.empty(), none -> {
                        if (!lock.tryAcquire()) {
                            refusals.release();
                            return false;
                        }
                        Objects.requireNonNull(grant.get()).join();
                        return true;
                    });
                    if (isHeld) {
                        op.write("release", Optional.empty(), none -> lock.release());
                    }
                })
                .faults(during(slow, until(refusals, 600))) // at this rate, twice the timeout
                .timeout(Duration.ofMillis(300))
                .model("mutex")
                .run();

        assertThat(result.text()).contains(" 0 unknown");
    }
}
