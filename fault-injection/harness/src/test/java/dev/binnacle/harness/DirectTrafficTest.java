package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.harness.network.ClientNetwork;
import dev.binnacle.harness.network.SocketTable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class DirectTrafficTest {
    private final DirectTraffic traffic = new DirectTraffic(_ -> false);

    /** The ports with direct traffic during a partition, after an action during which this caller has connected. */
    private Set<String> portsAfterAction(String caller) throws Exception {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket connection = new Socket()) {
            var ports = Map.of(node.getLocalPort(), new DirectTraffic.Port("n1", "bus"));
            traffic.disregard(
                    new DirectTraffic.Owners(ports, Map.of()), () -> connection.connect(node.getLocalSocketAddress()));
            Map<Long, String> callers = SocketTable.inodesOf(
                            ProcessHandle.current().pid())
                    .stream()
                    .collect(Collectors.toMap(inode -> inode, _ -> caller));
            return traffic.portNames(Fault.partition("n1"), new DirectTraffic.Owners(ports, callers), (_, _) -> true);
        }
    }

    @Test
    void a_connection_that_an_action_has_made_itself_is_no_bypass() throws Exception {
        assertThat(portsAfterAction(ClientNetwork.CLIENTS)).isEmpty();
    }

    @Test
    void a_connection_that_a_node_has_made_during_an_action_is_a_bypass() throws Exception {
        assertThat(portsAfterAction("n2")).containsExactly("bus");
    }
}
