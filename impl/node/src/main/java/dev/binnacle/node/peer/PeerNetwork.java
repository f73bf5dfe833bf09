package dev.binnacle.node.peer;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Transport;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of this member to the others. It can be used before {@link #start}, because the handler of incoming
 * requests needs the whole member and the member needs the network: until then messages are lost and requests fail, as
 * if no peer was reachable.
 */
public final class PeerNetwork implements AutoCloseable {
    private static final int PEER_COUNT_MAX = 64;

    private final long memberId;
    private final Duration requestTimeout;
    private volatile @Nullable Transport transport;
    private volatile List<Long> memberIds;
    private final Map<Long, List<URI>> laterMembers = new HashMap<>(); // guarded by this
    private Map<Long, List<URI>> addresses = Map.of(); // guarded by this

    public PeerNetwork(long memberId, Duration requestTimeout) {
        this.memberId = memberId;
        this.memberIds = List.of(memberId);
        this.requestTimeout = requestTimeout;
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
    public void send(Message message) {
        Transport current = transport;
        if (current != null) {
            current.send(message);
        }
    }

    /**
     * Sends a request to another member.
     *
     * @param method one of {@link PeerRpcCodec}
     */
    public <T> void request(
            long peerId, int method, byte[] body, Function<byte[], T> decoder, ResponseCallback<T> callback) {
        Transport current = transport;
        if (current == null) {
            callback.fail(RequestFailure.TIMEOUT_CONNECTION_LOST);
            return;
        }
        current.request(peerId, method, body, requestTimeout).whenComplete((reply, exception) -> {
            if (exception == null) {
                callback.succeed(decoder.apply(reply));
            } else {
                callback.fail(failureOf(exception));
            }
        });
    }

    /** Tells a member that proposals of it will not enter the log. If this gets lost, they time out. */
    public void refuseProposals(long proposerId, List<Long> sequences) {
        ByteBuffer body = ByteBuffer.allocate(Long.BYTES * sequences.size());
        sequences.forEach(body::putLong);
        request(proposerId, PeerRpcCodec.PROPOSALS_REFUSED, body.array(), reply -> reply, (reply, failure) -> {});
    }

    /** Tells a member why its membership change is refused. If this gets lost, the change times out. */
    public void refuseChange(long proposerId, long sequence, RequestFailure reason) {
        byte[] name = reason.name().getBytes(StandardCharsets.US_ASCII);
        byte[] body = ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(sequence)
                .put(name)
                .array();
        request(proposerId, PeerRpcCodec.CHANGE_REFUSED, body, reply -> reply, (reply, failure) -> {});
    }

    static RequestFailure failureOf(Throwable exception) {
        Throwable cause = exception.getCause() == null ? exception : exception.getCause();
        if (cause instanceof PeerException peer) {
            return switch (peer.kind()) {
                case UNREACHABLE -> RequestFailure.TIMEOUT_CONNECTION_LOST;
                case TIMEOUT -> RequestFailure.TIMEOUT;
                case REFUSED -> PeerRequestHandler.parseFailure(String.valueOf(peer.getMessage()));
            };
        }
        return RequestFailure.STOPPED;
    }

    /** Connects to all of {@code members} but this one, and disconnects from former members. */
    public synchronized void setMembers(List<ClusterMember> members, LongPredicate isRemoved) {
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
        if (!urls.isEmpty() && !addresses.containsKey(peerId) && addresses.size() < PEER_COUNT_MAX) {
            Map<Long, List<URI>> more = new HashMap<>(addresses);
            more.put(peerId, urls);
            laterMembers.put(peerId, urls);
            connectTo(more);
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
