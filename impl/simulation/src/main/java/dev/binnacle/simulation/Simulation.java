package dev.binnacle.simulation;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.FoundedCluster;
import dev.binnacle.simulation.machine.LostCluster;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.ShadowCores;
import dev.binnacle.simulation.machine.SimulatedBackup;
import dev.binnacle.simulation.machine.SimulatedNetwork;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.promise.TimeLimit;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.RunEnding;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.story.StoryFamily;
import dev.binnacle.simulation.story.StoryPlayer;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantChecker;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.wal.format.BufferSizes;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One run: a phase with faults and operations (safety), then a phase without faults in which the cluster must make
 * progress within a limit (liveness), then the check of the client history. The scenario determines everything.
 */
public final class Simulation {
    /**
     * Virtual time after the faults in which the cluster must elect a leader, catch up, and write and read on every
     * member.
     */
    public static final int PROGRESS_MS_MAX = (int) TimeLimit.RECOVERY.quickMs();

    private static final int SEEDS_PER_PROOF_CHECK = 16;

    /** The faults of a physical run go on until the promise has been judged under them, which takes less than this. */
    private static final int PROMISE_MS_MAX = 1_000_000;

    private static final Pattern MEMBER_ID = Pattern.compile("-?\\d{12,}");

    private final SimulationScenario scenario;
    private final EventQueue events = new EventQueue();
    private final ReplicatedState state;
    private final SimulatedBackup backup;
    private final SimulatedCluster cluster;
    private final Deadlines deadlines = new Deadlines(events, this::memberStates);
    private final ClusterAtRest rest;

