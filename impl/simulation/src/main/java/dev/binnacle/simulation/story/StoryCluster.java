package dev.binnacle.simulation.story;

import dev.binnacle.raft.RaftConfig;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.OperatedMachine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.ShadowCores;
import dev.binnacle.simulation.machine.SimulatedBackup;
import dev.binnacle.simulation.machine.SimulatedNetwork;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/** The machines of a story, on a network of their own, and the time in which its client uses them. */
final class StoryCluster {
    static final int PROGRESS_MS_MAX = 30_000;
    private static final int STEP_MS = 150;
    private static final int PATIENCE_MS = 60 * STEP_MS;

    final List<OperatedMachine> machines = new ArrayList<>();
    final Set<OperatedMachine> removed = new LinkedHashSet<>();

    /** The machines that a fault has restarted, in an order that the operator has not chosen. */
    final Set<OperatedMachine> crashed = new LinkedHashSet<>();

    final SimulationContext context;
    final SimulationRandom random;
    final StoryJudge judge;
    private final Story story;
    private final SimulationConfig config;
    private final LongConsumer time;
    private final Set<OperatedMachine> retired = new LinkedHashSet<>();
    private final Set<OperatedMachine> running = new LinkedHashSet<>();

    private Runnable onLongWait = () -> {};

    /** @param time lets so many milliseconds pass */
    StoryCluster(Story story, SimulationScenario scenario, EventQueue events, Timeline timeline, LongConsumer time) {
        this.story = story;
        this.time = time;
        this.random = new SimulationRandom(~scenario.seed()).split();
        this.judge = new StoryJudge(events);
        var members = new SimulationConfig.MemberSettings(
                story.founderCount(),
                new RaftConfig.Timing(1, 5, 3),
                scenario.config().members().limits(),
                scenario.config().members().usesPreVote(),
                true);
        this.config = new SimulationConfig(
                members, SimulationConfig.NetworkSettings.HEALTHY, SimulationConfig.DiskSettings.HEALTHY, false);
        ReplicatedState state = new ReplicatedState(CheckedInvariants.NONE);
        state.end();
        this.context = new SimulationContext(
                events,
                new SimulatedNetwork(events, random.nextLong(), config.network()),
                state,
                new SimulatedBackup(scenario.withActions(List.of()), events, state),
                timeline,
                ShadowCores.NONE);
    }

    /** @param remedy runs when members have not served for nine seconds */
    void onLongWait(Runnable remedy) {
        onLongWait = remedy;
    }

    OperatedMachine addMachine(String state) {
        OperatedMachine machine = new OperatedMachine(machines.size() + 1, config, context, random);
        machine.setState(state);
        machine.setFlag("snapshot-count", story.compacts() ? 3 : 10_000);
        machine.setFlag("snapshot-catchup-entries", story.compacts() ? 1 : 5_000);
        machines.add(machine);
        return machine;
    }

    /** The {@code --initial-cluster} of these machines lists today's members. */
    void listMembersIn(List<OperatedMachine> chosen) {
        chosen.forEach(machine -> machine.setList(members()));
    }

    /** The machines that must serve. */
    List<OperatedMachine> members() {
        return machinesInUse().stream().filter(each -> !removed.contains(each)).toList();
    }

    /** With the removed members that the operator has not stopped for good. */
    List<OperatedMachine> machinesInUse() {
        return machines.stream().filter(each -> !retired.contains(each)).toList();
    }

    void retire(OperatedMachine machine) {
        stop(machine);
        retired.add(machine);
    }

    OperatedMachine machine(int number) {
        return machines.get(number - 1);
    }

    List<OperatedMachine> running() {
        return List.copyOf(running);
    }

    void stop(OperatedMachine machine) {
        running.remove(machine);
        machine.switchOff();
    }

    /** Stops all others. Those of them that run already keep their processes. */
    void runOnly(Collection<OperatedMachine> chosen) {
        running().stream().filter(machine -> !chosen.contains(machine)).forEach(this::stop);
        chosen.stream().filter(running::add).forEach(OperatedMachine::switchOn);
    }

    void pass(long durationMs) {
        time.accept(durationMs);
    }

    void write(int count) {
        for (int i = 0; i < count; i++) {
            List<OperatedMachine> open =
                    running.stream().filter(OperatedMachine::acceptsCalls).toList();
            if (!open.isEmpty()) {
                judge.write(open.get(i % open.size()));
            }
            pass(10);
        }
        pass(STEP_MS);
    }

    /** Returns those of the expected machines that have not acknowledged a write and answered a read in time. */
    List<OperatedMachine> awaitService(Collection<OperatedMachine> expected, int limitMs) {
        Set<OperatedMachine> served = judge.newRound();
        for (int passedMs = 0; passedMs < limitMs && !served.containsAll(expected); passedMs += STEP_MS) {
            if (passedMs == PATIENCE_MS) {
                onLongWait.run();
            }
            boolean isTurnOfAll = passedMs % (8 * STEP_MS) == 0; // a member may lose a write after it has served
            running.stream()
                    .filter(machine -> machine.acceptsCalls() && (isTurnOfAll || !served.contains(machine)))
                    .forEach(judge::write);
            pass(STEP_MS);
        }
        return expected.stream().filter(machine -> !served.contains(machine)).toList();
    }

    void requireService(Collection<OperatedMachine> expected, String occasion) {
        if (!awaitService(expected, PROGRESS_MS_MAX).isEmpty()) {
            throw new InvariantViolation("Progress", "not every member serves " + occasion + ": " + hindrances());
        }
    }

    List<String> hindrances() {
        return running.stream()
                .map(machine -> "m" + machine.number() + " says '" + machine.hindrance() + "'")
                .toList();
    }

    /** Crashes, pauses and cut links among the running machines, under writes and reads. */
    void disturb() {
        for (int count = random.between(0, 3); count > 0 && !running.isEmpty(); count--) {
            OperatedMachine chosen = random.pick(running());
            Machine machine = chosen.machine();
            int durationMs = random.between(0, 1_500);
            switch (random.between(0, 3)) {
                case 0 -> {
                    crashed.add(chosen);
                    machine.crashFor(durationMs);
                }
                case 1 -> {
                    crashed.add(chosen);
                    machine.crashDuringWrite(random.between(1, 5), durationMs);
                }
                case 2 -> machine.pause(durationMs);
                default ->
                    context.network()
                            .setCut(machine.number(), random.pick(machines).number(), true);
            }
            write(random.between(1, 4));
            running.stream().filter(OperatedMachine::acceptsCalls).forEach(each -> judge.read(each, () -> {}));
            pass(random.between(1, 1_000));
        }
        context.network().heal();
        running.forEach(each -> each.machine().heal());
    }
}
