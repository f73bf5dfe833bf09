package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.codec.FrameEncoder;
import dev.binnacle.transport.codec.FrameType;
import dev.binnacle.transport.codec.Hello;
import dev.binnacle.transport.codec.MessageCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the peer port with raw bytes: valid and invalid frames, HTTP and other protocols. */
@Timeout(120)
class PeerServerTest {
    private static final long ALICE = 0xa;

    private final FrameEncoder frames = new FrameEncoder();
    private final LogCapture log = new LogCapture();
    private TestPeer bob;

    @BeforeEach
    void start() throws IOException {
        bob = TestPeer.start(0xb);
    }

    @AfterEach
    void stop() {
        bob.close();
        log.close();
    }

    @Test
    void a_valid_frame_is_received() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hello());
            socket.getOutputStream().write(message(1));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(1));
            assertThat(bob.transport.stats().connectionCount()).isOne();
        }
    }

    @Test
    void four_bytes_are_enough_to_refuse_a_protocol() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(new byte[4]);

            assertClosed(socket);
            assertThat(bob.transport.stats().unknownProtocols()).isOne();
        }
    }

    @Test
    void a_frame_sent_byte_by_byte_is_received() throws Exception {
        try (Socket socket = connect()) {
            for (byte piece : hello()) {
                socket.getOutputStream().write(piece);
            }
            for (byte piece : message(1)) {
                socket.getOutputStream().write(piece);
            }

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(1));
        }
    }

    @Test
    void a_connection_that_sends_too_little_to_show_its_protocol_is_closed() throws Exception {
        var shortIdleTimeout = new TransportConfig.Timing(1, 60_000, 5, 20, 20, 100);
        bob.close();
        bob = TestPeer.start(0xb, config -> config.withTiming(shortIdleTimeout));
        try (Socket socket = connect()) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void a_flipped_bit_closes_only_its_own_connection() throws Exception {
        byte[] corrupt = message(2);
        corrupt[corrupt.length - 1] ^= 0x10;
        try (Socket socket = connect();
                Socket other = connect()) {
            other.getOutputStream().write(hello());
            socket.getOutputStream().write(hello());
            socket.getOutputStream().write(message(1));
            socket.getOutputStream().write(corrupt);
            socket.getOutputStream().write(message(3));

            assertThat(TestPeer.next(bob.messages).term()).isEqualTo(1);
            assertClosed(socket);
            assertThat(bob.transport.stats().corruptFrames()).isEqualTo(1);
            assertThat(TestPeer.next(log.lines))
                    .startsWith("WARN closed the connection from peer a at 127.0.0.1:")
                    .endsWith("received a frame of 23 bytes with a wrong checksum");
            other.getOutputStream().write(message(4));
            assertThat(TestPeer.next(bob.messages).term()).isEqualTo(4);
        }
    }

    @Test
    void every_flipped_bit_of_a_frame_is_detected() throws Exception {
        int bits = Byte.SIZE * message(1).length;
        for (int bit = 0; bit < bits; bit += 7) {
            byte[] corrupt = message(1);
            corrupt[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            try (Socket socket = connect()) {
                socket.getOutputStream().write(hello());
                socket.getOutputStream().write(corrupt);
                socket.shutdownOutput();
                assertClosed(socket);
            }
        }
        assertThat(bob.messages).isEmpty();
    }

    @Test
    void an_oversized_frame_is_refused_by_its_length() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hello());
            socket.getOutputStream().write(new byte[] {0x7f, 0, 0, 0});

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines))
                    .endsWith("received a frame of 2130706432 bytes; the limit is 67108864");
        }
    }

    @Test
    void frames_before_the_handshake_have_a_small_limit() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(new byte[] {(byte) 0xB1, 0x42, 0x4E, 0x43, 0, 0, 8, 0});

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines)).endsWith("received a frame of 2048 bytes; the limit is 1024");
        }
    }

    @Test
    void a_message_before_the_handshake_is_refused() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(new byte[] {(byte) 0xB1, 0x42, 0x4E, 0x43});
            socket.getOutputStream().write(message(1));

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines)).endsWith("received a MESSAGE frame before the handshake");
            assertThat(bob.messages).isEmpty();
        }
    }

    @Test
    void a_message_with_the_id_of_another_member_is_refused() throws Exception {
        Message forged = new Message.TimeoutNow(new Message.Header(1, 0xc, bob.id));
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hello());
            socket.getOutputStream().write(frame(FrameType.MESSAGE, out -> MessageCodec.encode(forged, out)));

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines))
                    .endsWith("received a message of member c on the connection of member a");
            assertThat(bob.messages).isEmpty();
        }
    }

    @Test
    void a_connection_without_a_member_id_may_not_send_messages() throws Exception {
        Message forged = new Message.TimeoutNow(new Message.Header(1, 0, bob.id));
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hello(new Hello(Hello.VERSION, TestPeer.CLUSTER, 0, 0, new byte[0])));
            socket.getOutputStream().write(frame(FrameType.MESSAGE, out -> MessageCodec.encode(forged, out)));

            assertClosed(socket);
            assertThat(bob.messages).isEmpty();
        }
    }

    @Test
    void another_protocol_version_is_refused_with_one_line() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(hello(new Hello(2, TestPeer.CLUSTER, ALICE, bob.id, new byte[0])));

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines))
                    .startsWith("WARN refused peer a at 127.0.0.1:")
                    .endsWith(
                            ": protocol version mismatch (the client uses version 2). Run the same release on both members");
        }
    }

    @Test
    void both_sides_log_a_cluster_mismatch() throws Exception {
        try (TestPeer otherCluster =
                TestPeer.start(0xd, config -> TransportConfig.withoutTls(0xd, 5, config.listenUrls()))) {
            otherCluster.setPeers(bob);
            TestPeer.next(otherCluster.refusals);

            String reason = "cluster ID mismatch (the client belongs to cluster 5, the server to cdf818194e3a8c32). "
                    + HandshakeRefusal.CLUSTER_ID.remedy();
            assertThat(TestPeer.next(log.lines))
                    .startsWith("WARN refused peer d at 127.0.0.1:")
                    .endsWith(reason);
            assertThat(TestPeer.next(log.lines))
                    .startsWith("WARN cannot reach peer b at http://127.0.0.1:")
                    .endsWith(reason);
        }
    }

    @Test
    void an_unknown_protocol_is_logged_once_and_closed() throws Exception {
        for (int i = 0; i < 3; i++) {
            try (Socket socket = connect()) {
                socket.getOutputStream().write("SSH-2.0-OpenSSH\r\n".getBytes(StandardCharsets.US_ASCII));
                assertClosed(socket);
            }
        }

        assertThat(bob.transport.stats().unknownProtocols()).isEqualTo(3);
        assertThat(log.lines).hasSize(1);
        assertThat(TestPeer.next(log.lines))
                .startsWith("WARN closed a connection to the peer port from 127.0.0.1:")
                .endsWith("unsupported protocol; it started with the bytes 5353482d");
    }

    @Test
    void tls_on_a_port_without_tls_is_logged_with_a_hint() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0});

            assertClosed(socket);
            assertThat(TestPeer.next(log.lines)).contains("it uses TLS, which is disabled here");
        }
    }

    @Test
    void http_is_answered() throws Exception {
        HttpResponse<String> version = http("GET", "/version", "");
        HttpResponse<String> missing = http("POST", "/nothing", "abc");
        HttpResponse<String> posted = http("POST", "/version", "abc");

        assertThat(version.statusCode()).isEqualTo(200);
        assertThat(version.body()).isEqualTo("{\"method\":\"GET\",\"bytes\":0}");
        assertThat(version.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(version.headers().firstValue("X-Etcd-Cluster-ID")).hasValue("cdf818194e3a8c32");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).isEqualTo("404 page not found\n");
        assertThat(posted.body()).isEqualTo("{\"method\":\"POST\",\"bytes\":3}");
    }

    @Test
    void http_head_has_a_length_and_no_body() throws Exception {
        HttpResponse<String> head = http("HEAD", "/version", "");

        assertThat(head.headers().firstValue("Content-Length")).hasValue("27");
        assertThat(head.body()).isEmpty();
    }

    @Test
    void malformed_http_is_a_bad_request() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write("GET /version HTTP/x.y\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();

            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(response).startsWith("HTTP/1.1 400 Bad Request").endsWith("malformed HTTP request\n");
        }
    }

    @Test
    void a_probe_may_name_a_whole_url_and_end_its_lines_without_a_carriage_return() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write("GET http://a:2380/version HTTP/1.0\n\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200 OK");
        }
    }

    @Test
    void http_headers_may_be_as_long_as_in_etcd() throws Exception {
        try (Socket socket = connect()) {
            String request = "GET /version HTTP/1.1\r\nLarge: " + "x".repeat(20_000) + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(response).startsWith("HTTP/1.1 200 OK");
        }
    }

    private HttpResponse<String> http(String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(bob.url() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), bob.url().getPort());
        socket.setSoTimeout(30_000);
        return socket;
    }

    /** Ignores received data and fails unless the server closes the connection. */
    private static void assertClosed(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        try {
            while (in.read() >= 0) {
                // ignore the reply to the handshake
            }
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }

    private byte[] hello() {
        return hello(new Hello(Hello.VERSION, TestPeer.CLUSTER, ALICE, bob.id, new byte[0]));
    }

    private byte[] hello(Hello hello) {
        ByteBuf magic = Unpooled.buffer().writeInt(Hello.MAGIC);
        return ByteBufUtil.getBytes(
                Unpooled.wrappedBuffer(magic, Unpooled.wrappedBuffer(frame(FrameType.HELLO, hello::write))));
    }

    private byte[] message(long term) {
        return frame(FrameType.MESSAGE, out -> MessageCodec.encode(timeoutNow(term), out));
    }

    private Message timeoutNow(long term) {
        return new Message.TimeoutNow(new Message.Header(term, ALICE, bob.id));
    }

    private byte[] frame(FrameType type, Consumer<ByteBuf> body) {
        ByteBuf out = Unpooled.buffer();
        int start = frames.beginFrame(out, type);
        body.accept(out);
        frames.endFrame(out, start);
        return ByteBufUtil.getBytes(out);
    }
}
