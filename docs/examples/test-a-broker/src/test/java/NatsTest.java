import static org.junit.jupiter.api.Assertions.*;

import dev.binnacle.harness.*;
import dev.binnacle.harness.broker.*;
import io.nats.client.*;
import io.nats.client.api.StreamConfiguration;
import java.net.URI;
import java.util.*;
import org.junit.jupiter.api.Test;

/** Three commands. In NATS 2.9.10, a replica does not repair a damaged file from its peers, and later leads without its messages. */
class NatsTest {
    @Test void a_flipped_bit_at_one_node_after_the_other_loses_messages() {
        String verdict = assertThrows(AssertionError.class, stream().faults(Fault.flipBit("one", "**/log/msgs/*.blk"))::run).getMessage();
        System.out.println(verdict);
        assertTrue(verdict.startsWith("VIOLATION") && verdict.contains("Lost: "), verdict);
    }

    /** With partitions, this release now and then gives the offset of a confirmed message to another one. */
    @Test void kills_alone_lose_none() { stream().faults(Fault.kill("one")).run(); }

    static FaultTest<Connection> stream() {
        return FaultTest.of(Nodes.ofCommand(3, NatsTest::server), node -> Nats.connect(Options.builder()
                        .server(node.address("client")).noReconnect().errorListener(new ErrorListener() {}).build()))
                .setUp(nats -> nats.jetStreamManagement().addStream(StreamConfiguration.builder().name("log").replicas(3).build()))
                .workload(Workload.log(Delivery.AT_LEAST_ONCE, Ordering.TOTAL,
                        (nats, text) -> nats.jetStream().publish("log", text.getBytes()).getSeqno(), NatsTest::fetch))
                .rate(40) // the drain fetches one message at a time
                .ready(node -> { // it fails while a replica has not caught up
                    URI.create("http://" + node.address("http") + "/healthz").toURL().openStream().close();
                    return true;
                });
    }

    static List<Map.Entry<Long, String>> fetch(Connection nats, long offset) throws Exception {
        try {
            var message = nats.jetStreamManagement().getNextMessage("log", Math.max(1, offset), "log");
            return List.of(Map.entry(message.getSeq(), new String(message.getData())));
        } catch (JetStreamApiException e) {
            if (e.getApiErrorCode() == 10037) return List.of(); // no message found
            throw e;
        }
    }

    static List<String> server(Node node) {
        var routes = node.nodes().stream().map(peer -> "nats://" + peer.host() + ":" + peer.advertisedPort("route")).toList();
        return List.of("nats-server", "--jetstream", "--name", node.name(), "--store_dir", node.directory().toString(),
                "--addr", node.host(), "--port", "" + node.port("client"), "--http_port", "" + node.port("http"),
                "--cluster_name", "test", "--cluster", "nats://" + node.address("route"), "--routes", String.join(",", routes),
                "--cluster_advertise", node.host() + ":" + node.advertisedPort("route"));
    }
}
