import dev.binnacle.harness.Node;
import java.io.File;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.apache.zookeeper.util.ServiceUtils;

/** The settings of a ZooKeeper server in this JVM. */
final class ZooKeeperServer {
    static {
        System.setProperty("zookeeper.admin.enableServer", "false");
        ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
    }

    static QuorumPeer start(Node node) throws Exception {
        Map<Long, QuorumServer> servers = new HashMap<>();
        for (Node peer : node.nodes()) { // through peerPort, partitions and delays reach the connections
            servers.put((long) peer.number(), new QuorumServer(
                    peer.number(),
                    new InetSocketAddress(peer.host(), node.peerPort(peer, "quorum")),
                    new InetSocketAddress(peer.host(), node.peerPort(peer, "election"))));
        }
        File data = node.directory().toFile();
        QuorumPeer server = new QuorumPeer();
        server.setMyid(node.number());
        server.setQuorumVerifier(new QuorumMaj(servers), false);
        server.setTxnFactory(new FileTxnSnapLog(data, data));
        server.setZKDatabase(new ZKDatabase(server.getTxnFactory()));
        server.setCnxnFactory(ServerCnxnFactory.createFactory(new InetSocketAddress(node.host(), node.port("client")), 0));
        server.setElectionType(3);
        server.setTickTime(500);
        server.setInitLimit(20);
        server.setSyncLimit(10);
        server.initialize();
        server.start();
        return server;
    }

    static void stop(QuorumPeer server) throws Exception {
        server.shutdown();
        server.join();
    }
}
