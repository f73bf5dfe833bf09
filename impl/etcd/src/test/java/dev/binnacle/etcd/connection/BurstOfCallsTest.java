package dev.binnacle.etcd.connection;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One connection sends many reads at once, and each of them takes the event loop as long as a whole turn. */
class BurstOfCallsTest {
    private static final int BURST_COUNT = 100;

    /** At least as many as there are event loops, so that one shares the loop of the burst. */
    private static final int NEIGHBOUR_COUNT = 4;

    private static final byte[] SERIALIZABLE_READ = {0, 0, 0, 0, 5, 0x0a, 1, 'k', 0x38, 1};

    private final TestServer server = new TestServer();
    private final List<RawHttp2Client> clients = new ArrayList<>();
    private final CompletableFuture<Thread> loopOfBurst = new CompletableFuture<>();
    private final AtomicInteger callCount = new AtomicInteger();
    private final CountDownLatch neighboursHaveAsked = new CountDownLatch(1);
    private final CountDownLatch neighboursAreAnswered = new CountDownLatch(1);

    @AfterEach
    void close() throws IOException {
        neighboursHaveAsked.countDown();
        neighboursAreAnswered.countDown();
        for (RawHttp2Client client : clients) {
            client.close();
        }
        server.close();
    }

    @Test
    void the_other_connections_are_answered_before_the_end_of_the_burst() throws Exception {
        RawHttp2Client burst = connect();
        List<RawHttp2Client> neighbours = new ArrayList<>();
        while (neighbours.size() < NEIGHBOUR_COUNT) {
            neighbours.add(connect());
        }
        server.member.beforeEachRange = this::occupyLoopOfBurst;

        read(burst, 3, BURST_COUNT);
        loopOfBurst.get(1, TimeUnit.MINUTES);
        for (RawHttp2Client neighbour : neighbours) {
            read(neighbour, 3, 1);
        }
        neighboursHaveAsked.countDown();

        for (RawHttp2Client neighbour : neighbours) {
            assertThat(neighbour.next(DATA).streamId()).isEqualTo(3);
        }
        neighboursAreAnswered.countDown();
        Set<Integer> answered = new HashSet<>();
        while (answered.size() < BURST_COUNT) {
            assertThat(answered.add(burst.next(DATA).streamId())).isTrue();
        }
    }

    /** The burst begins only when the neighbours have asked, and ends only when they have their responses. */
    private void occupyLoopOfBurst() {
        loopOfBurst.complete(Thread.currentThread());
        if (loopOfBurst.join().equals(Thread.currentThread())) {
            Uninterruptibles.awaitUninterruptibly(
                    callCount.incrementAndGet() < BURST_COUNT ? neighboursHaveAsked : neighboursAreAnswered);
            Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(EventLoopTurns.TURN_NS));
        }
    }

    private RawHttp2Client connect() throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        socket.setTcpNoDelay(true);
        RawHttp2Client client = new RawHttp2Client(socket);
        clients.add(client);
        read(client, 1, 1);
        client.next(DATA);
        return client;
    }

    /** One write, so that all requests are in the socket afterwards. */
    private static void read(RawHttp2Client client, int firstStreamId, int count) throws IOException {
        String path = "/etcdserverpb.KV/Range";
        byte[] headers = RawHttp2Client.headers(
                ":method", "POST", ":scheme", "http", ":path", path, "content-type", "application/grpc");
        client.beginBatch();
        for (int streamId = firstStreamId; streamId < firstStreamId + 2 * count; streamId += 2) {
            client.send(HEADERS, END_HEADERS, streamId, headers);
            client.send(DATA, END_STREAM, streamId, SERIALIZABLE_READ);
        }
        client.sendBatch();
    }
}
