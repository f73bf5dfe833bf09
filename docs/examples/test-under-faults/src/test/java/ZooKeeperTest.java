import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.binnacle.harness.Fault;
import dev.binnacle.harness.FaultTest;
import dev.binnacle.harness.Nodes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.junit.jupiter.api.Test;

/** Three servers in this JVM. As ZooKeeper documents, a read may be stale unless a sync() precedes it. */
class ZooKeeperTest {
    @Test
    void a_follower_serves_stale_reads() {
        String verdict = assertThrows(AssertionError.class, register(false)::run).getMessage();

        System.out.println(verdict);
        assertTrue(verdict.startsWith("VIOLATION"), verdict);
    }

    @Test
    void reads_after_sync_are_linearizable_while_the_leader_stays() {
        register(true).faults(Fault.partition("follower"), Fault.kill("follower")).run();
    }

    private static FaultTest<ZooKeeper> register(boolean syncs) {
        return FaultTest.of(
                        Nodes.inJvm(3, ZooKeeperServer::start, ZooKeeperServer::stop),
                        node -> new ZooKeeper(node.address("client"), 10_000, event -> {}))
                .setUp(zk -> {
                    if (zk.exists("/x", false) == null) {
                        zk.create("/x", "0".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    }
                })
                .operation((zk, op) -> op.write("write", "" + op.unique(), v -> zk.setData("/x", v.getBytes(), -1)))
                .operation((zk, op) -> op.read("read", () -> {
                    if (syncs) {
                        zk.sync("/x");
                    }
                    return new String(zk.getData("/x", false, null));
                }))
                .leader(node -> node.server(QuorumPeer.class).getPeerState() == QuorumPeer.ServerState.LEADING)
                .faults(Fault.delay("follower", ofMillis(100)))
                .allowBypass("election") // the servers tell each other their own address for this port
                .model("register")
                .initial("0");
    }
}
