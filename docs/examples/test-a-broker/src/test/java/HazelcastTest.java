import static org.junit.jupiter.api.Assertions.*;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.Config;
import com.hazelcast.core.*;
import dev.binnacle.harness.*;
import dev.binnacle.harness.broker.*;
import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

/** Two members in this JVM. As Hazelcast documents, a queue without a backup dies with the member that owns it. */
class HazelcastTest {
    static final String NO_DISCOVERY = "auto-detection: &no {enabled: false}, aws: *no, azure: *no, gcp: *no, kubernetes: *no, eureka: *no";

    @Test void a_queue_without_a_backup_loses_messages() {
        String verdict = assertThrows(AssertionError.class, queue(0)::run).getMessage();
        System.out.println(verdict);
        assertTrue(verdict.startsWith("VIOLATION") && verdict.contains("Lost: "), verdict);
    }

    @Test void a_queue_with_a_backup_loses_none() { queue(1).run(); }

    static FaultTest<Client> queue(int backups) {
        return FaultTest.of(Nodes.inJvm(2, node -> start(node, backups), member -> member.getLifecycleService().terminate()),
                        HazelcastTest::connect)
                .workload(Workload.queueWithoutAcks(Delivery.AT_LEAST_ONCE, Ordering.NONE,
                        (client, text) -> client.grid.getQueue("jobs").put(text),
                        client -> client.grid.<String>getQueue("jobs").poll()))
                .ready(node -> { // a backup covers one loss at a time, so a new member must have its copy first
                    HazelcastInstance member = node.server(HazelcastInstance.class);
                    return member.getCluster().getMembers().size() == 2 && member.getPartitionService().isClusterSafe();
                })
                .leader(node -> node.server(HazelcastInstance.class).getPartitionService().getPartition("jobs").getOwner().localMember())
                .faults(Fault.kill("leader"));
    }

    static HazelcastInstance start(Node node, int backups) {
        var members = node.nodes().stream().map(each -> each.address("grid")).toList();
        return Hazelcast.newHazelcastInstance(Config.loadFromString("""
                hazelcast:
                  properties: {hazelcast.phone.home.enabled: false, hazelcast.socket.bind.any: false}
                  queue: {jobs: {backup-count: %d}}
                  network: {port: {port: %d, auto-increment: false}, interfaces: {enabled: true, interfaces: [%s]},
                            join: {%s, multicast: *no, tcp-ip: {enabled: true, member-list: %s}}}
                """.formatted(backups, node.port("grid"), node.host(), NO_DISCOVERY, members)));
    }

    static Client connect(Node node) {
        String yaml = "hazelcast-client: {network: {%s, hazelcast-cloud: *no, cluster-members: [%s]}}";
        var settings = new ByteArrayInputStream(yaml.formatted(NO_DISCOVERY, node.address("grid")).getBytes());
        return new Client(HazelcastClient.newHazelcastClient(new YamlClientConfigBuilder(settings).build()));
    }

    record Client(HazelcastInstance grid) implements AutoCloseable {
        public void close() { grid.shutdown(); }
    }
}
