package dev.binnacle.transport.netty;

import static dev.binnacle.transport.netty.TestPeer.next;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.transport.codec.Hello;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A relay adds 16 MiB to the length of the first frame after a handshake. Pings keep data flowing behind it. */
class DamagedLengthTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdown();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_damaged_length_ends_the_connection_in_either_direction(boolean isOfCaller) throws Exception {
        try (TestPeer caller = TestPeer.start(1);
                TestPeer server = TestPeer.start(2);
                ServerSocket relay = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            caller.transport.setPeers(Map.of(2L, List.of(URI.create("http://127.0.0.1:" + relay.getLocalPort()))));
            try (Socket near = relay.accept();
                    Socket far = new Socket(
                            InetAddress.getLoopbackAddress(), server.url().getPort())) {
                var _ = threads.submit(() -> forward(near, far, isOfCaller));
                var _ = threads.submit(() -> forward(far, near, !isOfCaller));

                assertThat(next(caller.unreachable)).isEqualTo(2);
                assertThat((isOfCaller ? server : caller).transport.stats().corruptFrames())
                        .isOne();
            }
        }
    }

    private static long forward(Socket from, Socket to, boolean damages) throws IOException {
        try (to) {
            var in = new DataInputStream(from.getInputStream());
            var out = new DataOutputStream(to.getOutputStream());
            int handshakeBytes = in.readInt();
            if (handshakeBytes == Hello.MAGIC) {
                out.writeInt(Hello.MAGIC);
                handshakeBytes = in.readInt();
            }
            out.writeInt(handshakeBytes);
            out.write(in.readNBytes(handshakeBytes));
            out.writeInt(in.readInt() + (damages ? 16 << 20 : 0));
            return in.transferTo(out);
        }
    }
}
