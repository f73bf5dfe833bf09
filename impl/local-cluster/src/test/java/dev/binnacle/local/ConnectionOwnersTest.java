package dev.binnacle.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ConnectionOwnersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int CONNECTION_COUNT = 20;

    private final ConnectionOwners owners = new ConnectionOwners();

    /** Each closed connection stays in the table of Linux for a minute, in an unknown order and without an owner. */
    @Test
    void other_connections_from_the_same_port_do_not_hide_the_owner() throws IOException {
        owners.addMember("n1", ProcessHandle.current().pid());
        int port = 0;
        for (int i = 0; i < CONNECTION_COUNT; i++) {
            try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                    Socket caller = connect(port, server);
                    Socket accepted = server.accept()) {
                port = caller.getLocalPort();

                assertThat(owners.memberOf(accepted)).contains("n1");

                caller.shutdownOutput(); // the side that ends first stays in the table
            }
        }
    }

    @Test
    void a_connection_belongs_to_a_member_only_if_its_process_or_a_descendant_has_it() throws IOException {
        owners.addMember(
                "ended", new ProcessBuilder("true").start().onExit().join().pid());
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket caller = connect(0, server);
                Socket accepted = server.accept()) {
            assertThat(accepted.getPort()).isEqualTo(caller.getLocalPort());
            assertThat(owners.memberOf(accepted)).isEmpty();

            owners.addMember(
                    "n1", ProcessHandle.current().parent().orElseThrow().pid());
            assertThat(owners.memberOf(accepted)).contains("n1");
        }
    }

    private static Socket connect(int localPort, ServerSocket server) throws IOException {
        Socket caller = new Socket();
        caller.setReuseAddress(true);
        caller.bind(new InetSocketAddress(LOOPBACK, localPort));
        caller.connect(server.getLocalSocketAddress());
        return caller;
    }
}
