package dev.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.config.StartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** In each test, another check has just bound the port. That also keeps the kernel from giving it to other tests. */
@EnabledOnOs(OS.LINUX)
class PortCheckTest {
    private final Socket otherCheck = new Socket();

    @BeforeEach
    void bindOtherCheck() throws IOException {
        PortCheck.bindWithoutListening(otherCheck, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void closeOtherCheck() throws IOException {
        otherCheck.close();
    }

    private ServerSocket listen() throws IOException {
        return new ServerSocket(otherCheck.getLocalPort(), 1, otherCheck.getLocalAddress());
    }

    private void check(String host) throws ConfigException, StartException {
        Map<String, String> flags = Map.of(
                "listen-peer-urls", "http://" + host + ":" + otherCheck.getLocalPort(),
                "listen-client-urls", "http://127.0.0.1:0",
                "advertise-client-urls", "http://127.0.0.1:2379");
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        PortCheck.requireFree(config, port -> false);
    }

    @Test
    void a_server_can_begin_to_listen_while_its_port_is_checked() throws IOException {
        try (ServerSocket server = listen()) {
            assertThat(server.getLocalSocketAddress()).isEqualTo(otherCheck.getLocalSocketAddress());
        }
    }

    @Test
    void a_port_that_another_process_is_checking_is_free() {
        assertThatCode(() -> check("127.0.0.1")).doesNotThrowAnyException();
    }

    @Test
    void a_port_on_which_a_server_listens_is_in_use_also_for_the_wildcard_address() throws IOException {
        try (ServerSocket server = listen()) {
            for (String host : new String[] {"127.0.0.1", "0.0.0.0"}) {
                assertThatThrownBy(() -> check(host))
                        .hasMessageStartingWith("cannot listen on http://%s:%d: ", host, server.getLocalPort())
                        .hasMessageContaining("Address already in use");
            }
        }
    }

    @Test
    void a_connection_that_outlasts_its_server_leaves_the_port_free() throws IOException {
        try (Socket client = new Socket()) {
            try (ServerSocket server = listen()) {
                client.connect(server.getLocalSocketAddress());
                server.accept().close();
            }

            assertThatCode(() -> check("127.0.0.1")).doesNotThrowAnyException();
        }
    }
}
