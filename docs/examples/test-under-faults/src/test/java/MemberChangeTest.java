import static java.time.Duration.ofSeconds;

import dev.binnacle.harness.Fault;
import dev.binnacle.harness.FaultTest;
import dev.binnacle.harness.Node;
import dev.binnacle.harness.Nodes;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Test;

/** A change of the members is a fault of your own: it removes a server of ZooKeeper, and adds it again. */
class MemberChangeTest {
    static {
        QuorumPeerConfig.setReconfigEnabled(true);
        System.setProperty("zookeeper.skipACL", "yes");
    }

    @Test
    void no_write_is_lost_while_the_members_change() {
        Fault change = Fault.of("remove", "one",
                node -> reconfigure(node, List.of(), List.of("" + node.number())),
                node -> reconfigure(node, List.of(addressesOf(node)), List.of()));

        FaultTest.of(
                        Nodes.inJvm(3, ZooKeeperServer::start, ZooKeeperServer::stop),
                        node -> new ZooKeeper(node.address("client"), 10_000, event -> {}))
                .operation((zk, op) -> op.write("add", "value" + op.unique(),
                        name -> zk.create("/" + name, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)))
                .finalRead((zk, op) -> op.read("read", () -> {
                    zk.sync("/");
                    return zk.getChildren("/", false).stream().filter(name -> name.startsWith("value")).toList();
                }))
                .leader(node -> node.server(QuorumPeer.class).getPeerState() == QuorumPeer.ServerState.LEADING)
                .ready(node -> node.server(QuorumPeer.class).getVotingView().size() == 3)
                .faults(change.lasting(ofSeconds(3)))
                .model("set-full")
                .run();
    }

    private static String addressesOf(Node node) {
        return "server.%d=%s:%d;%s".formatted(node.number(), node.address("quorum"), node.port("election"), node.address("client"));
    }

    /** It asks another node, and throws unless the change is made. So the run cannot pass without it. */
    private static void reconfigure(Node node, List<String> joining, List<String> leaving) throws Exception {
        try (ZooKeeperAdmin admin = new ZooKeeperAdmin(node.nodes().get(node.number() % 3).address("client"), 10_000, event -> {})) {
            admin.reconfigure(joining, leaving, null, -1, null);
        }
    }
}
