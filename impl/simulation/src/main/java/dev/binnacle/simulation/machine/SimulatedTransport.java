package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.raft.UrgentMessages;
import dev.binnacle.transport.Backlog;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Responder;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.codec.Hello;
import dev.binnacle.transport.codec.HelloReply;
import dev.binnacle.transport.netty.HandshakeCheck;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for sockets between members. As there, a member sends only on connections that it has opened, a connection
 * begins with a handshake, belongs to two processes, and ends after a time of silence.
 */
final class SimulatedTransport implements Transport {
    private static final int RETRY_MS = TransportConfig.Timing.DEFAULT.backoffMaxMs();
    private static final int HANDSHAKE_TIMEOUT_MS = 1_000; // TCP repeats its first packet after this time
    private static final int IDLE_TIMEOUT_MS = TransportConfig.Timing.DEFAULT.idleTimeoutMs();
    private static final int PING_INTERVAL_MS = 1_000;

    private final SimulatedProcess process;
    private final WalIdentity identity;
    private final PeerHandler handler;
    private final SimulatedExecutor loop;
    private final SimulatedNetwork network;
    private final EventQueue events;
    private final int number;
    private final Map<Long, Peer> peers = new TreeMap<>();
    private final List<Peer> callers = new ArrayList<>();
    private boolean isOpen = true;

    SimulatedTransport(SimulatedProcess process, WalIdentity identity, PeerHandler handler) {
        this.process = process;
        this.identity = identity;
        this.handler = handler;
        this.loop = process.newExecutor("peers");
        this.network = process.machine().context().network();
        this.events = process.events();
        this.number = process.machine().number();
    }

    boolean isOpen() {
        return isOpen;
    }

    private void onLoop(Runnable task) {
        if (isOpen) {
            loop.execute(() -> {
                if (isOpen) {
                    task.run();
                }
            });
        }
    }

    /** The connection from this member to another one. */
    private final class Peer {
        private final long memberId;
        private final List<CompletableFuture<byte[]>> requests = new ArrayList<>();
        private final Backlog backlog = new Backlog(events::nowNs, IDLE_TIMEOUT_MS);
        private boolean isHanging;
        private URI url;
        private @Nullable SimulatedTransport remote;
        private int attemptCount;
        private long connectedMs;
        private long heardMs;

        Peer(long memberId, URI url) {
            this.memberId = memberId;
            this.url = url;
        }

        private boolean isWanted() {
            return isOpen && peers.get(memberId) == this;
        }

        void connect() {
            int attempt = ++attemptCount;
            SimulatedTransport target = network.listenerAt(url);
            retryAfter(target == null ? RETRY_MS : HANDSHAKE_TIMEOUT_MS, attempt);
            if (target != null) {
                Hello hello = new Hello(
                        Hello.VERSION,
                        identity.clusterId(),
                        identity.memberId(),
                        memberId,
                        handler.introductionFor(memberId));
                network.sendReliably(
                        number,
                        target.number,
                        () -> target.onLoop(() -> {
                            HelloReply reply = HandshakeCheck.replyTo(
                                    hello, target.identity.clusterId(), target.identity.memberId(), target.handler);
                            network.sendReliably(
                                    target.number, number, () -> onLoop(() -> onReply(attempt, target, hello, reply)));
                        }));
            }
        }

        private void retryAfter(int delayMs, int attempt) {
            events.schedule(
                    delayMs,
                    () -> onLoop(() -> {
                        if (isWanted() && remote == null && attempt == attemptCount) {
                            connect();
                        }
                    }));
        }

        private void onReply(int attempt, SimulatedTransport target, Hello hello, HelloReply reply) {
            if (!isWanted() || remote != null) {
                return;
            }
            HandshakeRefusal refusal = HandshakeCheck.refusalAfter(hello, reply, handler);
            if (refusal != null) {
                handler.onRefused(memberId, refusal);
            }
            if (refusal == null && target.isOpen) {
                remote = target;
                target.callers.add(this);
                connectedMs = events.nowMs();
                heardMs = connectedMs;
                ping(++attemptCount);
            } else {
                retryAfter(RETRY_MS, attempt);
            }
        }

