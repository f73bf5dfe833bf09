package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.TransportConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeerTransportTest {
    private TestPeer alice;
    private TestPeer bob;

    @BeforeEach
    void start() throws IOException {
        alice = TestPeer.start(0xa);
        bob = TestPeer.start(0xb);
    }

    @AfterEach
    void stop() {
        alice.close();
        bob.close();
    }

    @Test
    void messages_arrive_in_the_order_they_were_sent() throws InterruptedException {
        alice.setPeers(bob);

        LongStream.rangeClosed(1, 2000).forEach(term -> alice.transport.send(heartbeat(alice, bob, term)));

        for (long term = 1; term <= 2000; term++) {
            assertThat(TestPeer.next(bob.messages).term()).isEqualTo(term);
        }
    }

    @Test
    void both_directions_work_at_once() throws InterruptedException {
        alice.setPeers(bob);
        bob.setPeers(alice);

        alice.transport.send(heartbeat(alice, bob, 1));
        bob.transport.send(heartbeat(bob, alice, 2));

        assertThat(TestPeer.next(bob.messages).from()).isEqualTo(alice.id);
        assertThat(TestPeer.next(alice.messages).from()).isEqualTo(bob.id);
    }

    @Test
    void a_large_batch_arrives_complete() throws InterruptedException {
        byte[] payload = new byte[3 << 19];
        payload[payload.length - 1] = 7;
        Entry entry = new Entry(1, 1, EntryKind.COMMAND, payload);
        alice.setPeers(bob);

        alice.transport.send(new Message.AppendRequest(header(alice, bob, 1), 0, 0, List.of(entry, entry), 0, 0));

        Message.AppendRequest received = (Message.AppendRequest) TestPeer.next(bob.messages);
        assertThat(received.entries()).hasSize(2);
        assertThat(received.entries().get(1).payload()).isEqualTo(payload);
    }

    @Test
    void snapshot_chunks_keep_their_order_and_do_not_delay_heartbeats() throws InterruptedException {
        alice.setPeers(bob);
        alice.transport.send(heartbeat(alice, bob, 1));
        TestPeer.next(bob.messages);

        // On the event loop, so that no chunk leaves before the heartbeat is queued.
        alice.transport.eventLoop().execute(() -> {
            for (int i = 0; i < 20; i++) {
                alice.transport.send(chunk(alice, bob, i, 1 << 20));
            }
            alice.transport.send(heartbeat(alice, bob, 99));
        });

        List<Message> received = new ArrayList<>();
        for (int i = 0; i <= 20; i++) {
            received.add(TestPeer.next(bob.messages));
        }
        assertThat(received.stream().filter(message -> message.term() != 99).map(Message::term))
                .isEqualTo(LongStream.range(0, 20).boxed().toList());
        assertThat(received.indexOf(heartbeat(alice, bob, 99))).isLessThan(20);
    }

    @Test
    void the_snapshot_connection_is_closed_when_idle_and_reopened_on_demand() throws InterruptedException {
        alice.setPeers(bob);
        alice.transport.send(chunk(alice, bob, 1, 1000));
        TestPeer.next(bob.messages);

        int waits = 0; // until only the connections for messages and for urgent ones are left
        while (bob.transport.stats().connectionCount() > 2 && waits < 1000) {
            assertThat(bob.messages.poll(10, TimeUnit.MILLISECONDS)).isNull();
            waits++;
        }
        alice.transport.send(chunk(alice, bob, 2, 1000));

        assertThat(waits).isLessThan(1000);
        assertThat(TestPeer.next(bob.messages).term()).isEqualTo(2);
        assertThat(alice.unreachable).isEmpty();
    }

    @Test
    void a_first_contact_that_waits_for_the_disk_holds_up_no_other_member() throws Exception {
        try (TestPeer stranger = TestPeer.start(0xd)) {
            bob.strangerId = stranger.id;
            stranger.strangerId = bob.id;
            stranger.setPeers(bob);
            stranger.transport.send(heartbeat(stranger, bob, 1));
            Runnable admission = TestPeer.next(bob.admissions);

            alice.setPeers(bob);
            alice.transport.send(heartbeat(alice, bob, 2));
            assertThat(TestPeer.next(bob.messages).from()).isEqualTo(alice.id);

            admission.run();
            TestPeer.next(stranger.admissions).run();
            assertThat(TestPeer.next(bob.messages).from()).isEqualTo(stranger.id);
        }
    }

    @Test
    void an_idle_connection_is_closed() throws Exception {
        TransportConfig.Timing shortTimeouts = new TransportConfig.Timing(1, 60_000, 5, 20, 20, 100);
        try (UnresponsivePort peer = new UnresponsivePort();
                LogCapture log = new LogCapture();
                TestPeer sender = TestPeer.start(0xd, config -> config.withTiming(shortTimeouts))) {
            sender.transport.setPeers(Map.of(bob.id, List.of(peer.url())));

            assertThat(TestPeer.next(log.lines))
                    .isEqualTo("WARN cannot reach peer b at " + peer.url() + ": nothing received for 100 ms");
        }
    }

    @Test
    void an_unanswered_handshake_times_out() throws Exception {
        TransportConfig.Timing shortTimeouts = new TransportConfig.Timing(1, 100, 5, 20, 20, 60_000);
        try (UnresponsivePort peer = new UnresponsivePort();
                LogCapture log = new LogCapture();
                TestPeer sender = TestPeer.start(0xd, config -> config.withTiming(shortTimeouts))) {
            sender.transport.setPeers(Map.of(bob.id, List.of(peer.url())));

            assertThat(TestPeer.next(log.lines))
                    .isEqualTo("WARN cannot reach peer b at " + peer.url() + ": no response within 100 ms");
        }
    }

    @Test
    void a_restarted_peer_is_reconnected() throws Exception {
        alice.setPeers(bob);
        alice.transport.send(heartbeat(alice, bob, 1));
        TestPeer.next(bob.messages);

        URI url = bob.url();
        bob.close();
        assertThat(TestPeer.next(alice.unreachable)).isEqualTo(bob.id);
        assertThat(alice.statsOf(bob).isConnected()).isFalse();
        bob = TestPeer.start(0xb, config -> TransportConfig.withoutTls(0xb, TestPeer.CLUSTER, List.of(url)));

        assertThat(sendUntilReceived(alice, bob)).isGreaterThan(1);
        assertThat(alice.statsOf(bob).isConnected()).isTrue();
    }

    @Test
    void every_url_of_a_peer_is_tried() throws Exception {
        URI closedUrl;
        try (TestPeer closed = TestPeer.start(0xc)) {
            closedUrl = closed.url();
        }

        alice.transport.setPeers(Map.of(bob.id, List.of(closedUrl, bob.url())));

        assertThat(sendUntilReceived(alice, bob)).isPositive();
    }

    @Test
    void a_peer_with_a_new_address_is_reconnected() throws Exception {
        alice.setPeers(bob);
        alice.transport.send(heartbeat(alice, bob, 1));
        TestPeer.next(bob.messages);

        try (TestPeer moved = TestPeer.start(0xb)) {
            alice.transport.setPeers(Map.of(0xbL, List.of(moved.url())));

            assertThat(sendUntilReceived(alice, moved)).isPositive();
        }
    }

    @Test
    void messages_to_an_unreachable_peer_are_dropped_and_counted() throws Exception {
        URI url = bob.url();
        bob.close();
        TestPeer sender = alice;
        sender.transport.setPeers(Map.of(bob.id, List.of(url)));

        int sent = 0;
        while (sender.statsOf(bob).sendFailures() == 0 && sent < 10_000_000) {
            sender.transport.send(heartbeat(sender, bob, 1));
            sent++;
        }

        assertThat(sender.statsOf(bob).sendFailures()).isPositive();
        assertThat(sender.statsOf(bob).isConnected()).isFalse();
    }

    @Test
    void a_full_queue_drops_the_newest() throws Exception {
        TransportConfig.Limits smallLimits = new TransportConfig.Limits(1 << 20, 4, 1 << 20);
        try (UnresponsivePort peer = new UnresponsivePort();
                TestPeer sender = TestPeer.start(0xd, config -> config.withLimits(smallLimits))) {
            sender.transport.setPeers(Map.of(bob.id, List.of(peer.url())));

            for (long term = 1; term <= 10; term++) {
                sender.transport.send(heartbeat(sender, bob, term));
            }

            assertThat(sender.statsOf(bob).sendFailures()).isEqualTo(6);
        }
    }

    @Test
    void a_queue_is_bounded_in_bytes_but_takes_one_message_of_any_size() throws Exception {
        TransportConfig.Limits smallLimits = new TransportConfig.Limits(1 << 20, 1000, 1000);
        try (UnresponsivePort peer = new UnresponsivePort();
                TestPeer sender = TestPeer.start(0xd, config -> config.withLimits(smallLimits))) {
            sender.transport.setPeers(Map.of(bob.id, List.of(peer.url())));

            sender.transport.send(append(sender, bob, 5000));
            assertThat(sender.statsOf(bob).sendFailures()).isZero();

            sender.transport.send(append(sender, bob, 100));
            assertThat(sender.statsOf(bob).sendFailures()).isEqualTo(1);
        }
    }

    @Test
    void a_queue_can_be_filled_to_its_last_byte() throws Exception {
        long frameBytes = new OutboundFrame.MessageFrame(append(alice, bob, 100), new byte[0]).sizeBytes();
        TransportConfig.Limits threeFrames = new TransportConfig.Limits(1 << 20, 1000, 3 * frameBytes);
        try (UnresponsivePort peer = new UnresponsivePort();
                TestPeer sender = TestPeer.start(0xd, config -> config.withLimits(threeFrames))) {
            sender.transport.setPeers(Map.of(bob.id, List.of(peer.url())));

            for (int count = 0; count < 5; count++) {
                sender.transport.send(append(sender, bob, 100));
            }

            assertThat(sender.statsOf(bob).sendFailures()).isEqualTo(2);
        }
    }

    @Test
    void an_oversized_message_is_dropped_and_the_next_one_arrives() throws Exception {
        TransportConfig.Limits smallLimits = new TransportConfig.Limits(1000, 1000, 1 << 20);
        try (TestPeer sender = TestPeer.start(0xd, config -> config.withLimits(smallLimits))) {
            sender.setPeers(bob);

            sender.transport.send(append(sender, bob, 2000));
            sender.transport.send(heartbeat(sender, bob, 2));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(heartbeat(sender, bob, 2));
            assertThat(sender.statsOf(bob).sendFailures()).isEqualTo(1);
        }
    }

    @Test
    void members_of_different_clusters_refuse_each_other() throws Exception {
        try (TestPeer otherCluster = TestPeer.start(
                0xd,
                config -> TransportConfig.withoutTls(0xd, 0x5, config.listenUrls())
                        .withTiming(TestPeer.SHORT_INTERVALS))) {
            otherCluster.setPeers(bob);

            otherCluster.transport.send(heartbeat(otherCluster, bob, 1));

            assertThat(TestPeer.next(otherCluster.refusals)).isEqualTo(HandshakeRefusal.CLUSTER_ID);
            assertThat(bob.transport.stats().refusedHandshakes()).isPositive();
            assertThat(bob.messages).isEmpty();
        }
    }

    @Test
    void an_address_of_another_member_is_refused() throws Exception {
        alice.transport.setPeers(Map.of(0xcL, List.of(bob.url())));

        assertThat(TestPeer.next(alice.refusals)).isEqualTo(HandshakeRefusal.MEMBER_ID);
    }

    @Test
    void both_members_introduce_themselves_and_no_message_passes_unless_the_receiver_admits_the_sender()
            throws Exception {
        bob.admitsOthers = false;
        alice.setPeers(bob);

        alice.transport.send(heartbeat(alice, bob, 1));

        assertThat(TestPeer.next(bob.introductions)).isEqualTo(alice.id + " to " + bob.id);
        assertThat(TestPeer.next(alice.introductions)).isEqualTo(bob.id + " to " + alice.id);
        assertThat(TestPeer.next(alice.refusals)).isEqualTo(HandshakeRefusal.DATA_DIR);
        assertThat(bob.messages).isEmpty();
    }

    @Test
    void a_removed_member_is_refused() throws Exception {
        bob.removed.add(alice.id);
        alice.setPeers(bob);

        assertThat(TestPeer.next(alice.refusals)).isEqualTo(HandshakeRefusal.REMOVED);
    }

    @Test
    void a_member_removed_while_connected_is_disconnected() throws Exception {
        alice.setPeers(bob);
        alice.transport.send(heartbeat(alice, bob, 1));
        TestPeer.next(bob.messages);

        bob.removed.add(alice.id);
        bob.transport.setPeers(Map.of());

        assertThat(TestPeer.next(alice.unreachable)).isEqualTo(bob.id);
        assertThat(TestPeer.next(alice.refusals)).isEqualTo(HandshakeRefusal.REMOVED);
    }

    @Test
    void a_request_to_a_member_fails_when_that_member_is_no_longer_a_peer() throws Exception {
        alice.setPeers(bob);
        var response = alice.transport.request(bob.id, 1, new byte[0], Duration.ofHours(1));
        TestPeer.next(bob.requests);

        alice.transport.setPeers(Map.of());

        assertThat(response.toCompletableFuture())
                .failsWithin(TestPeer.TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("it is no longer a member");
    }

    @Test
    void a_request_to_an_invalid_url_is_refused() {
        URI withPath = URI.create("http://127.0.0.1:1/path");

        assertThatThrownBy(() -> alice.transport.requestUrl(withPath, 1, new byte[0], TestPeer.TIMEOUT))
                .hasMessageContaining("not have a path");
    }

    @Test
    void a_member_no_longer_among_the_peers_is_not_reported_unreachable() throws Exception {
        alice.setPeers(bob);
        alice.transport.send(heartbeat(alice, bob, 1));
        TestPeer.next(bob.messages);

        alice.transport.setPeers(Map.of());
        alice.transport.send(heartbeat(alice, bob, 2));

        assertThat(alice.transport.peerStats()).isEmpty();
        assertThat(bob.messages.poll(50, TimeUnit.MILLISECONDS)).isNull();
        assertThat(alice.unreachable).isEmpty();
    }

    @Test
    void several_threads_may_read_the_statistics_at_once() {
        alice.setPeers(bob);
        Supplier<Boolean> reader = () -> IntStream.range(0, 300_000)
                .allMatch(turn -> alice.transport.peerStats().containsKey(bob.id));

        CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(reader, task -> new Thread(task).start());

        assertThat(reader.get()).isTrue();
        assertThat(other.join()).isTrue();
    }

    @Test
    void bytes_and_round_trips_are_counted() throws Exception {
        alice.setPeers(bob);
        bob.setPeers(alice);
        alice.transport.send(append(alice, bob, 1000));
        TestPeer.next(bob.messages);
        CompletionStage<byte[]> response = alice.transport.request(bob.id, 1, new byte[0], TestPeer.TIMEOUT);
        TestPeer.next(bob.requests).responder().succeed(new byte[0]);
        response.toCompletableFuture()
                .get(TestPeer.TIMEOUT.toSeconds(), TimeUnit.SECONDS); // arrives after the reply to the first ping

        PeerStats toBob = alice.statsOf(bob);
        PeerStats fromAlice = bob.statsOf(alice);

        assertThat(toBob.sentBytes()).isGreaterThan(1000);
        assertThat(fromAlice.receivedBytes()).isGreaterThan(1000);
        assertThat(toBob.roundTripNs()).isBetween(1L, TimeUnit.SECONDS.toNanos(120)); // the timeout of this test
        assertThat(toBob.connectedForMs()).isNotNegative();
    }

    @Test
    void a_port_in_use_gives_an_error_with_its_url() {
        InetSocketAddress taken = bob.transport.addresses().get(0);
        URI url = URI.create("http://127.0.0.1:" + taken.getPort());

        assertThatThrownBy(() -> TestPeer.start(0xd, config -> TransportConfig.withoutTls(0xd, 1, List.of(url))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen for peers on " + url)
                .hasMessageContaining("Address already in use")
                .hasMessageContaining("choose another listen URL");
    }

    @Test
    void an_invalid_url_is_rejected() {
        assertThatThrownBy(() -> TransportConfig.withoutTls(1, 1, List.of(URI.create("ftp://127.0.0.1:1"))))
                .hasMessage("a peer URL must start with http:// or https://, unlike ftp://127.0.0.1:1");
        assertThatThrownBy(() -> TransportConfig.withoutTls(1, 1, List.of(URI.create("http://127.0.0.1"))))
                .hasMessage("a peer URL must have a host and a port, unlike http://127.0.0.1");
        assertThatThrownBy(() -> TransportConfig.withoutTls(1, 1, List.of(URI.create("https://127.0.0.1:1"))))
                .hasMessageContaining("needs a certificate and a key");
    }

    @Test
    void calls_after_close_fail_without_an_exception() {
        alice.setPeers(bob);
        alice.close();

        alice.transport.send(heartbeat(alice, bob, 1));
        alice.transport.setPeers(Map.of());
        CompletionStage<byte[]> response = alice.transport.requestUrl(bob.url(), 1, new byte[0], TestPeer.TIMEOUT);

        assertThat(alice.transport.peerStats()).isEmpty();
        assertThat(response.toCompletableFuture()).isCompletedExceptionally();
    }

    /** Sends heartbeats with increasing terms until one arrives, and returns its term; -1 if none arrives. */
    private static long sendUntilReceived(TestPeer from, TestPeer to) throws InterruptedException {
        for (long term = 2; term < 2000; term++) {
            from.transport.send(heartbeat(from, to, term));
            Message message = to.messages.poll(10, TimeUnit.MILLISECONDS);
            if (message != null) {
                return message.term();
            }
        }
        return -1;
    }

    private static Message.Header header(TestPeer from, TestPeer to, long term) {
        return new Message.Header(term, from.id, to.id);
    }

    private static Message heartbeat(TestPeer from, TestPeer to, long term) {
        return new Message.AppendRequest(header(from, to, term), 10, 3, List.of(), 9, 4);
    }

    private static Message append(TestPeer from, TestPeer to, int payloadBytes) {
        Entry entry = new Entry(1, 1, EntryKind.COMMAND, new byte[payloadBytes]);
        return new Message.AppendRequest(header(from, to, 1), 0, 0, List.of(entry), 0, 0);
    }

    private static Message chunk(TestPeer from, TestPeer to, long term, int bytes) {
        SnapshotMeta meta = new SnapshotMeta(5, 2, new Membership(List.of(from.id, to.id), List.of()));
        return new Message.SnapshotChunk(header(from, to, term), meta, 0, new byte[bytes], false);
    }
}
