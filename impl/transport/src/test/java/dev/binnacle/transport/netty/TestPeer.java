package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Responder;
import dev.binnacle.transport.TransportConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A transport on a free port of the loopback address, with a handler that collects everything it receives. */
final class TestPeer implements PeerHandler, AutoCloseable {
    static final long CLUSTER = 0xcdf818194e3a8c32L;

    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final TransportConfig.Timing SHORT_INTERVALS = new TransportConfig.Timing(1, 20_000, 5, 20, 20, 20_000);

    record ReceivedRequest(long fromMemberId, int method, byte[] body, Responder responder) {}

    final long id;
    private final String scheme;
    final PeerTransport transport;
    final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
    final BlockingQueue<ReceivedRequest> requests = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> unreachable = new LinkedBlockingQueue<>();
    final BlockingQueue<HandshakeRefusal> refusals = new LinkedBlockingQueue<>();
    final BlockingQueue<String> introductions = new LinkedBlockingQueue<>();
    volatile boolean admitsOthers = true;
    final Set<Long> removed = ConcurrentHashMap.newKeySet();

    private TestPeer(TransportConfig config) throws IOException {
        id = config.memberId();
        scheme = config.listenUrls().get(0).getScheme();
        transport = PeerTransport.start(config, this);
    }

    /** The test runs the admissions of this member. */
    volatile long strangerId = -1;

    final BlockingQueue<Runnable> admissions = new LinkedBlockingQueue<>();

    static TestPeer start(long id) throws IOException {
        return start(id, UnaryOperator.identity());
    }

    static TestPeer start(long id, UnaryOperator<TransportConfig> change) throws IOException {
        return new TestPeer(
                change.apply(TransportConfig.withoutTls(id, CLUSTER, List.of(URI.create("http://127.0.0.1:0")))
                        .withTiming(SHORT_INTERVALS)));
    }

    /** Returns the URL of this member with its actual port. */
    URI url() {
        InetSocketAddress address = transport.addresses().get(0);
        return URI.create(scheme + "://127.0.0.1:" + address.getPort());
    }

    void setPeers(TestPeer... others) {
        Map<Long, List<URI>> peers = new HashMap<>();
        for (TestPeer other : others) {
            peers.put(other.id, List.of(other.url()));
        }
        transport.setPeers(peers);
    }

    PeerStats statsOf(TestPeer other) {
        return Objects.requireNonNull(transport.peerStats().get(other.id));
    }

    /** Waits for the next element of {@code queue}. */
    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T item = queue.poll(30, TimeUnit.SECONDS);
        assertThat(item).as("element received within 30 seconds").isNotNull();
        return Objects.requireNonNull(item);
    }

    @Override
    public void onMessage(Message message) {
        messages.add(message);
    }

    @Override
    public Optional<Executor> admissionExecutor(long memberId, byte[] introduction) {
        return memberId == strangerId ? Optional.of(admissions::add) : Optional.empty();
    }

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        requests.add(new ReceivedRequest(fromMemberId, method, body, responder));
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return pathAndQuery.equals("/version")
                ? PeerHttpResponse.json(200, "{\"method\":\"" + method + "\",\"bytes\":" + body.length + "}")
                : PeerHttpResponse.text(404, "404 page not found\n");
    }

    @Override
    public void onUnreachable(long memberId) {
        unreachable.add(memberId);
    }

    @Override
    public boolean acceptsMember(long memberId) {
        return !removed.contains(memberId);
    }

    @Override
    public void onRefused(long byMemberId, HandshakeRefusal reason) {
        refusals.add(reason);
    }

    @Override
    public void close() {
        transport.close();
    }

    @Override
    public byte[] introductionFor(long memberId) {
        return (id + " to " + memberId).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean admits(long memberId, byte[] introduction) {
        boolean isAdmitted = admitsOthers;
        introductions.add(new String(introduction, StandardCharsets.UTF_8));
        return isAdmitted;
    }
}
