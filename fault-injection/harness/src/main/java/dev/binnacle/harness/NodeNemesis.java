package dev.binnacle.harness;

import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.Nemesis;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nemesis of a test. It never hits another node in place of a leader that it does not know. */
final class NodeNemesis extends Nemesis<NodeCluster> {
    private final Plan<?> plan;
    private final NodeCluster cluster;
    private final Clients<?> clients;
    private final RunClock clock;
    private final Random random;
    private final IdentityHashMap<ScheduledFault, Fault> faults = new IdentityHashMap<>();
    private final IdentityHashMap<ScheduledFault, String> labels = new IdentityHashMap<>();
    private boolean hasMissedLeader;

    NodeNemesis(Plan<?> plan, NodeCluster cluster, Clients<?> clients, RunClock clock) {
        super(new FaultContext<>(cluster, Optional::empty, new Random(plan.seed)), clock);
        this.plan = plan;
        this.cluster = cluster;
        this.clients = clients;
        this.clock = clock;
        this.random = new Random(new SplittableRandom(plan.seed).nextLong()); // similar seeds would begin alike
    }

    /**
     * Returns when all faults are healed. A fixed list is played as it is: its next step may be what restores service.
     */
    void run() {
        List<Schedule.Entry> entries = Schedule.draw(plan.faults, plan.duration, random);
        entries.forEach(entry -> faults.put(entry.scheduled(), entry.fault()));
        run(
                entries.stream().map(Schedule.Entry::scheduled).toList(),
                plan.faults.stream().allMatch(fault -> fault.start().isEmpty()));
    }

    private Fault faultOf(ScheduledFault scheduled) {
        return Objects.requireNonNull(faults.get(scheduled));
    }

    @Override
    protected InjectableFault<NodeCluster> prepare(ScheduledFault scheduled) throws IOException {
        Fault fault = faultOf(scheduled);
        String leader = fault.needsLeader() ? awaitLeader() : "";
        List<String> candidates = new ArrayList<>(cluster.members());
        Collections.shuffle(candidates, random);
        List<String> running = candidates.stream().filter(cluster::isRunning).toList();
        candidates.sort(Comparator.comparing(name -> !running.contains(name)));
        List<String> targets =
                fault.target().select(candidates, leader).stream().sorted().toList();
        if (fault.kind() == Fault.Kind.POWER_CUT) {
            requireData(targets);
        }
        if (fault.affectsLinks()) {
            cluster.requireControlOfLinks();
        }
        String role = fault.needsLeader() ? " (" + fault.target().expression() + ")" : "";
        labels.put(scheduled, fault.name() + " " + String.join(",", targets) + role);
        return fault.on(targets);
    }

    /** Otherwise the power cut would be a mere kill. */
    private void requireData(List<String> targets) throws IOException {
        for (String target : targets) {
            try (Stream<Path> files = Files.list(cluster.node(target).directory())) {
                if (files.findAny().isEmpty()) {
                    throw new IOException(
                            target + " keeps no file in its directory(), which is all that a power cut hits");
                }
            }
        }
    }

    private String awaitLeader() throws IOException {
        List<String> claimants = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        Duration limit = hasMissedLeader ? Duration.ZERO : plan.recoveryTimeout;
        if (!withScheduleHeld(() -> clients.await(() -> findLeaders(claimants, errors), limit))) {
            hasMissedLeader = true;
            throw new IOException((claimants.isEmpty() ? "no node is the leader" : claimants + " all claim to lead")
                    + (errors.isEmpty() ? "" : "; " + errors.get(0)));
        }
        return claimants.get(0);
    }

    /** Asks all running nodes at once. Returns whether exactly one of them leads. */
    private boolean findLeaders(List<String> claimants, List<String> errors) {
        Call<Node, Boolean> isLeader = Objects.requireNonNull(plan.isLeader);
        Map<String, Task<Boolean>> answers = new TreeMap<>();
        cluster.nodes().stream()
                .filter(node -> cluster.isRunning(node.name()))
                .forEach(node -> answers.put(node.name(), Task.call("asking " + node, () -> isLeader.apply(node))));
        claimants.clear();
        errors.clear();
        answers.forEach((name, answer) -> {
            try {
                if (Boolean.TRUE.equals(answer.await(plan.timeout))) {
                    claimants.add(name);
                }
            } catch (IOException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        });
        if (claimants.size() != 1) {
            clock.waitMs(100);
        }
        return claimants.size() == 1;
    }

    /** A slow start or stop must not shorten the faults that follow it. */
    @Override
    protected void afterInjection(ScheduledFault scheduled, InjectableFault<NodeCluster> fault, long injectedNs) {
        holdScheduleAt(scheduled.atNs());
    }

    @Override
    protected void afterHealing(ScheduledFault scheduled, FaultRecord.AffectedTargets affected, boolean isHealed) {
        holdScheduleAt(scheduled.atNs() + scheduled.durationNs());
    }

    @Override
    protected String nameOf(ScheduledFault scheduled) {
        return faultOf(scheduled).name();
    }

    @Override
    protected boolean awaitService() {
        return clients.awaitService().isEmpty();
    }

    /** The name and the nodes of an injected fault, such as {@code kill n2 (leader)}. */
    String label(FaultRecord record) {
        return Objects.requireNonNull(labels.get(record.scheduled()));
    }

    /** What has kept faults from being injected or healed. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(healingErrors());
        faultRecords().forEach(record -> problemOf(record).ifPresent(problems::add));
        return problems.stream().distinct().toList();
    }

    private Optional<String> problemOf(FaultRecord record) {
        Fault fault = faultOf(record.scheduled());
        if (!record.isInjected()) {
            return Optional.of("'" + fault + "' could not be injected: " + record.skipReason());
        }
        if (fault.affectsLinks() && !cluster.controlsAnyOf(record.affected().targets())) {
            return Optional.of("'" + label(record) + "' could not be injected: no connection between these nodes has"
                    + " passed the harness; tell each node its peers with peerPort(...) or advertisedPort(...)");
        }
        return Stream.of(
                        record.verifications().injected(),
                        record.verifications().healed())
                .filter(verification -> verification != null && !verification.isVerified())
                .findFirst()
                .map(failed -> "'" + label(record) + "' has not begun or ended as it should: " + failed.evidence());
    }
}