    private Simulation(SimulationScenario scenario, CheckedInvariants checked, Timeline timeline, ShadowCores shadows) {
        this.scenario = scenario;
        this.state = new ReplicatedState(checked);
        this.backup = new SimulatedBackup(scenario, events, state);
        SimulationRandom random = new SimulationRandom(scenario.seed());
        var network = new SimulatedNetwork(
                events, random.nextLong(), scenario.config().network());
        var context = new SimulationContext(events, network, state, backup, timeline, shadows);
        this.cluster = new SimulatedCluster(scenario, context, random.split());
        this.rest = new ClusterAtRest(cluster, context, deadlines);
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

    /** Runs the scenario to its end or to the first violation. */
    public static SimulationResult run(SimulationScenario scenario) {
        return run(scenario, new Timeline(false));
    }

    /** Checking the invariant of Raft's proof and the trace takes longer than a run, so only some seeds have both. */
    static SimulationResult run(SimulationScenario scenario, Timeline timeline) {
        if (scenario.seed() % SEEDS_PER_PROOF_CHECK != 0
                || !scenario.config().age().isNew()) {
            return new Simulation(scenario, CheckedInvariants.PROPERTIES, timeline, ShadowCores.NONE).run(() -> {});
        }
        var trace = new SimulatedTrace();
        return new Simulation(scenario, CheckedInvariants.ALL, timeline, trace).run(trace::play);
    }

    /**
     * Starts the members of the scenario for a caller that advances the time, performs actions and judges by itself.
     * Raft's properties are checked; progress is not.
     */
    public static SimulatedCluster start(SimulationScenario scenario, Timeline timeline) {
        var simulation = new Simulation(scenario, CheckedInvariants.PROPERTIES, timeline, ShadowCores.NONE);
        simulation.cluster.start();
        return simulation.cluster;
    }

    /** A run with only the invariant of Raft's proof and the client history checked. */
    public static SimulationResult runWithProofOnly(long seed) {
        return runWithProofOnly(SimulationScenario.generateForModels(seed));
    }

    /** The same for a scenario of {@link SimulationScenario#generateForModels}. */
    public static SimulationResult runWithProofOnly(SimulationScenario scenario) {
        return new Simulation(scenario, CheckedInvariants.PROOF, new Timeline(false), ShadowCores.NONE).run(() -> {});
    }

    /**
     * Runs the scenario of the seed without invariant checks, and without the loss of data, so that the number of a
     * machine can stand for its server. {@code traceLines} gets one line for each step of each core, in their order.
     */
    public static SimulationResult runTraced(long seed, Consumer<String> traceLines) {
        return runTraced(SimulationScenario.generateForModels(seed), traceLines);
    }

    /** The same for a scenario of {@link SimulationScenario#generateForModels}. */
    public static SimulationResult runTraced(SimulationScenario generated, Consumer<String> traceLines) {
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
        return new Simulation(
                        SimulationScenario.generateForModels(seed),
                        CheckedInvariants.NONE,
                        new Timeline(false),
                        shadows)
                .run(() -> {});
    }

    private SimulationResult run(Runnable lastCheck) {
        Throwable violation = null;
        try {
            WaitDetector.supervise(
                    events, scenario.config().hasTinySizes() ? this::runPhasesWithTinySizes : this::runPhases);
            lastCheck.run();
        } catch (RuntimeException | AssertionError e) {
            violation = withNames(e); // a violation, a failed invariant of the core, or a bug that would stop a member
        }
        InvariantChecker invariants = state.invariants();
        var figures = new SimulationResult.Statistics(
                invariants.eventCount(),
                invariants.chosenCount(),
                invariants.electionCount(),
                invariants.servedReadCount(),
                Set.copyOf(cluster.clients().judgedProperties()));
        return new SimulationResult(
                scenario, figures, invariants.hash(), events.nowMs(), timeline().skipped(), violation);
    }

    private Timeline timeline() {
        return cluster.context().timeline();
    }

    /** Calls the members as the scenario and the page do. */
    private Throwable withNames(Throwable failure) {
        String text = InvariantViolation.describe(failure);
        String named = timeline().withNames(text);
        String property = InvariantViolation.propertyOf(failure);
        return named.equals(text)
                ? failure
                : new InvariantViolation(property, named.substring(property.length() + 2)).initCause(failure);
    }

    private void runPhasesWithTinySizes() {
        var _ = FixedSizes.whileTiny(() -> BufferSizes.whileTiny(() -> {
            runPhases();
            return true;
        }));
    }

    private void runPhases() {
        if (scenario.has(ActionType.CONFORM)) {
            cluster.start();
            cluster.conform(scenario);
            awaitAgreement();
            checkBackup();
            rest.check();
            if (scenario.ending() != RunEnding.REST) {
                skipEnding("a run that compares every response ends at rest");
            }
            return;
        }
        cluster.clients().startProbing();
        cluster.start();
        scenario.actions()
                .forEach(action -> events.schedule(action.atMs(), () -> {
                    if (action.atMs() <= scenario.faultsMs()) {
                        cluster.perform(action);
                    }
                }));
        deadlines.runUntil(scenario.faultsMs());
        scenario.actions().stream()
                .filter(action -> action.atMs() > scenario.faultsMs() && action.type() != ActionType.BACK_UP)
                .forEach(action -> timeline().skip(action, "it comes after faults-ms=" + scenario.faultsMs()));
        deadlines.await(
                "Progress",
                PROMISE_MS_MAX,
                "the cluster does not settle",
                () -> !cluster.clients().awaitsPromise());
        cluster.heal();
        awaitProgress();
        awaitAgreement();
        cluster.clients().checkHistory();
        checkBackup();
        if (scenario.ending() == RunEnding.RECOVERY || scenario.ending() == RunEnding.EXPORT) {
            recoverFromOneMember();
        } else {
            rest.awaitEndOfLeases();
            rest.check();
        }
        if (scenario.ending() == RunEnding.FOUNDING
                && !backup.isUsed()
                && !scenario.config().isPhysical()) {
            cluster.clients().onDisturbance();
            FoundedCluster.run(cluster.machines(), scenario, deadlines::pass);
        } else if (scenario.ending() == RunEnding.FOUNDING) {
            skipEnding("the run is physical or has a backup");
        }
        StoryFamily.storyOf(scenario).ifPresent(story -> {
            cluster.clients().onDisturbance();
            StoryPlayer.playAfter(cluster.machines(), story, scenario, deadlines::pass);
        });
    }

    private void skipEnding(String reason) {
        String word = scenario.ending().name().toLowerCase(Locale.ROOT).replace('_', '-');
        timeline().skip(Timeline.Skip.Cause.NO_ENDING, "ending=" + word, reason);
    }

    private void checkBackup() {
        if (backup.isUsed()) {
            long index = state.appliedIndex();
            deadlines.await("the backup lacks changes", () -> backup.canRestore(index));
            backup.check();
        }
    }

    /** Progress: without faults, every current member serves writes and reads. */
    private void awaitProgress() {
        Set<Machine> served = new HashSet<>();
        deadlines.await("not every member serves", () -> {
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
        deadlines.await(
                "the members do not agree",
                () -> cluster.current().allMatch(machine -> machine.appliedIndex() == state.appliedIndex()));
        cluster.current().forEach(Machine::compareState);
        deadlines.await("a watch lacks events", cluster.clients()::haveWatchesCaughtUp);
    }

    /** A trace cannot show this, because the member changes its log outside the rules of Raft. */
    private void recoverFromOneMember() {
        long revision = state.revision();
        deadlines.pass(2L * Deadlines.PROBE_MS); // until the logs have it
        List<Machine> intact = cluster.current()
                .filter(machine -> machine.isRunning() && machine.appliedIndex() == state.appliedIndex())
                .toList();
        if (!intact.isEmpty()) {
            SimulationRandom random = new SimulationRandom(scenario.seed());
            LostCluster lost = new LostCluster(state, random.pick(intact), revision);
            lost.begin(cluster.machines(), random.nextBoolean(0.5) || scenario.ending() == RunEnding.EXPORT);
            deadlines.await("the last member does not serve alone", lost::isRecovered);
            lost.check();
        } else {
            skipEnding("every member has had a fault of its disk, or has a slow machine or small queues");
        }
    }

    private String memberStates() {
        return timeline().withNames(new WaitingMembers(cluster).sentences());
    }
}
