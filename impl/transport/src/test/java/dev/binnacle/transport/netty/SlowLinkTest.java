package dev.binnacle.transport.netty;

import static dev.binnacle.transport.netty.TestPeer.next;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.SnapshotMeta;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A relay stands for a slow link: it holds back each connection after its first bytes, until the test releases it. */
class SlowLinkTest {
    private static final int PASSED_BYTES = 100_000;
    private static final int ATTEMPT_COUNT = 1_000;
    private static final Message.Header HEADER = new Message.Header(7, 1, 2);
    private static final Message LARGE = new Message.AppendRequest(
            HEADER, 4, 7, List.of(new Entry(5, 7, EntryKind.COMMAND, new byte[2 * PASSED_BYTES])), 4, 3);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final ServerSocket relay = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final TestPeer sender = TestPeer.start(1);
    private final TestPeer receiver = TestPeer.start(2);

    SlowLinkTest() throws IOException {
        var _ = threads.submit(this::accept);
        sender.transport.setPeers(Map.of(2L, List.of(URI.create("http://127.0.0.1:" + relay.getLocalPort()))));
    }

    private boolean accept() throws IOException {
        while (!relay.isClosed()) {
            Socket from = relay.accept();
            Socket to =
                    new Socket(InetAddress.getLoopbackAddress(), receiver.url().getPort());
            var _ = threads.submit(() -> forward(from, to));
            var _ = threads.submit(() -> forward(to, from));
        }
        return true;
    }

    private long forward(Socket from, Socket to) throws IOException {
        try (to) {
            byte[] bytes = new byte[4096];
            long total = 0;
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                total += count;
                if (total > PASSED_BYTES) {
                    released.join();
                }
                to.getOutputStream().write(bytes, 0, count);
            }
            return total;
        }
    }

    @AfterEach
    void stop() throws IOException {
        released.complete(true);
        sender.close();
        receiver.close();
        relay.close();
        threads.shutdown();
    }

    /** Repeats {@code message} behind a large entry, as Raft does, and returns the first message that arrives. */
    private Message firstArrival(Message message) throws InterruptedException {
        sender.transport.send(LARGE);
        for (int attempt = 0; attempt < ATTEMPT_COUNT; attempt++) {
            sender.transport.send(message);
            Message arrived = receiver.messages.poll(10, TimeUnit.MILLISECONDS);
            if (arrived != null) {
                return arrived;
            }
        }
        throw new AssertionError("nothing overtakes the entry");
    }

    @Test
    void a_heartbeat_overtakes_an_entry_in_a_form_that_no_follower_rejects() throws InterruptedException {
        Message heartbeat = new Message.AppendRequest(HEADER, 5, 7, List.of(), 4, 3);

        assertThat(firstArrival(heartbeat)).isEqualTo(new Message.AppendRequest(HEADER, 0, 0, List.of(), 4, 3));

        released.complete(true);
        Message arrived = next(receiver.messages);
        while (arrived.payloadBytes() == 0) {
            assertThat(arrived).as("the heartbeat itself keeps its place").isNotEqualTo(heartbeat);
            arrived = next(receiver.messages);
        }
    }

    @Test
    void a_request_overtakes_an_entry_that_counts_as_under_way() throws Exception {
        firstArrival(new Message.ReadIndexRequest(HEADER, 9));

        var response = sender.transport.request(2, 1, new byte[0], Duration.ofMinutes(1));
        next(receiver.requests).responder().succeed(new byte[] {7});

        assertThat(response.toCompletableFuture().get()).containsExactly(7);
        assertThat(sender.transport.isDelivering(2)).isTrue();
    }

    @Test
    void the_reply_to_a_chunk_overtakes_an_entry_and_arrives_once() throws InterruptedException {
        firstArrival(new Message.ReadIndexRequest(HEADER, 9));
        Message reply = new Message.SnapshotReply(HEADER, 5, 100, false);
        Message last = new Message.TimeoutNow(HEADER);

        sender.transport.send(reply);
        sender.transport.send(last);

        assertThat(arrivalsBefore(reply)).doesNotContain(last);
        released.complete(true);
        assertThat(arrivalsBefore(last)).doesNotContain(reply);
    }

    private List<Message> arrivalsBefore(Message end) throws InterruptedException {
        List<Message> arrivals = new ArrayList<>();
        for (Message each = next(receiver.messages); !each.equals(end); each = next(receiver.messages)) {
            arrivals.add(each);
        }
        return arrivals;
    }

    @Test
    void a_chunk_counts_as_under_way_until_it_has_arrived() throws InterruptedException {
        var meta = new SnapshotMeta(5, 7, Membership.EMPTY);
        sender.transport.send(new Message.SnapshotChunk(HEADER, meta, 0, new byte[2 * PASSED_BYTES], true));

        awaitDelivering(true);
        released.complete(true);
        next(receiver.messages);
        awaitDelivering(false);
    }

    private void awaitDelivering(boolean expected) throws InterruptedException {
        for (int attempt = 0; sender.transport.isDelivering(2) != expected; attempt++) {
            assertThat(attempt).isLessThan(ATTEMPT_COUNT);
            assertThat(receiver.messages.poll(10, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    static List<Message> votesAndAcknowledgements() {
        return List.of(
                new Message.VoteRequest(HEADER, 5, 7, false, false),
                new Message.VoteReply(HEADER, true, false, 4, 7),
                new Message.AppendReply(HEADER, true, 4, 0, 0, 3),
                new Message.ReadIndexRequest(HEADER, 9),
                new Message.ReadIndexReply(HEADER, 9, 4));
    }

    @ParameterizedTest
    @MethodSource("votesAndAcknowledgements")
    void votes_acknowledgements_and_read_indexes_overtake_an_entry(Message message) throws InterruptedException {
        assertThat(firstArrival(message)).isEqualTo(message);
    }
}
