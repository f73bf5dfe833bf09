package dev.binnacle.replication.peer;

import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Responder;
import dev.binnacle.transport.Transport;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of this member to the others, and the requests on them. Features register their requests before
 * {@link #start}. Until then messages are lost and requests fail, as if no peer was reachable.
 */
public final class PeerNetwork implements AutoCloseable {
    private static final int PEER_COUNT_MAX = 64;

    private final long memberId;
    private final Duration requestTimeout;
    private final LongPredicate isDisputed;
    private final Map<Integer, BiConsumer<byte[], Responder>> handlers = new ConcurrentHashMap<>();
    private volatile @Nullable Transport transport;
    private volatile List<Long> memberIds;
    private final Map<Long, List<URI>> laterMembers = new HashMap<>(); // guarded by this
    private Map<Long, List<URI>> addresses = Map.of(); // guarded by this
    private LongPredicate wasRemoved = id -> false; // guarded by this

    public PeerNetwork(long memberId, Duration requestTimeout) {
        this(memberId, requestTimeout, peerId -> false);
    }

    /** @param isDisputed whether a member has a diverged log. It gets no request, as its answer would mislead */
    public PeerNetwork(long memberId, Duration requestTimeout, LongPredicate isDisputed) {
        this.isDisputed = isDisputed;
        this.memberId = memberId;
        this.memberIds = List.of(memberId);
        this.requestTimeout = requestTimeout;
    }

    long ownId() {
        return memberId;
    }

    /** Uses {@code opened} from now on, and closes it in the end. */
    public void start(Transport opened) {
        transport = opened;
    }

    /** The thread that sends and receives messages. */
    public ScheduledExecutorService eventLoop() {
        return Objects.requireNonNull(transport, "the network is started").eventLoop();
    }

    /** Sends a message of the core; it may get lost. */
    public void send(Message message, byte[] stamp) {
        Transport current = transport;
        if (current != null) {
            current.send(message, stamp);
        }
    }

    /** Sends a request to another member. */
    public <Q, R> void request(long peerId, PeerRequest<Q, R> type, Q request, ResponseCallback<R> callback) {
        Transport current = transport;
        if (current == null || isDisputed.test(peerId)) {
            callback.fail(RequestFailure.TIMEOUT_CONNECTION_LOST);
            return;
        }
        type.complete(
                current.request(peerId, type.method(), type.request().encoder().apply(request), requestTimeout),
                callback);
    }

    /** Sends a request on a connection of its own, which needs no admission. Only after {@link #start}. */
    public <Q, R> void requestUrl(URI url, PeerRequest<Q, R> type, Q request, ResponseCallback<R> callback) {
        byte[] body = type.request().encoder().apply(request);
        type.complete(Objects.requireNonNull(transport).requestUrl(url, type.method(), body, requestTimeout), callback);
    }

    /** Takes the id of a member, or that of its server. */
    public synchronized List<URI> urlsOf(long peerId) {
        return addresses.getOrDefault(ServerIds.find(peerId, addresses.keySet()), List.of());
    }

    /** Answers the requests of one kind from other members. Only before {@link #start}. */
    public <Q, R> void serve(PeerRequest<Q, R> type, PeerRequest.Handler<Q, R> handler) {
        Invariant.check(transport == null, "peer requests are registered before the port opens");
        Invariant.check(!handlers.containsKey(type.method()), "only one peer request has the number %d", type.method());
        handlers.put(type.method(), (body, responder) -> type.serve(body, handler, responder));
    }

    public void onRequest(int method, byte[] body, Responder responder) {
        BiConsumer<byte[], Responder> handler = handlers.get(method);
        if (handler == null) {
            responder.refuse("unknown request " + method);
            return;
        }
        try {
            handler.accept(body, responder);
        } catch (RuntimeException e) {
            responder.refuse("malformed request " + method + ": " + e.getMessage());
        }
    }

    /** Connects to all of {@code members} but this one, and disconnects from former members. */
    public synchronized void setMembers(List<ClusterMember> members, LongPredicate isRemoved) {
        wasRemoved = isRemoved;
        memberIds = Stream.concat(Stream.of(memberId), members.stream().map(ClusterMember::memberId))
                .toList();
        Map<Long, List<URI>> peerUrls = new HashMap<>();
        for (ClusterMember member : members) {
            if (member.memberId() != memberId) {
                peerUrls.put(
                        member.memberId(),
                        member.peerUrls().stream().map(URI::create).toList());
            }
        }
        laterMembers.keySet().removeIf(id -> peerUrls.containsKey(id) || isRemoved.test(id));
        peerUrls.putAll(laterMembers);
        connectTo(peerUrls);
    }

    /** Connects to a member whose addition this one has not applied yet. */
    public synchronized void addMember(long peerId, List<URI> urls) {
        if (!urls.isEmpty()
                && !wasRemoved.test(peerId)
                && !addresses.containsKey(peerId)
                && addresses.size() < PEER_COUNT_MAX) {
            Map<Long, List<URI>> more = new HashMap<>(addresses);
            more.put(peerId, urls);
            laterMembers.put(peerId, urls);
            connectTo(more);
        }
    }

    /** A snapshot can bring both the addition and the removal of a member, so that the members do not change. */
    public synchronized void forgetRemovedMembers() {
        if (!laterMembers.isEmpty() && laterMembers.keySet().removeIf(wasRemoved::test)) {
            Map<Long, List<URI>> remaining = new HashMap<>(addresses);
            remaining.keySet().removeIf(wasRemoved::test);
            connectTo(remaining);
        }
    }

    private void connectTo(Map<Long, List<URI>> peerUrls) {
        addresses = peerUrls;
        Transport current = transport;
        if (current != null) {
            current.setPeers(peerUrls);
        }
    }

    /** The member of a Raft server. */
    public long memberIdOf(long serverId) {
        return ServerIds.find(serverId, memberIds);
    }

    /** Takes the id of a member, or that of its server. */
    public boolean isConnected(long peerId) {
        Map<Long, PeerStats> stats = stats();
        PeerStats peer = stats.get(ServerIds.find(peerId, stats.keySet()));
        return peer != null && peer.isConnected();
    }

    /** Calls {@code action} with each member for which {@linkplain Transport#isDelivering messages are under way}. */
    public void forEachReceiving(LongConsumer action) {
        Transport current = transport;
        for (long peerId : memberIds) {
            if (current != null && current.isDelivering(peerId)) {
                action.accept(peerId);
            }
        }
    }

    /** The state of the connection to each other member, by its id. */
    public Map<Long, PeerStats> stats() {
        Transport current = transport;
        return current == null ? Map.of() : current.peerStats();
    }

    /** Whether there are other members and none of them is connected. */
    public boolean isIsolated() {
        Map<Long, PeerStats> stats = stats();
        return !stats.isEmpty() && stats.values().stream().noneMatch(PeerStats::isConnected);
    }

    @Override
    public void close() {
        Transport current = transport;
        if (current != null) {
            current.close();
        }
    }
}