        private void ping(int connection) {
            events.schedule(PING_INTERVAL_MS, () -> {
                SimulatedTransport target = remote;
                if (target != null && isWanted() && connection == attemptCount) {
                    boolean isAnswered = target.isOpen
                            && !isHanging
                            && !target.process.machine().isPaused()
                            && !network.isCut(number, target.number)
                            && !network.isCut(target.number, number);
                    heardMs = isAnswered ? events.nowMs() : heardMs;
                    if (events.nowMs() - heardMs >= IDLE_TIMEOUT_MS) {
                        onClosedBy(target);
                    }
                    ping(connection);
                }
            });
        }

        /** The other side, or the timeout, has closed the connection. */
        void onClosedBy(SimulatedTransport target) {
            onLoop(() -> {
                if (remote == target && isWanted()) {
                    remote = null;
                    isHanging = false;
                    backlog.onClosed();
                    failRequests();
                    handler.onUnreachable(memberId);
                    retryAfter(RETRY_MS / 2, ++attemptCount);
                }
            });
        }

        /**
         * Returns what gets through in place of the message, if anything. The values of a run are small, so every
         * payload counts as a backlog. Snapshots have a connection of their own.
         */
        @Nullable
        Message passing(Message message, int to) {
            boolean isLost = network.isTooLarge(number, to, message.payloadBytes());
            if (message instanceof Message.SnapshotChunk) {
                return isLost ? null : message;
            }
            isHanging |= isLost && network.hangsOnLarge(number, to);
            if (message.payloadBytes() > 0 && !backlog.isLate()) {
                backlog.onPing(events.nowNs());
                if (!isHanging) {
                    backlog.onPong(events.nowNs());
                }
            }
            if (isHanging) {
                return backlog.isLate() ? UrgentMessages.aheadOf(message) : null;
            }
            return isLost ? null : message;
        }

        void closeFrom(SimulatedTransport target) {
            network.sendReliably(target.number, number, () -> onClosedBy(target));
        }

        long callerId() {
            return identity.memberId();
        }

        void failRequests() {
            List<CompletableFuture<byte[]>> failed = List.copyOf(requests);
            requests.clear();
            failed.forEach(request -> request.completeExceptionally(unreachable()));
        }
    }

    private static PeerException unreachable() {
        return new PeerException(PeerException.Kind.UNREACHABLE, "there is no connection");
    }

    @Override
    public void setPeers(Map<Long, List<URI>> addresses) {
        peers.values().removeIf(peer -> !addresses.containsKey(peer.memberId));
        new TreeMap<>(addresses).forEach((memberId, urls) -> {
            Peer known = peers.get(memberId);
            if (known == null) {
                Peer peer = new Peer(memberId, urls.get(0));
                peers.put(memberId, peer);
                onLoop(peer::connect);
            } else {
                known.url = urls.get(0);
            }
        });
        callers.stream()
                .filter(caller -> !handler.acceptsMember(caller.callerId()))
                .forEach(caller -> caller.closeFrom(this));
    }

    @Override
    public void send(Message message) {
        send(message, new byte[0]);
    }

    @Override
    public void send(Message original, byte[] stamp) {
        Peer peer = peers.get(ServerIds.find(original.to(), peers.keySet()));
        SimulatedTransport target = peer == null || !isOpen ? null : peer.remote;
        Message message = peer == null || target == null ? null : peer.passing(original, target.number);
        if (target != null && message != null) {

            process.machine().requireNoForgottenServer(target.process.machine(), message);
            // The core would append a duplicated proposal twice. Real connections never duplicate anything.
            boolean isProposal =
                    message instanceof Message.ForwardedProposals || message instanceof Message.ForwardedChange;
            Runnable arrival = () -> target.onLoop(() -> target.handler.onMessage(message, stamp));
            // Half of the duplicates are what the real transport sends ahead on a slow link.
            Message ahead = events.nowMs() % 2 == 0 ? UrgentMessages.aheadOf(message) : null;
            Runnable duplicate =
                    ahead == null ? arrival : () -> target.onLoop(() -> target.handler.onMessage(ahead, stamp));
            network.send(number, target.number, arrival, isProposal ? null : duplicate);
        }
    }

