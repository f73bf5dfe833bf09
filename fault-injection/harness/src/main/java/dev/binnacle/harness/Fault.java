package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.injection.DiskFaults;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.LinkFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.ProcessFaults;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.network.LinkImpairment;
import dev.binnacle.harness.network.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fault to inject. Unless {@link #at} gives it a time, it comes again and again at times that the seed determines.
 *
 * <p>A target is {@code one}, {@code minority}, {@code majority}, {@code all}, {@code leader}, {@code follower}, a name
 * such as {@code n2}, or a list such as {@code leader,follower}. The words {@code leader} and {@code follower} need
 * {@link FaultTest#leader}. With {@code one} or {@code minority}, the fault comes until it has met a leader and a
 * follower, or each node if no leader is known.
 */
public final class Fault {
    /** What a fault needs from the nodes and the machine. */
    enum Kind {
        STOP,
        PAUSE,
        PARTITION,
        DELAY,
        POWER_CUT,
        CLIENT_CUT,
        /** Delays, resets or loses what passes between clients and nodes. */
        CLIENT_TRAFFIC,
        OWN,
        /** Has no end. */
        ACTION;

        boolean endsNodes() {
            return this == STOP || this == POWER_CUT;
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
        return create(
                Kind.PARTITION,
                "partition",
                target,
                chosen -> new LinkFault<>(
                        "partition",
                        new LinkImpairment.Cut(),
                        context -> Partitions.allLinksBetween(context.cluster().members(), chosen.select(context))));
    }

    /** Delays what the targets send to other nodes, and what they receive from them. */
    public static Fault delay(String target, Duration delay) {
        int delayMs = Math.toIntExact(Plan.positive("a delay", delay).toMillis());
        return create(
                Kind.DELAY,
                "delay " + delayMs + "ms",
                target,
                chosen -> new LinkFault<>(
                        "delay",
                        new LinkImpairment.Delay(delayMs, 0),
                        context -> Partitions.allLinksOf(context.cluster().members(), chosen.select(context))));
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

    /** Like {@link #kill}, and loses what was not synced in {@link Node#directory}. It needs root on Linux. */
    public static Fault powerCut(String target) {
        return create(Kind.POWER_CUT, "power-cut", target, DiskFaults::powerCut);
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
        return kind == Kind.PARTITION || kind == Kind.DELAY;
    }

    boolean affectsClients() {
        return kind == Kind.CLIENT_CUT || kind == Kind.CLIENT_TRAFFIC;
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
