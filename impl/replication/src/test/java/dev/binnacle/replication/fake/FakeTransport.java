package dev.binnacle.replication.fake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Transport;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.LongStream;

/** Keeps what a member sends, so that a test can answer for the other members. */
public final class FakeTransport implements Transport {
    public final List<Message> messages = new ArrayList<>();
    public final Map<Long, List<URI>> addresses = new TreeMap<>();
    public boolean isClosed;

    private final List<SentRequest> requests = new ArrayList<>();
    private final Map<Long, PeerStats> stats = new TreeMap<>();
    private final ScheduledExecutorService eventLoop;

    /** @param receiver the id of a member, or a URL */
    public record SentRequest(
            Object receiver, int method, byte[] body, Duration timeout, CompletableFuture<byte[]> response) {
        public <Q> Q as(PeerRequest<Q, ?> type) {
            assertThat(method).as("method").isEqualTo(type.method());
            return type.request().decoder().apply(body);
        }

        public <R> void answer(PeerRequest<?, R> type, R reply) {
            assertThat(method).as("method").isEqualTo(type.method());
            response.complete(type.reply().encoder().apply(reply));
        }

        public void refuse(RequestFailure failure) {
            response.completeExceptionally(new PeerException(PeerException.Kind.REFUSED, failure.name()));
        }

        public void lose() {
            response.completeExceptionally(new PeerException(PeerException.Kind.UNREACHABLE, "connection refused"));
        }
    }

    public FakeTransport(ManualClock clock) {
        this.eventLoop = new ManualExecutor(clock);
    }

    /** They have been connected for a minute. */
    public void connect(long... memberIds) {
        LongStream.of(memberIds).forEach(id -> setConnectedForMs(id, 60_000));
    }

    public void disconnect(long memberId) {
        setConnectedForMs(memberId, PeerStats.NOT_CONNECTED);
    }

    public void setConnectedForMs(long memberId, long durationMs) {
        setStats(memberId, new PeerStats(durationMs, 0, 0, 0, 0, 0));
    }

    public void setStats(long memberId, PeerStats newStats) {
        stats.put(memberId, newStats);
    }

    /** The requests since the last call. */
    public List<SentRequest> takeRequests() {
        List<SentRequest> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /** The only request since the last call. */
    public SentRequest takeRequest() {
        assertThat(requests).hasSize(1);
        return requests.remove(0);
    }

    @Override
    public void send(Message message) {
        messages.add(message);
    }

    @Override
    public void setPeers(Map<Long, List<URI>> newAddresses) {
        addresses.clear();
        addresses.putAll(newAddresses);
    }

    @Override
    public CompletionStage<byte[]> request(long memberId, int method, byte[] body, Duration timeout) {
        return keep(new SentRequest(memberId, method, body, timeout, new CompletableFuture<>()));
    }

    @Override
    public CompletionStage<byte[]> requestUrl(URI url, int method, byte[] body, Duration timeout) {
        return keep(new SentRequest(url, method, body, timeout, new CompletableFuture<>()));
    }

    private CompletionStage<byte[]> keep(SentRequest request) {
        requests.add(request);
        return request.response();
    }

    @Override
    public boolean isDelivering(long memberId) {
        return false;
    }

    @Override
    public Map<Long, PeerStats> peerStats() {
        return new TreeMap<>(stats);
    }

    @Override
    public ScheduledExecutorService eventLoop() {
        return eventLoop;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
