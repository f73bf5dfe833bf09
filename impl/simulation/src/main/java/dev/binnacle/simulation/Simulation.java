package dev.binnacle.simulation;

import dev.binnacle.raft.RaftStatus;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.invariant.CheckedInvariants;
import dev.binnacle.simulation.invariant.InvariantChecker;
import dev.binnacle.simulation.invariant.InvariantViolation;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.LostCluster;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.MachineAccess;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.RestoredCluster;
import dev.binnacle.simulation.machine.ShadowCores;
import dev.binnacle.simulation.machine.SimulatedBackup;
import dev.binnacle.simulation.machine.SimulatedNetwork;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.store.ClusterMember;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run: a phase with faults and operations (safety), then a phase without faults in which the cluster must make
 * progress within a limit (liveness), then the check of the client history. The scenario determines everything.
 */
public final class Simulation {
    /**
     * Virtual time after the faults in which the cluster must elect a leader, catch up, and write and read on every
     * member.
     */
    public static final int PROGRESS_MS_MAX = 20_000;

    /** Twenty times the number of events of the busiest runs. */
    private static final int EVENT_COUNT_MAX = 5_000_000;

    private static final int SEEDS_PER_PROOF_CHECK = 16;
    private static final int SEEDS_PER_RECOVERY = 8;
    private static final int PROBE_MS = 200;
    private static final int LAST_CALLS_MS = 10_000;
    private static final Pattern MEMBER_ID = Pattern.compile("-?\\d{12,}");

    private final SimulationScenario scenario;
    private final EventQueue events = new EventQueue();
    private final ReplicatedState state;
    private final SimulatedBackup backup;
    private final SimulatedCluster cluster;

    private Simulation(SimulationScenario scenario, CheckedInvariants checked, Timeline timeline, ShadowCores shadows) {
        this.scenario = scenario;
        this.state = new ReplicatedState(checked);
        this.backup = new SimulatedBackup(scenario, events, state);
        SimulationRandom random = new SimulationRandom(scenario.seed());
        var network = new SimulatedNetwork(
                events, random.nextLong(), scenario.config().network());
        this.cluster = new SimulatedCluster(
                scenario, new SimulationContext(events, network, state, backup, timeline, shadows), random.split());
    }

    /** Member ids have 19 digits, which nobody can tell apart. */
    private String withMachineNumbers(String text) {
        return MEMBER_ID
                .matcher(text)
                .replaceAll(id -> String.valueOf(state.numberOf(new BigInteger(id.group()).longValue())));
    }

    /** Runs the scenario of the seed to its end or to the first violation. */
    public static SimulationResult run(long seed) {
        return run(SimulationScenario.generate(seed));
    }

    /** Runs the scenario that has this text as its file. */
    public static SimulationResult run(String scenarioText) {
        return run(ScenarioFormat.parse(scenarioText));
    }

    static SimulationResult run(SimulationScenario scenario) {
        return run(scenario, new Timeline(false));
    }

    /** Checking the invariant of Raft's proof and the trace takes longer than a run, so only some seeds have both. */
    static SimulationResult run(SimulationScenario scenario, Timeline timeline) {
        if (scenario.seed() % SEEDS_PER_PROOF_CHECK != 0) {
            return new Simulation(scenario, CheckedInvariants.PROPERTIES, timeline, ShadowCores.NONE).run(() -> {});
        }
        var trace = new SimulatedTrace();
        return new Simulation(scenario, CheckedInvariants.ALL, timeline, trace).run(trace::play);
    }

    /** The same run, with only the invariant of Raft's proof and the client history checked. */
    public static SimulationResult runWithProofOnly(long seed) {
        return new Simulation(
                        SimulationScenario.generate(seed),
                        CheckedInvariants.PROOF,
                        new Timeline(false),
                        ShadowCores.NONE)
                .run(() -> {});
    }

    /**
     * Runs the scenario of the seed without invariant checks, and without the loss of data, so that the number of a
     * machine can stand for its server. {@code traceLines} gets one line for each step of each core, in their order.
     */
    public static SimulationResult runTraced(long seed, Consumer<String> traceLines) {
        SimulationScenario generated = SimulationScenario.generate(seed);
        List<ScenarioAction> actions = generated.actions().stream()
                .filter(action -> !action.type().losesData())
                .toList();
        var trace = new SimulatedTrace();
        var simulation =
                new Simulation(generated.withActions(actions), CheckedInvariants.NONE, new Timeline(false), trace);
        SimulationResult result = simulation.run(() -> {});
        trace.lines().stream().map(simulation::withMachineNumbers).forEach(traceLines);
        return result;
    }

    /** Runs the scenario of the seed without invariant checks, but with a second core beside each server. */
    static SimulationResult runWithShadows(long seed, ShadowCores shadows) {
        return new Simulation(SimulationScenario.generate(seed), CheckedInvariants.NONE, new Timeline(false), shadows)
                .run(() -> {});
    }

    private SimulationResult run(Runnable lastCheck) {
        Throwable violation = null;
        try {
            WaitDetector.supervise(events, this::runPhases);
            lastCheck.run();
        } catch (RuntimeException | AssertionError e) {
            violation = e; // a violation, a failed invariant of the core, or a bug that would stop a member
        }
        InvariantChecker invariants = state.invariants();
        var figures = new SimulationResult.Statistics(
                invariants.eventCount(),
                invariants.chosenCount(),
                invariants.electionCount(),
                invariants.servedReadCount());
        return new SimulationResult(scenario, figures, invariants.hash(), events.nowMs(), violation);
    }

