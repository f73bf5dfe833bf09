import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.binnacle.harness.ContainerNodes;
import dev.binnacle.harness.Fault;
import dev.binnacle.harness.FaultTest;
import dev.binnacle.harness.Node;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** Containers. As Redis documents, it replicates after it has answered, so a failover can lose writes. */
class RedisTest {
    @Test
    void the_promotion_of_a_replica_loses_writes() {
        FaultTest<Jedis> test = set(2).faults(
                Fault.partition("n1").at(ofSeconds(2)).lasting(ofSeconds(3)), // it needs root
                Fault.action("promote", "n2", node -> follow(node, "NO", "ONE")).at(ofSeconds(4)),
                Fault.action("demote", "n1", node -> follow(node, "n2", "6379")).at(ofSeconds(6)));

        String verdict = assertThrows(AssertionError.class, test::run).getMessage();

        System.out.println(verdict);
        assertTrue(verdict.startsWith("VIOLATION"), verdict);
    }

    @Test
    void one_node_that_syncs_each_write_loses_none_when_it_is_killed() {
        set(1).faults(Fault.kill("all")).run();
    }

    private static FaultTest<Jedis> set(int nodes) {
        return FaultTest.of(ContainerNodes.of(nodes, RedisTest::server), RedisTest::connect)
                .operation((redis, op) -> op.write("add", "" + op.unique(), value -> redis.sadd("set", value)))
                .noEffect(e -> e.getMessage().startsWith("READONLY"))
                .quietTime(ofSeconds(1))
                .finalRead((redis, op) -> op.read("read", () -> redis.smembers("set")))
                .model("set-full");
    }

    private static Jedis connect(Node node) {
        Jedis redis = new Jedis(node.host(), node.port(6379));
        redis.ping();
        return redis;
    }

    private static void follow(Node node, String... primary) {
        try (Jedis redis = connect(node)) {
            redis.sendCommand(Protocol.Command.REPLICAOF, primary);
        }
    }

    /** The settings of a server. Each node but the first is a replica. */
    private static GenericContainer<?> server(Node node) {
        return new GenericContainer<>(System.getProperty("redis.image", "redis:7"))
                .withCommand("redis-server --protected-mode no --appendonly yes --appendfsync always"
                        + " --repl-diskless-sync-delay 0" + (node.number() == 1 ? "" : " --replicaof n1 6379"))
                .withExposedPorts(6379)
                .waitingFor(Wait.forLogMessage(".*Ready to accept connections.*", 1));
    }
}
