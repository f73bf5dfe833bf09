package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.injection.ClockFault;
import dev.binnacle.harness.injection.DiskFaults;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.LinkFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.ProcessFaults;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.harness.network.Link;
import dev.binnacle.harness.network.LinkImpairment;
import dev.binnacle.harness.network.Partitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fault to inject. Unless {@link #at} gives it a time, it comes again and again at times that the seed determines.
 *
 * <p>A target is {@code one}, {@code minority}, {@code majority}, {@code all}, {@code leader}, {@code follower}, a name
 * such as {@code n2}, or a list such as {@code leader,follower}. The words {@code leader} and {@code follower} need
 * {@link FaultTest#leader}. With {@code one} or {@code minority}, the fault comes until it has met a leader and a
 * follower, or each node if no leader is known. For {@code leader} and {@code follower}, it waits until exactly one
 * node leads. A fault of clients chooses among the nodes that get their calls, and one with a time prefers the leader.
 * If a fault leaves only a minority, a reaction to another fault suffices.
 */
public final class Fault {
    private static final int PERCENT = 100;
    private static final int SPEED_MAX = 1_000_000;

    /** What a fault needs from the nodes and the machine. */
    enum Kind {
        STOP,
        PAUSE,
        /** Cuts the targets off, in one direction or in both. */
        PARTITION,
        /** Cuts some links, and no node off. */
        PARTIAL_PARTITION,
        /** Lets all data pass between the nodes, but late. */
        DELAY,
        POWER_CUT,
        /** Kills the targets, and destroys some of their data. */
        DAMAGE,
        /** Lets writes fail or hang. */
        BLOCKED_DISK,
        SLOW_DISK,
        CLOCK,
        CLIENT_CUT,
        /** Delays, resets or loses what passes between clients and nodes. */
        CLIENT_TRAFFIC,
        OWN,
        /** Has no end. */
        ACTION;

        boolean endsNodes() {
            return this == STOP || this == POWER_CUT || this == DAMAGE;
        }

        /** Whether each node must have a file system of its own. */
        boolean needsDisks() {
            return this == POWER_CUT || this == BLOCKED_DISK || this == SLOW_DISK;
        }

        /** Whether the targets are lost to the other nodes. */
        boolean separatesNodes() {
            return endsNodes() || this == PAUSE || this == PARTITION;
        }

        /** Whether the targets are lost to the clients. */
        boolean hidesNodes() {
            return endsNodes() || this == PAUSE || this == CLIENT_CUT;
        }
    }

    private record Timing(
            @Nullable Duration start, @Nullable Duration length, boolean expectsReaction) {}

    private final Kind kind;
    private final String name;
    private final TargetSelector target;
    private final Function<TargetSelector, InjectableFault<NodeCluster>> injectable;
    private final Timing timing;

    private Fault(
            Kind kind,
            String name,
            TargetSelector target,
            Function<TargetSelector, InjectableFault<NodeCluster>> injectable,
            Timing timing) {
        this.kind = kind;
        this.name = name;
        this.target = target;
        this.injectable = injectable;
        this.timing = timing;
    }

    private static Fault create(
            Kind kind, String name, String target, Function<TargetSelector, InjectableFault<NodeCluster>> injectable) {
        return new Fault(
                kind, name, new TargetSelector(target.replace(" ", "")), injectable, new Timing(null, null, true));
    }

    /** Ends the targets with SIGKILL, and starts them again with their data. */
    public static Fault kill(String target) {
        return create(Kind.STOP, "kill", target, ProcessFaults::kill);
    }

    /** Asks the targets to end with SIGTERM, kills those that still run after five seconds, and starts them again. */
    public static Fault restart(String target) {
        return create(Kind.STOP, "restart", target, ProcessFaults::restart);
    }

    /** Keeps the targets from running. Nodes in the JVM cannot be paused. */
    public static Fault pause(String target) {
        return create(Kind.PAUSE, "pause", target, ProcessFaults::pause);
    }

    /** Cuts the links between the targets and the other nodes. The clients still reach all nodes. */
    public static Fault partition(String target) {
        return ofLinks(Kind.PARTITION, "partition", target, new LinkImpairment.Cut(), Partitions::allLinksBetween);
    }

    /**
     * A partition in one direction: the other nodes hear the targets, but the targets do not hear them. Under packet
     * filters, TCP soon stalls in both directions, because its acknowledgements are missing.
     */
    public static Fault blockInbound(String target) {
        return ofLinks(Kind.PARTITION, "block-inbound", target, new LinkImpairment.Cut(), Partitions::inboundLinksOf);
    }

    /** A partition in one direction: the targets hear the other nodes, but are not heard. */
    public static Fault blockOutbound(String target) {
        return ofLinks(Kind.PARTITION, "block-outbound", target, new LinkImpairment.Cut(), Partitions::outboundLinksOf);
    }

    /** Splits the other nodes into two halves, both of which still reach the target. The target is one node. */
    public static Fault bridge(String target) {
        if (!target.strip().matches("one|leader|follower|n\\d+")) {
            throw new IllegalArgumentException(
                    "a bridge is one node, so its target is one, leader, follower or a name, not " + target);
        }
        return ofLinks(Kind.PARTIAL_PARTITION, "bridge", target, new LinkImpairment.Cut(), (members, chosen) -> {
            List<String> fromTheBridge = new ArrayList<>(members);
            Collections.rotate(fromTheBridge, -members.indexOf(chosen.getFirst()));
            return Partitions.bridge(fromTheBridge);
        });
    }

    /** Lets each node hear only its neighbours in the order of the names: a majority, but each another one. */
    public static Fault ring() {
        return ofLinks(
                Kind.PARTIAL_PARTITION,
                "ring",
                "all",
                new LinkImpairment.Cut(),
                (members, _) -> Partitions.ring(members));
    }

    /** Delays what the targets send to other nodes, and what they receive from them. */
    public static Fault delay(String target, Duration delay) {
        int delayMs = Math.toIntExact(Plan.positive("a delay", delay).toMillis());
        return ofSlowLinks("delay " + delayMs + "ms", target, new LinkImpairment.Delay(delayMs, 0));
    }

    /**
     * Drops so many percent of the packets between the targets and other nodes. A relay has no packets, so it holds the
     * data back until TCP would have repeated it.
     */
    public static Fault dropPackets(String target, int percent) {
        return ofSlowLinks("drop-packets " + percent + "%", target, loss(percent));
    }

    /** Limits the bandwidth of each direction of each link between a target and another node. */
    public static Fault throttle(String target, int bytesPerSecond) {
        return ofSlowLinks("throttle " + bytesPerSecond + "B/s", target, bandwidth(bytesPerSecond));
    }

    private static LinkImpairment loss(int percent) {
        if (percent < 1 || percent >= PERCENT) {
            throw new IllegalArgumentException("a fault drops 1 to 99 percent of the packets, not " + percent);
        }
        return new LinkImpairment.Loss(percent / (double) PERCENT);
    }

    private static LinkImpairment bandwidth(int bytesPerSecond) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("a bandwidth is at least one byte a second, not " + bytesPerSecond);
        }
        return new LinkImpairment.Bandwidth(bytesPerSecond);
    }

    private static Fault ofSlowLinks(String name, String target, LinkImpairment impairment) {
        return ofLinks(Kind.DELAY, name, target, impairment, Partitions::allLinksOf);
    }

    /** @param links gets all nodes and the targets */
    private static Fault ofLinks(
            Kind kind,
            String name,
            String target,
            LinkImpairment impairment,
            BiFunction<List<String>, List<String>, List<Link>> links) {
        return create(
                kind,
                name,
                target,
                chosen -> new LinkFault<>(
                        name,
                        impairment,
                        context -> links.apply(context.cluster().members(), chosen.select(context))));
    }

    /** Holds back all that passes between the targets and their clients, and delivers it when the fault ends. */
    public static Fault cutClients(String target) {
        return ofClients(Kind.CLIENT_CUT, "cut-clients", target, new LinkImpairment.Cut());
    }

    /** Delays the requests of clients to the targets, and also the answers. */
    public static Fault delayClients(String target, Duration delay) {
        int delayMs = Math.toIntExact(Plan.positive("a delay", delay).toMillis());
        return ofClients(
                Kind.CLIENT_TRAFFIC, "delay-clients " + delayMs + "ms", target, new LinkImpairment.Delay(delayMs, 0));
    }

    /** Like {@link #dropPackets}, between the targets and their clients. */
    public static Fault dropClientPackets(String target, int percent) {
        return ofClients(Kind.CLIENT_TRAFFIC, "drop-client-packets " + percent + "%", target, loss(percent));
    }

    /** Limits the bandwidth that the clients of each target share. */
    public static Fault throttleClients(String target, int bytesPerSecond) {
        return ofClients(
                Kind.CLIENT_TRAFFIC, "throttle-clients " + bytesPerSecond + "B/s", target, bandwidth(bytesPerSecond));
    }

    /** Resets each connection of a client to the targets as soon as either side sends something. */
    public static Fault resetClients(String target) {
        return ofClients(Kind.CLIENT_TRAFFIC, "reset-clients", target, new LinkImpairment.Reset());
    }

    /**
     * Lets requests arrive at the targets, and resets the connection in place of the answer. Three of four new
     * connections are spared for half a second, so that a client which repeats its request gets through.
     */
    public static Fault loseAnswers(String target) {
        return ofClients(Kind.CLIENT_TRAFFIC, "lose-answers", target, new LinkImpairment.LoseAnswers());
    }

    private static Fault ofClients(Kind kind, String name, String target, LinkImpairment impairment) {
        return create(kind, name, target, chosen -> new ClientFault(name, chosen, impairment));
    }

    /**
     * Like {@link #kill}, and loses what was not synced in {@link Node#directory}, so a stop in the JVM may throw. It
     * needs root on Linux.
     */
    public static Fault powerCut(String target) {
        return create(Kind.POWER_CUT, "power-cut", target, DiskFaults::powerCut);
    }

    /**
     * Like {@link #kill}, and empties {@link Node#directory}. A fault that destroys data must not hit the next node
     * before the last one has caught up, so it needs {@link FaultTest#ready}, unless it has a time or names its
     * targets.
     */
    public static Fault wipe(String target) {
        return create(Kind.DAMAGE, "wipe", target, Damage::wipe);
    }

    /**
     * Like {@link #wipe}, but flips one bit of one file. If the node then ends before it is ready and has not changed
     * that file, it gets the intact file and another start.
     *
     * @param files a glob for the paths within {@link Node#directory}, such as {@code **.log}
     */
    public static Fault flipBit(String target, String files) {
        Damage.Glob glob = new Damage.Glob(files);
        return create(Kind.DAMAGE, "flip-bit " + files, target, chosen -> Damage.flipBit(chosen, glob));
    }

    /** Like {@link #flipBit}, but cuts the file off within its data. */
    public static Fault truncate(String target, String files) {
        Damage.Glob glob = new Damage.Glob(files);
        return create(Kind.DAMAGE, "truncate " + files, target, chosen -> Damage.truncate(chosen, glob));
    }

    /** Leaves no free space in {@link Node#directory}, and restarts a node that has ended. It needs root on Linux. */
    public static Fault fillDisk(String target) {
        return create(Kind.BLOCKED_DISK, "fill-disk", target, DiskFaults::fillCompletely);
    }

    /** Like {@link #fillDisk}, but lets each write hang. */
    public static Fault freezeDisk(String target) {
        return create(Kind.BLOCKED_DISK, "freeze-disk", target, DiskFaults::freeze);
    }

    /** Like {@link #freezeDisk}, for 150 of every 200 milliseconds. */
    public static Fault slowDisk(String target) {
        return create(Kind.SLOW_DISK, "slow-disk", target, DiskFaults::slow);
    }

    /**
     * Sets the wall clock of commands forward, or back if the shift is negative. It needs libfaketime, which misses
     * programs that ask the kernel directly, as those in Go do.
     */
    public static Fault shiftClock(String target, Duration shift) {
        Plan.positive("the shift of a clock", shift.abs());
        String name = "shift-clock " + (shift.isNegative() ? "" : "+") + ScheduledFault.format(shift.toNanos());
        return ofClocks(name, target, new ClockFault.Change(shift.toNanos(), 1));
    }

    /** Like {@link #shiftClock}, but the clock runs at another speed, such as 0.5 or 2, in steps of a second. */
    public static Fault driftClock(String target, double speed) {
        if (!(speed >= 0 && speed <= SPEED_MAX) || speed == 1) {
            throw new IllegalArgumentException(
                    "the speed of a drifting clock is from 0 to " + SPEED_MAX + " and not 1, so it cannot be " + speed);
        }
        return ofClocks("drift-clock x" + speed, target, new ClockFault.Change(0, speed));
    }

    private static Fault ofClocks(String name, String target, ClockFault.Change change) {
        return create(Kind.CLOCK, name, target, chosen -> ClockFault.of(name, change, chosen, NodeCluster::directory));
    }

    /** A fault of your own, which begins and ends on each target. Let {@code begin} throw if it has no effect. */
    public static Fault of(String name, String target, Procedure<Node> begin, Procedure<Node> end) {
        return create(Kind.OWN, name, target, chosen -> own(name, chosen, begin, end));
    }

    /** Something that is done to each target and needs no undoing, such as the promotion of a replica. */
    public static Fault action(String name, String target, Procedure<Node> action) {
        return create(Kind.ACTION, name, target, chosen -> own(name, chosen, action, node -> {}));
    }

    private static InjectableFault<NodeCluster> own(
            String name, TargetSelector target, Procedure<Node> begin, Procedure<Node> end) {
        MemberFault.MemberCheck<NodeCluster> trusted =
                (cluster, member) -> Verification.verified("its code has returned");
        return new MemberFault<>(
                name,
                Set.of(),
                target,
                new MemberFault.FaultProcedure<>(
                        action(name, begin), trusted, action("the end of " + name, end), trusted));
    }

    private static MemberFault.MemberAction<NodeCluster> action(String name, Procedure<Node> code) {
        return (cluster, member) -> Task.run(name + " on " + member, () -> cluster.runOwnCode(member, code))
                .await(Task.LIMIT);
    }

    /** Returns this fault for one fixed time, counted from the moment at which the system first serves. */
    public Fault at(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time of a fault cannot be negative: " + time);
        }
        return with(new Timing(time, timing.length(), timing.expectsReaction()));
    }

    /** Returns this fault with a fixed length. Otherwise it lasts until the system has reacted. */
    public Fault lasting(Duration time) {
        if (kind == Kind.ACTION) {
            throw new IllegalArgumentException(
                    "the action " + name + " has no length; Fault.of makes a fault with an end");
        }
        return with(new Timing(timing.start(), Plan.positive("the length of a fault", time), timing.expectsReaction()));
    }

    /**
     * Returns this fault for a system that rightly shows no reaction to it, such as one without a failover. The fault
     * still waits for one, but the run can pass without it.
     */
    public Fault expectNoReaction() {
        return with(new Timing(timing.start(), timing.length(), false));
    }

    /** This fault for the leader alone, and as brief as it can be. */
    Fault brieflyAtTheLeader() {
        return create(kind, name, "leader", injectable).lasting(Duration.ofMillis(1));
    }

    private Fault with(Timing newTiming) {
        return new Fault(kind, name, target, injectable, newTiming);
    }

    /** @param other has the same name */
    boolean hasCodeOf(Fault other) {
        return kind == other.kind
                && (!(kind == Kind.OWN || kind == Kind.ACTION) || injectable.equals(other.injectable));
    }

    boolean expectsReaction() {
        return timing.expectsReaction();
    }

    Kind kind() {
        return kind;
    }

    String name() {
        return name;
    }

    TargetSelector target() {
        return target;
    }

    boolean affectsLinks() {
        return kind == Kind.PARTITION || kind == Kind.PARTIAL_PARTITION || kind == Kind.DELAY;
    }

    boolean affectsClients() {
        return kind == Kind.CLIENT_CUT || kind == Kind.CLIENT_TRAFFIC;
    }

    /** Whether it does something to its targets themselves, which they may not bear from two faults at once. */
    boolean affectsNodes() {
        return !affectsLinks() && !affectsClients();
    }

    /** Beside any other fault, the loss of one copy can rightly cost data. */
    boolean mayOverlap() {
        return timing.start() == null && kind != Kind.ACTION && kind != Kind.DAMAGE;
    }

    boolean needsLeader() {
        return target.expression().contains("leader") || target.expression().contains("follower");
    }

    /** Whether the library chooses the targets, and may choose the leader as well as spare it. */
    boolean leavesChoice() {
        return target.expression().matches("minority|one(,one)*");
    }

    InjectableFault<NodeCluster> on(List<String> nodes) {
        return injectable.apply(new TargetSelector(String.join(",", nodes)));
    }

    Optional<Duration> start() {
        return Optional.ofNullable(timing.start());
    }

    Optional<Duration> length() {
        return Optional.ofNullable(timing.length());
    }

    @Override
    public String toString() {
        return name + " " + target.expression();
    }
}
