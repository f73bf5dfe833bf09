package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault without a fixed length lasts until the system has reacted. Each test waits for several seconds. */
@Tag("exhaustive")
class ReactionTest {
    /** Six clients that back off need more than five seconds for so many calls. */
    private static final int REFUSALS_BEFORE_ELECTION = 60;

    private final AtomicLong register = new AtomicLong();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile boolean isLeaderLost;

    @TempDir
    private Path output;

    private <C> FaultTest<C> test(Nodes nodes, Call<Node, C> connect) {
        return FaultTest.of(nodes, connect)
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(50))
                .rate(200)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private int leader(boolean elects) {
        return !isLeaderLost ? 1 : elects && refusals.get() >= REFUSALS_BEFORE_ELECTION ? 2 : 0;
    }

    private FaultTest<Node> cluster(boolean elects, boolean forgets) {
        return cluster(elects, forgets, Fault.kill("n1"));
    }

    /** Nobody serves without a leader. The node n1 leads whenever it runs. */
    private FaultTest<Node> cluster(boolean elects, boolean forgets, Fault fault) {
        Nodes nodes = Nodes.inJvm(
                3,
                node -> {
                    isLeaderLost = false;
                    return node;
                },
                node -> isLeaderLost = true);
        Call<Long, Long> access = value -> {
            if (leader(elects) == 0) {
                refusals.incrementAndGet();
                throw new IOException("no leader");
            }
            return value > 0 ? register.getAndSet(value) : forgets && leader(elects) == 2 ? 0 : register.get();
        };
        return test(nodes, node -> node)
                .operation((node, op) -> op.write("write", op.unique(), access::apply))
                .operation((node, op) -> op.read("read", () -> access.apply(0L)))
                .noEffect(e -> e instanceof IOException)
                .faults(fault)
                .model("register")
                .initial(0);
    }

    @Test
    void a_mistake_that_follows_a_slow_failover_is_found() {
        assertThatThrownBy(cluster(true, true)::run)
                .hasMessageStartingWith("VIOLATION")
                .hasMessageContaining("service returned after");
    }

    @Test
    void the_loss_of_the_leader_lasts_until_another_node_leads() {
        Result result = cluster(true, false)
                .leader(node -> node.number() == leader(true))
                .run();

        assertThat(result.text()).contains("n2 led after");
    }

    @Test
    void the_loss_of_the_leader_without_an_election_is_undecided() {
        FaultTest<Node> test = cluster(false, false)
                .leader(node -> node.number() == leader(false))
                .reactionTimeout(Duration.ofSeconds(1))
                .recoveryTimeout(Duration.ofSeconds(4));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("no other node became the leader");
    }

    @Test
    void a_system_without_a_failover_passes_if_the_test_expects_no_reaction() {
        Result result = cluster(false, false, Fault.kill("n1").expectNoReaction())
                .reactionTimeout(Duration.ofSeconds(1))
                .run();

        assertThat(result.text()).contains("and none is needed");
    }

    @Test
    void an_outage_that_outlasts_the_wait_is_undecided_also_if_no_leader_is_known() {
        FaultTest<Node> test =
                cluster(false, false).reactionTimeout(Duration.ofSeconds(1)).recoveryTimeout(Duration.ofSeconds(4));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContainingAll("have not taken over", "reactionTimeout", "expectNoReaction()");
    }
}
