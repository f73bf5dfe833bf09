package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes themselves must show that they are back. The clients here are always served, as after a failover. */
class ReadinessTest {
    private final AtomicLong register = new AtomicLong();
    private final Set<Node> started = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path output;

    private FaultTest<Node> killOfN2(Call<Node, AutoCloseable> start) {
        return FaultTest.of(Nodes.inJvm(2, start, AutoCloseable::close), node -> node)
                .operation((node, op) -> op.write("write", op.unique(), register::set))
                .operation((node, op) -> op.read("read", register::get))
                .faults(Fault.kill("n2").at(Duration.ZERO).lasting(Duration.ofMillis(20)))
                .model("register")
                .initial(0)
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(50))
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private static ServerSocket listen(Node node) throws IOException {
        return new ServerSocket(node.port("client"), 1, InetAddress.getLoopbackAddress());
    }

    private static void assertUndecided(FaultTest<Node> test, String... phrases) {
        assertThatThrownBy(test.recoveryTimeout(Duration.ofSeconds(3))::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContainingAll(phrases);
    }

    @Test
    void a_start_that_does_not_return_gives_no_pass() {
        assertUndecided(
                killOfN2(node -> {
                    new CountDownLatch(started.add(node) ? 0 : 1).await();
                    return listen(node);
                }),
                "the start of n2 has not returned within");
    }

    @Test
    void a_port_that_stays_closed_gives_no_pass() {
        assertUndecided(
                killOfN2(node -> started.add(node) ? listen(node) : () -> {}),
                "n2 has opened none of its ports within",
                "ready(...)");
    }

    @Test
    void a_port_that_only_the_leader_opens_does_not_keep_the_others_from_being_ready() {
        Result result = killOfN2(node -> {
                    ServerSocket client = listen(node);
                    int leaderPort = node.port("leader");
                    ServerSocket leader = node.number() == 1 ? new ServerSocket(leaderPort) : client;
                    return () -> {
                        client.close();
                        leader.close();
                    };
                })
                .run();

        assertThat(result.text()).startsWith("LINEARIZABLE");
    }

    @Test
    void the_check_of_the_test_takes_the_place_of_the_ports() {
        Set<Node> restarted = ConcurrentHashMap.newKeySet();
        FaultTest<Node> test = killOfN2(node -> {
            if (!started.add(node)) {
                restarted.add(node);
            }
            return listen(node);
        });

        assertUndecided(test.ready(node -> !restarted.contains(node)), "n2 was not ready within");
    }
}
