package dev.binnacle.harness;

import dev.binnacle.checker.model.Specification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.ClockFile;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.injection.TargetSelector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of a test. {@link FaultTest} documents and changes them, and a run only reads them. */
final class Plan<C> {
    final Nodes nodes;
    final Call<Node, C> connect;
    final List<FaultTest.Operation<C>> operations = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    final Set<String> allowedBypasses = new HashSet<>();
    boolean overlapsFaults;

    @Nullable
    Path replayedFile;

    List<Schedule.Entry> replayed = List.of(); // read anew for each run
    Procedure<C> setUp = client -> {};
    FaultTest.@Nullable Operation<C> finalRead;
    Predicate<Exception> hadNoEffect = exception -> false;

    @Nullable
    Call<Node, Boolean> isLeader;

    @Nullable
    Call<Node, Boolean> isReady;

    String model = "";

    @Nullable
    Specification<?> specification;

    @Nullable
    Object initial;

    String consistency = "";

    @Nullable
    Workload<C> workload;

    Workload.@Nullable Driver<C> driver; // a new one for each run

    long seed = defaultSeed();
    int clientCount;
    int ratePerSecond = 200;
    Duration duration = Duration.ofSeconds(10);
    Duration quietTime = Duration.ZERO;
    Duration timeout = Duration.ofSeconds(1);
    Duration reactionTimeout = Duration.ofSeconds(15);
    Duration recoveryTimeout = Duration.ofMinutes(1);
    Duration checkTimeout = Duration.ofMinutes(1);
    Path output = Path.of("target", "fault-tests");

    Plan(Nodes nodes, Call<Node, C> connect) {
        this.nodes = nodes;
        this.connect = connect;
        this.clientCount = Math.max(6, 2 * nodes.count());
    }

    private static long defaultSeed() {
        String named = System.getProperty("binnacle.seed", "").strip();
        try {
            return named.isEmpty() ? ThreadLocalRandom.current().nextLong(1_000_000_000) : Long.parseLong(named);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the property binnacle.seed must be a whole number, not " + named, e);
        }
    }

    static Duration positive(String what, Duration time) {
        if (time.toMillis() < 1) {
            throw new IllegalArgumentException(what + " must be at least a millisecond, not " + time);
        }
        return time;
    }

    Workload.Driver<C> driver() {
        return Objects.requireNonNull(driver);
    }

    boolean needsDisks() {
        return faults.stream().anyMatch(fault -> fault.kind().needsDisks());
    }

    /** Why the faults can never be injected as the test wants it; empty if they can. */
    List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        for (Fault fault : faults) {
            obstacle(fault).ifPresent(reason -> obstacles.add("'" + fault + "' cannot be injected: " + reason));
        }
        if (overlapsFaults && faults.stream().noneMatch(Fault::mayOverlap)) {
            obstacles.add("no fault can overlap with another: each has a time, is an action, or destroys data");
        }
        return obstacles;
    }

    /** Why a fault can never be injected into these nodes on this machine, if that is so. */
    private Optional<String> obstacle(Fault fault) {
        return targetObstacle(fault).or(() -> switch (fault.kind()) {
            case PAUSE ->
                nodes.kind() == Nodes.Kind.JVM
                        ? Optional.of("nodes in the JVM cannot be paused; run them as commands or containers")
                        : Optional.empty();
            case PARTITION -> linkObstacle();
            case PARTIAL_PARTITION ->
                nodes.count() == 2 ? Optional.of("it needs three nodes, and the test has two") : linkObstacle();
            case DELAY ->
                linkObstacle()
                        .or(() -> nodes.kind() == Nodes.Kind.CONTAINER ? lack(Capability.DELAYS) : Optional.empty());
            case POWER_CUT -> lack(Capability.POWER_CUT);
            case BLOCKED_DISK, SLOW_DISK -> lack(Capability.DISKS);
            case DAMAGE -> damageObstacle(fault);
            case CLOCK ->
                nodes.kind() == Nodes.Kind.COMMAND
                        ? lack(Capability.CLOCKS).or(ClockFile::unobservableReason)
                        : Optional.of("only a command can get a clock of its own; run the nodes with Nodes.ofCommand");
            case STOP, CLIENT_CUT, CLIENT_TRAFFIC, OWN, ACTION -> Optional.empty();
        });
    }

    private Optional<String> targetObstacle(Fault fault) {
        if (fault.needsLeader() && isLeader == null) {
            return Optional.of("the test does not say which node leads; add leader(...)");
        }
        List<String> words = List.of(fault.target().expression().split(",", -1));
        boolean isNameUnknown = words.stream()
                .filter(word -> !TargetSelector.KEYWORDS.contains(word))
                .anyMatch(word -> !nodes.names().contains(word));
        return isNameUnknown
                        || words.size() > nodes.count()
                        || Collections.frequency(words, "follower") >= nodes.count()
                ? Optional.of("the test has only " + (nodes.count() == 1 ? "one node" : nodes.count() + " nodes"))
                : Optional.empty();
    }

    /** An open port does not show that a node has its data again. */
    private Optional<String> damageObstacle(Fault fault) {
        boolean hitsNodesInTurn = nodes.count() > 1
                && fault.start().isEmpty()
                && faults.stream()
                        .filter(each -> each.kind() == Fault.Kind.DAMAGE)
                        .anyMatch(each ->
                                !each.target().isFixed() || !each.target().equals(fault.target()));
        return hitsNodesInTurn && isReady == null
                ? Optional.of("it could destroy the data of the next node before the last one has caught up; say with"
                        + " ready(...) when a node has, or name one target, such as n1")
                : Optional.empty();
    }

    private Optional<String> linkObstacle() {
        if (nodes.count() == 1) {
            return Optional.of("it affects the links between nodes, and the test has only one node");
        }
        return nodes.kind() == Nodes.Kind.CONTAINER
                ? HostCapabilities.containerNetworkUnavailableReason()
                : Optional.empty();
    }

    static Optional<String> lack(Capability capability) {
        return Optional.ofNullable(HostCapabilities.missingCapabilities().get(capability));
    }
}