    @Override
    public CompletionStage<byte[]> request(long memberId, int method, byte[] body, Duration timeout) {
        Peer peer = peers.get(memberId);
        CompletableFuture<byte[]> response =
                exchange(peer == null || peer.isHanging ? null : peer.remote, method, body, timeout);
        if (peer != null) {
            peer.requests.removeIf(CompletableFuture::isDone);
            peer.requests.add(response);
        }
        return response;
    }

    @Override
    public CompletionStage<byte[]> requestUrl(URI url, int method, byte[] body, Duration timeout) {
        return exchange(network.listenerAt(url), method, body, timeout);
    }

    private CompletableFuture<byte[]> exchange(
            @Nullable SimulatedTransport target, int method, byte[] body, Duration timeout) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        if (target == null || !isOpen) {
            loop.execute(() -> response.completeExceptionally(unreachable()));
            return response;
        }
        events.schedule(
                timeout.toMillis(),
                () -> onLoop(() -> {
                    if (!response.isDone()) {
                        response.completeExceptionally(
                                new PeerException(PeerException.Kind.TIMEOUT, "no response in time"));
                    }
                }));
        Responder responder = new Responder() {
            @Override
            public void succeed(byte[] reply) {
                respond(() -> response.complete(reply));
            }

            @Override
            public void refuse(String text) {
                respond(() -> response.completeExceptionally(new PeerException(PeerException.Kind.REFUSED, text)));
            }

            private void respond(Runnable completion) {
                if (target.isOpen) {
                    network.sendReliably(target.number, number, () -> onLoop(completion));
                }
            }
        };
        network.sendReliably(
                number,
                target.number,
                () -> target.onLoop(() -> target.handler.onRequest(identity.memberId(), method, body, responder)));
        return response;
    }

    @Override
    public boolean isDelivering(long memberId) {
        Peer peer = peers.get(memberId);
        return peer != null && peer.backlog.isLate();
    }

    @Override
    public Map<Long, PeerStats> peerStats() {
        Map<Long, PeerStats> stats = new TreeMap<>(Long::compareUnsigned);
        peers.forEach((memberId, peer) -> stats.put(
                memberId,
                new PeerStats(
                        peer.remote == null ? PeerStats.NOT_CONNECTED : events.nowMs() - peer.connectedMs,
                        0,
                        0,
                        0,
                        0,
                        0)));
        return stats;
    }

    @Override
    public ScheduledExecutorService eventLoop() {
        return loop;
    }

    /** Breaks the connection to the member on that machine, although both could go on. */
    void hangUp(int machineNumber) {
        for (Peer peer : peers.values()) {
            if (peer.remote != null && peer.remote.number == machineNumber) {
                peer.onClosedBy(peer.remote);
            }
        }
    }

    void hangConnection(int machineNumber) {
        connectionsTo(machineNumber).forEach(peer -> peer.isHanging = true);
    }

    boolean isHanging(int machineNumber) {
        return connectionsTo(machineNumber).anyMatch(peer -> peer.isHanging);
    }

    private Stream<Peer> connectionsTo(int machineNumber) {
        return peers.values().stream().filter(peer -> peer.remote != null && peer.remote.number == machineNumber);
    }

    /** What an HTTP client gets on the peer port. */
    PeerHttpResponse get(String path) {
        return handler.onHttpRequest("GET", path, new byte[0]);
    }

    void end(boolean closesConnections) {
        if (isOpen) {
            isOpen = false;
            if (closesConnections) {
                callers.forEach(caller -> caller.closeFrom(this));
            } else {
                process.machine().onNextStart(() -> callers.forEach(caller -> caller.closeFrom(this)));
            }
        }
    }

    @Override
    public void close() {
        process.machine().onMemberStop();
        end(true);
        peers.values().forEach(Peer::failRequests);
    }
}
