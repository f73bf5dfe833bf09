package dev.binnacle.harness.network;

import dev.binnacle.local.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A proxy in front of a port of a member. Each direction of a connection is a link that can be cut, reset,
 * delayed or slowed down. The data on a cut link is delivered after healing, and a packet that is lost after a timeout,
 * as TCP's retransmissions would do.
 */
public final class TcpProxy implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 5;
    private static final int BACKLOG = 100;

    /** As in Linux, the timeout doubles while the same packet is lost. */
    private static final long RETRANSMISSION_NS_MIN = 200_000_000L;

    private static final long RETRANSMISSION_NS_MAX = 120_000_000_000L;

    /** Tells from which member a connection comes. */
    public interface Callers {
        Optional<String> memberOf(Socket caller) throws IOException;
    }

    /** Until when a link of limited bandwidth is busy with what all its connections have sent. */
    private record Backlog(LinkImpairment limit, long endNs) {}

    private final String member;
    private final Callers callers;
    private final Function<Link, @Nullable LinkImpairment> impairments;
    private final Random random; // for the jitter of delays, and for lost packets and answers
    private final Map<Link, Long> impairedCounts = new ConcurrentHashMap<>();
    private final Map<Link, Backlog> backlogs = new ConcurrentHashMap<>();
    private final LongAdder requestCount = new LongAdder();
    private final Optional<MirroredListener> mirror;
    private final TcpRelay relay;

    /** @param mirrors whether it refuses while the member does, and passes a half-close */
    public TcpProxy(
            String member,
            InetSocketAddress target,
            Callers callers,
            Function<Link, @Nullable LinkImpairment> impairments,
            Random random,
            boolean mirrors)
            throws IOException {
        this.member = member;
        this.callers = callers;
        this.impairments = impairments;
        this.random = random;
        this.mirror = mirrors ? Optional.of(new MirroredListener(target)) : Optional.empty();
        this.relay = new TcpRelay(
                mirror.isPresent() ? mirror.get() : new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress()),
                target.getAddress(),
                target::getPort,
                new Router());
    }

    private final class Router implements TcpRelay.Router {
        @Override
        public TcpRelay.Route route(Socket caller) throws IOException, InterruptedException {
            return TcpProxy.this.route(caller);
        }

        @Override
        public void noteRefusal() {
            mirror.ifPresent(MirroredListener::shut);
        }

        @Override
        public boolean passesEnds() {
            return mirror.isPresent();
        }

        /** Mirrors also carry clients that connect anew for each call. */
        @Override
        public Thread.Builder threads() {
            return mirror.isPresent() ? Thread.ofVirtual() : TcpRelay.Router.super.threads();
        }
    }

    /** Opens or closes its port at once if the member has done so with its own. */
    void follow(Set<Integer> listeningPorts) throws IOException {
        if (mirror.isPresent()) {
            mirror.get().follow(listeningPorts);
        }
    }

    long countRequestsTo(String name) {
        return member.equals(name) ? requestCount.sum() : 0;
    }

    public int port() {
        return relay.port();
    }

    long countImpairedPackets(Link link) {
        return impairedCounts.getOrDefault(link, 0L);
    }

    private void count(Link link) {
        impairedCounts.merge(link, 1L, Long::sum);
    }

    boolean hasCalledFrom(int port) {
        return relay.hasCalledFrom(port)
                || mirror.filter(each -> each.hasProbedFrom(port)).isPresent();
    }

    private TcpRelay.Route route(Socket caller) throws IOException, InterruptedException {
        String from = callers.memberOf(caller).orElse("unknown");
        Link requestLink = new Link(from, member);
        Link responseLink = new Link(member, from);
        awaitUncut(requestLink); // as for a SYN packet and its acknowledgement
        awaitUncut(responseLink);
        LinkImpairment atOpening = impairments.apply(requestLink);
        BooleanSupplier isHanging = () -> hangsSince(atOpening, impairments.apply(requestLink));
        boolean isSpared = random.nextInt(LinkImpairment.LoseAnswers.YOUNG_CONNECTIONS_PER_LOSS) != 0;
        long losesFromNs =
                System.nanoTime() + (isSpared ? TimeUnit.MILLISECONDS.toNanos(LinkImpairment.LoseAnswers.YOUTH_MS) : 0);
        return new TcpRelay.Route(
                direction(requestLink, isHanging, losesFromNs), direction(responseLink, isHanging, losesFromNs));
    }

    @SuppressWarnings("ReferenceEquality") // each fault has an impairment of its own
    private static boolean hangsSince(@Nullable LinkImpairment atOpening, @Nullable LinkImpairment now) {
        return now instanceof LinkImpairment.HangConnections && now != atOpening;
    }

    /** What the proxy reads at once counts as a packet. */
    private TcpRelay.Direction direction(Link link, BooleanSupplier isHanging, long losesFromNs) {
        int requestsPerPacket = link.from().equals(ClientNetwork.CLIENTS) ? 1 : 0;
        return new TcpRelay.Direction(bytes -> requestCount.add(requestsPerPacket), (sizeBytes, readNs) -> {
            LinkImpairment impairment = impairments.apply(link);
            if (impairment instanceof LinkImpairment.LoseAnswers) {
                boolean isLost = readNs - losesFromNs >= 0;
                if (isLost) {
                    count(link);
                }
                return !isLost;
            }
            if (impairment != null
                    && !(impairment instanceof LinkImpairment.Cut || impairment instanceof LinkImpairment.Loss)) {
                count(link);
            }
            while (isHanging.getAsBoolean()
                    || (impairments.apply(link) instanceof LinkImpairment.DropLarge limit
                            && sizeBytes > limit.sizeBytesMax())) {
                Thread.sleep(POLL_INTERVAL_MS);
            }
            return applyImpairment(link, sizeBytes, readNs);
        });
    }

    private void awaitUncut(Link link) throws InterruptedException {
        if (impairments.apply(link) instanceof LinkImpairment.Cut) {
            count(link);
        }
        while (impairments.apply(link) instanceof LinkImpairment.Cut) {
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    /** Waits as the impairment of the link requires. Returns false if the connection is to be reset. */
    private boolean applyImpairment(Link link, int sizeBytes, long readNs) throws InterruptedException {
        awaitUncut(link);
        switch (impairments.apply(link)) {
            case LinkImpairment.Delay delay -> {
                long dueNs = readNs + TimeUnit.MILLISECONDS.toNanos(delay.delayMs());
                waitUntil(dueNs
                        + (long) ((random.nextDouble() * 2 - 1) * TimeUnit.MILLISECONDS.toNanos(delay.jitterMs())));
            }
            case LinkImpairment.Bandwidth limit -> holdUntil(enqueue(link, limit, sizeBytes), link, limit);
            case LinkImpairment.Loss loss -> retransmit(link, loss);
            case null -> {}
            case LinkImpairment.Reset _ -> {
                return false;
            }
            case LinkImpairment.Cut _,
                    LinkImpairment.DropLarge _,
                    LinkImpairment.HangConnections _,
                    LinkImpairment.LoseAnswers _,
                    LinkImpairment.PacketErrors _ -> {}
        }
        return true;
    }

    /** Returns when the data will have passed. */
    @SuppressWarnings("ReferenceEquality") // each fault has an impairment of its own
    private long enqueue(Link link, LinkImpairment.Bandwidth limit, int sizeBytes) {
        long nowNs = System.nanoTime();
        long lengthNs = TimeUnit.SECONDS.toNanos(sizeBytes) / limit.bytesPerSecond();
        return backlogs.merge(
                        link,
                        new Backlog(limit, nowNs + lengthNs),
                        (before, alone) -> before.limit() == limit && before.endNs() - nowNs > 0
                                ? new Backlog(limit, before.endNs() + lengthNs)
                                : alone)
                .endNs();
    }

    private void retransmit(Link link, LinkImpairment.Loss loss) throws InterruptedException {
        long timeoutNs = RETRANSMISSION_NS_MIN;
        while (loss.equals(impairments.apply(link)) && random.nextDouble() < loss.probability()) {
            count(link);
            holdUntil(System.nanoTime() + timeoutNs, link, loss);
            timeoutNs = Math.min(2 * timeoutNs, RETRANSMISSION_NS_MAX);
        }
    }

    /** The end of the impairment ends the wait. */
    private void holdUntil(long dueNs, Link link, LinkImpairment impairment) throws InterruptedException {
        while (dueNs - System.nanoTime() > 0 && impairment.equals(impairments.apply(link))) {
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(dueNs - System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL_MS)));
        }
    }

    /** Unlike a sleep, this does not round up to milliseconds. */
    private static void waitUntil(long dueNs) {
        while (dueNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(dueNs - System.nanoTime());
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
