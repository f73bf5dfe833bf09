package dev.binnacle.simulation.machine;

import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.tcp.TcpNetwork;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The links between machines, which can be cut in one direction or both. They carry the connections of {@link #tcp} in
 * a physical run. Otherwise they carry single messages, which they delay, lose, duplicate and reorder.
 */
public final class SimulatedNetwork {
    private static final int SLOW_DELAY_MS_MAX = 3_000;

    private static final class Link {
        private final SimulationRandom random;
        private long lastArrivalNs;
        private boolean isCut;
        private long payloadBytesMax = Long.MAX_VALUE;
        private boolean hangsOnLarge;

        Link(SimulationRandom random) {
            this.random = random;
        }
    }

    private final EventQueue events;
    private final long seed;
    private final Map<Integer, Link> links = new TreeMap<>();
    private final Map<URI, SimulatedTransport> listeners = new HashMap<>();
    private final SimulatedNames names = new SimulatedNames();
    private final TcpNetwork tcp;
    private final Traffic traffic = new Traffic();
    private SimulationConfig.NetworkSettings settings;

    public SimulatedNetwork(EventQueue events, long seed, SimulationConfig.NetworkSettings settings) {
        this.events = events;
        this.seed = seed;
        this.settings = settings;
        this.tcp = new TcpNetwork(
                events,
                new SimulationRandom(seed),
                (from, to, bytes) -> isCut(from, to) || isTooLarge(from, to, bytes));
    }

    public TcpNetwork tcp() {
        return tcp;
    }

    public Traffic traffic() {
        return traffic;
    }

    /** Every link has its own random numbers, so that removing an action changes as little as possible elsewhere. */
    private Link link(int from, int to) {
        return links.computeIfAbsent(
                from << 8 | to, key -> new Link(new SimulationRandom(seed + key * 0x9E3779B97F4A7C15L)));
    }

    SimulatedNames names() {
        return names;
    }

    void listen(URI url, SimulatedTransport transport) {
        listeners.put(url, transport);
    }

    /** Null if no process listens there. */
    @Nullable
    SimulatedTransport listenerAt(URI url) {
        SimulatedTransport listener = names.resolve(url).map(listeners::get).orElse(null);
        return listener != null && listener.isOpen() ? listener : null;
    }

    /** Runs {@code arrival} later, or never. Sometimes it also runs {@code duplicate}, unless that is null. */
    void send(int from, int to, Runnable arrival, @Nullable Runnable duplicate) {
        Link link = link(from, to);
        if (settings.loss() == 0 || !link.random.nextBoolean(settings.loss())) {
            deliver(link, arrival);
        }
        if (duplicate != null && settings.doubling() > 0 && link.random.nextBoolean(settings.doubling())) {
            deliver(link, duplicate);
        }
    }

    /** As {@link #send}, for what TCP repeats until it arrives: it is lost only if the link is cut. */
    void sendReliably(int from, int to, Runnable arrival) {
        deliver(link(from, to), arrival);
    }

    private void deliver(Link link, Runnable arrival) {
        boolean isSlow = settings.slowness() > 0 && link.random.nextBoolean(settings.slowness());
        long arrivalNs = events.nowNs()
                + link.random.between(1, isSlow ? SLOW_DELAY_MS_MAX : Math.max(1, settings.delayMsMax()))
                        * EventQueue.NS_PER_MS;
        if (settings.isOrdered()) {
            arrivalNs = Math.max(arrivalNs, link.lastArrivalNs);
            link.lastArrivalNs = arrivalNs;
        }
        events.scheduleNs(arrivalNs - events.nowNs(), () -> {
            if (!link.isCut) {
                arrival.run();
            }
        });
    }

    public void setCut(int from, int to, boolean isCut) {
        link(from, to).isCut = isCut;
    }

    public boolean isCut(int from, int to) {
        return link(from, to).isCut;
    }

    /** @param hangs whether a larger message also makes its connection hang */
    public void loseLarge(int from, int to, long payloadBytesMax, boolean hangs) {
        link(from, to).payloadBytesMax = payloadBytesMax;
        link(from, to).hangsOnLarge = hangs;
    }

    boolean isTooLarge(int from, int to, long payloadBytes) {
        return payloadBytes > link(from, to).payloadBytesMax;
    }

    boolean hangsOnLarge(int from, int to) {
        return link(from, to).hangsOnLarge;
    }

    public void hangConnection(int from, int to) {
        SimulatedTransport sender = listenerAt(MemberFlags.peerUrlOf(from));
        if (sender != null) {
            sender.hangConnection(to);
        }
        tcp.hang(from, to);
    }

    /** The main connection of one member to another breaks. */
    public void hangUp(int from, int to) {
        SimulatedTransport sender = listenerAt(MemberFlags.peerUrlOf(from));
        if (sender != null) {
            sender.hangUp(to);
        }
        tcp.reset(from, to);
    }

    /** Whether the link is cut, loses large messages, or has a hanging connection. */
    public boolean hasFault(int from, int to) {
        return isCut(from, to) || isTooLarge(from, to, Long.MAX_VALUE) || isHanging(from, to);
    }

    public boolean isHanging(int from, int to) {
        SimulatedTransport sender = listenerAt(MemberFlags.peerUrlOf(from));
        return (sender != null && sender.isHanging(to)) || tcp.isHanging(from, to);
    }

    public void reconnectAll() {
        for (Link link : links.values()) {
            link.isCut = false;
            link.payloadBytesMax = Long.MAX_VALUE;
            link.hangsOnLarge = false;
        }
    }

    /** Ends all faults. Messages in flight still arrive at their planned time. */
    public void heal() {
        reconnectAll();
        tcp.makeAllFast();
        settings = SimulationConfig.NetworkSettings.HEALTHY;
    }
}
