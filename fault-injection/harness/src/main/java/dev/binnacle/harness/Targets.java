package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedSet;
import java.util.function.UnaryOperator;

/** Chooses the nodes that a fault hits. It never takes another node in place of a leader that it does not know. */
final class Targets {
    private static final long POLL_INTERVAL_MS = 100;

    /** @param eligible the nodes among which the fault has to cover the roles */
    record Choice(Injection injection, List<String> eligible) {}

    private final Plan<?> plan;
    private final NodeCluster cluster;
    private final Clients<?> clients;
    private final RunClock clock;
    private final ClientLoad load;
    private final Random random;
    private final Leaders leaders;
    private final Map<String, Coverage> coverages = new HashMap<>(); // by the words of the fault
    private final Map<String, String> exchanged = new HashMap<>(); // in a replay: the former and the present leader
    private boolean hasMissedLeader;

    Targets(Plan<?> plan, Clients<?> clients, RunClock clock, ClientLoad load, Random random) {
        this.plan = plan;
        this.cluster = clients.cluster();
        this.clients = clients;
        this.clock = clock;
        this.load = load;
        this.random = random;
        this.leaders = new Leaders(plan, cluster);
    }

    Coverage coverageOf(Fault fault) {
        return coverages.computeIfAbsent(fault.toString(), key -> new Coverage());
    }

    /** @throws IOException if the fault needs a leader and there is none */
    Choice choose(Fault fault) throws IOException {
        return choose(fault, List.of());
    }

    /** The targets of two faults that are to overlap. The second has none if the first leaves it no node. */
    List<Injection> choosePair(Fault first, Fault second) throws IOException {
        Injection earlier = choose(first).injection();
        boolean needOwnNodes = first.equals(second) || (first.affectsNodes() && second.affectsNodes());
        return List.of(
                earlier,
                choose(second, needOwnNodes ? earlier.targets() : List.of()).injection());
    }

    /**
     * The targets of a fault of an earlier run. If another node leads now, the two change places.
     *
     * @param isAlone otherwise the places stay as they were for the active faults
     */
    Choice transfer(Injection former, boolean isAlone) throws IOException {
        if (former.leader().isEmpty() || plan.isLeader == null) {
            return new Choice(new Injection(former.fault(), former.targets(), "", 0), List.of());
        }
        if (isAlone || exchanged.isEmpty()) {
            String leader = awaitLeader(plan.recoveryTimeout, true);
            exchanged.clear();
            exchanged.put(former.leader(), leader);
            exchanged.put(leader, former.leader());
        }
        UnaryOperator<String> place = node -> exchanged.getOrDefault(node, node);
        List<String> targets = former.targets().stream().map(place).sorted().toList();
        return new Choice(new Injection(former.fault(), targets, place.apply(former.leader()), 0), List.of());
    }

    private Choice choose(Fault fault, List<String> taken) throws IOException {
        List<String> all = new ArrayList<>(cluster.members());
        Collections.shuffle(all, random);
        boolean prefersLeader = random.nextBoolean() || fault.start().isPresent();
        List<String> running = all.stream().filter(cluster::isRunning).toList();
        all.sort(Comparator.comparing(name -> !running.contains(name)));
        List<String> busy = fault.affectsClients() ? busyNodes(fault, running) : List.of();
        List<String> eligible = busy.isEmpty() ? running : busy;
        String leader = leaderFor(fault);
        SequencedSet<String> candidates = new LinkedHashSet<>(
                fault.leavesChoice() ? coverageOf(fault).order(eligible, leader, prefersLeader) : eligible);
        candidates.addAll(all);
        taken.forEach(candidates::addLast);
        List<String> targets = fault.target().select(List.copyOf(candidates), leader).stream()
                .filter(node -> !taken.contains(node))
                .sorted()
                .toList();
        return new Choice(new Injection(fault, targets, leader, 0), eligible);
    }

    /** A fault with a time has one chance, so it prefers the busiest node. Others keep the order of the seed. */
    private List<String> busyNodes(Fault fault, List<String> running) throws IOException {
        if (fault.start().isPresent()) {
            return load.busyNodes().stream().filter(running::contains).toList();
        }
        load.awaitSample();
        return running.stream().filter(load.busyNodes()::contains).toList();
    }

    /** Empty if no single leader is known, and the fault can do without one. */
    private String leaderFor(Fault fault) throws IOException {
        boolean mayLoseLeader = fault.kind().separatesNodes() && fault.length().isEmpty();
        if (plan.isLeader == null || !(fault.needsLeader() || fault.leavesChoice() || mayLoseLeader)) {
            return "";
        }
        Duration wait = fault.needsLeader()
                ? plan.recoveryTimeout
                : fault.leavesChoice() && fault.start().isEmpty() ? plan.reactionTimeout : Duration.ZERO;
        return awaitLeader(wait, fault.needsLeader());
    }

    private String awaitLeader(Duration wait, boolean isNeeded) throws IOException {
        long endNs = clock.nowNs() + (hasMissedLeader ? 0 : wait.toNanos());
        List<String> claimants = leaders.claimantsAmong(cluster.members());
        while (claimants.size() != 1 && clients.mayWaitUntil(endNs)) {
            clock.waitMs(POLL_INTERVAL_MS);
            claimants = leaders.claimantsAmong(cluster.members());
        }
        if (!wait.isZero()) {
            hasMissedLeader = claimants.size() != 1;
        }
        if (claimants.size() != 1 && isNeeded) {
            throw new IOException((claimants.isEmpty() ? "no node is the leader" : claimants + " all claim to lead")
                    + (leaders.lastError().isEmpty() ? "" : "; " + leaders.lastError()));
        }
        return claimants.size() == 1 ? claimants.getFirst() : "";
    }
}