    private void runPhases() {
        cluster.start();
        if (scenario.has(ActionType.CONFORM)) {
            cluster.conform(scenario);
            awaitAgreement();
            checkBackup();
            awaitBackupUpkeep();
            return;
        }
        scenario.actions()
                .forEach(action -> events.schedule(action.atMs(), () -> {
                    if (action.atMs() <= scenario.faultsMs()) {
                        cluster.perform(action);
                    }
                }));
        runUntil(scenario.faultsMs());
        cluster.heal();
        awaitProgress();
        awaitAgreement();
        cluster.clients().checkHistory();
        checkBackup();
        if (scenario.seed() % SEEDS_PER_RECOVERY == 1) {
            recoverFromOneMember();
        } else if (scenario.seed() % SEEDS_PER_RECOVERY == 3 && !backup.isUsed()) {
            restoreInAnyOrder();
        } else {
            awaitRest();
        }
    }

    /** What the members do by themselves has a deadline, too. */
    private void awaitRest() {
        // No client renews a lease after the faults. A short queue lets only a few revocations pass in each attempt.
        while (state.leaseCount() > 0) {
            int leaseCount = state.leaseCount();
            await("a lease that is not renewed does not end", () -> state.leaseCount() < leaseCount);
        }
        await(
                "a call has no end",
                () -> current().allMatch(machine -> new MachineAccess(machine).openCallCount() == 0));
        awaitBackupUpkeep();
    }

    private void awaitBackupUpkeep() {
        if (backup.isUsed()) {
            await(() -> backup.pendingWork().map(work -> "the backup " + work));
            backup.loseBases();
            long index = state.appliedIndex();
            await("the backup gets no new base after it has lost its bases", () -> backup.canRestore(index));
        }
    }

    private void checkBackup() {
        if (backup.isUsed()) {
            long index = state.appliedIndex();
            await("the backup lacks changes", () -> backup.canRestore(index));
            backup.check();
        }
    }

    private void runUntil(long endMs) {
        while (events.runNext(endMs)) {
            if (events.scheduledCount() > EVENT_COUNT_MAX) {
                throw new InvariantViolation(
                        "Progress", "more than " + EVENT_COUNT_MAX + " events: members keep working without end");
            }
        }
    }

    /** Progress: without faults, every current member serves writes and reads. */
    private void awaitProgress() {
        Set<Machine> served = new HashSet<>();
        await("not every member serves", () -> {
            Map<Machine, ClusterMember> waiting = cluster.members();
            boolean hasMembers = !waiting.isEmpty();
            waiting.keySet().removeIf(machine -> served.contains(machine) || machine.isRetired());
            waiting.forEach((machine, member) -> cluster.clients()
                    .probe(machine, member.isLearner() && !member.isHealing(), () -> served.add(machine)));
            return hasMembers && waiting.isEmpty();
        });
    }

    /** Once there are no new requests, all current members reach the same state, and all watches get its events. */
    private void awaitAgreement() {
        await(
                "the members do not agree",
                () -> current().allMatch(machine -> machine.appliedIndex() == state.appliedIndex()));
        current().forEach(Machine::compareState);
        await("a watch lacks events", cluster.clients()::haveWatchesCaughtUp);
    }

    /** A trace cannot show this, because the member changes its log outside the rules of Raft. */
    private void recoverFromOneMember() {
        long revision = state.revision();
        runUntil(events.nowMs() + 2L * PROBE_MS); // until the logs have it
        List<Machine> intact = current()
                .filter(machine -> machine.isRunning() && machine.appliedIndex() == state.appliedIndex())
                .toList();
        if (!intact.isEmpty()) {
            SimulationRandom random = new SimulationRandom(scenario.seed());
            LostCluster lost = new LostCluster(state, random.pick(intact), revision);
            lost.begin(cluster.machines(), random.nextBoolean(0.5));
            await("the last member does not serve alone", lost::isRecovered);
            lost.check();
        }
    }

    private void restoreInAnyOrder() {
        List<Machine> machines = cluster.machines();
        Collection<ClusterMember> members = cluster.members().values();
        boolean areFounders =
                machines.size() == scenario.config().members().voterCount() && members.size() == machines.size();
        if (areFounders
                && members.stream()
                        .allMatch(member -> !member.isLearner()
                                && machines.stream()
                                                .filter(machine -> machine.hasMet(member.memberId()))
                                                .count()
                                        == machines.size() - 1)) {
            runUntil(events.nowMs() + LAST_CALLS_MS); // their answers are checked against the history that ends here
            cluster.clients().onDisturbance();
            RestoredCluster restored = new RestoredCluster(machines, new SimulationRandom(scenario.seed()));
            restored.begin();
            runUntil(events.nowMs() + RestoredCluster.DURATION_MS);
            restored.finish();
            await("not every member serves the restored data", restored::isRestored);
        }
    }

    private Stream<Machine> current() {
        return cluster.members().keySet().stream().filter(machine -> !machine.isRetired());
    }

    private void await(String failure, BooleanSupplier condition) {
        await(() -> condition.getAsBoolean() ? Optional.empty() : Optional.of(failure));
    }

    /** @param pending what has not happened yet, if anything */
    private void await(Supplier<Optional<String>> pending) {
        long deadlineMs = events.nowMs() + PROGRESS_MS_MAX;
        for (Optional<String> failure = pending.get(); failure.isPresent(); failure = pending.get()) {
            if (events.nowMs() >= deadlineMs) {
                String states = cluster.members().keySet().stream()
                        .map(machine -> "m" + machine.number() + " "
                                + machine.raftStatus().map(RaftStatus::toString).orElse("is down"))
                        .collect(Collectors.joining("; "));
                throw new InvariantViolation(
                        "Progress",
                        failure.get() + " within " + PROGRESS_MS_MAX + " ms: " + withMachineNumbers(states));
            }
            runUntil(events.nowMs() + PROBE_MS);
        }
    }
}
