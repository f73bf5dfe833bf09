package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class CallerSearchTest {
    private static final String CONNECT_TWICE =
            "exec 3<>/dev/tcp/127.0.0.1/$0; read -r <&3; exec 4<>/dev/tcp/127.0.0.1/$0; read -r <&4";

    /** A node that gives up during such a search and calls again would otherwise never get through. */
    @Test
    void a_known_process_that_calls_again_needs_no_search_among_all_processes() throws IOException {
        AtomicInteger searchCount = new AtomicInteger();
        try (ServerSocket relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Process node = new ProcessBuilder("bash", "-c", CONNECT_TWICE, "" + relay.getLocalPort()).start();
            CallerSearch search = new CallerSearch(() -> {
                searchCount.incrementAndGet();
                return Map.of(node.toHandle(), "n1");
            });
            try {
                for (int count = 0; count < 2; count++) {
                    try (Socket accepted = relay.accept()) {
                        assertThat(search.memberOf(accepted)).contains("n1");
                    }
                }
            } finally {
                node.destroyForcibly();
            }
        }

        assertThat(searchCount).hasValue(1);
    }
}
