package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * The end of some runs: the cluster is switched off, and the disks of another one go back in time. Their snapshots are
 * taken at different moments, between which lie writes, elections, compactions and at most one change of the members.
 * Then one, several or all are restored, and the members start in any order, under crashes and cut links.
 *
 * <p>{@link RollbackClient} judges the data. ServesOrSaysWhy: in the end all members serve. Only if the members have
 * changed, or some have run through the event, may they wait instead; one of them must then name the cause.
 */
public final class RolledBackCluster {
    private static final int STEP_MS = 150;
    private static final int PROGRESS_MS_MAX = 30_000;

    private final SimulationContext context;
    private final SimulationConfig config;
    private final SimulationRandom random;
    private final LongConsumer time;
    private final RollbackClient client;
    private final List<Machine> machines = new ArrayList<>();
    private final Map<Machine, Runnable> snapshots = new HashMap<>();
    private boolean haveMembersChanged;

    private RolledBackCluster(SimulationContext former, SimulationScenario scenario, LongConsumer time) {
        this.random = new SimulationRandom(~scenario.seed()).split();
        this.time = time;
        this.client = new RollbackClient(former.events());
        var members = new SimulationConfig.MemberSettings(
                random.pick(List.of(3, 3, 3, 5)),
                new RaftConfig.Timing(1, 5, 3),
                scenario.config().members().limits(),
                random.nextBoolean(0.8),
                true);
        this.config = new SimulationConfig(
                members, SimulationConfig.NetworkSettings.HEALTHY, SimulationConfig.DiskSettings.HEALTHY, false);
        ReplicatedState state = new ReplicatedState(CheckedInvariants.NONE);
        state.end();
        this.context = new SimulationContext(
                former.events(),
                new SimulatedNetwork(former.events(), random.nextLong(), config.network()),
                state,
                new SimulatedBackup(scenario.withActions(List.of()), former.events(), state),
                former.timeline(),
                ShadowCores.NONE);
    }

    /** @param time lets so many milliseconds pass */
    public static void run(List<Machine> former, SimulationScenario scenario, LongConsumer time) {
        SimulationContext context = former.get(0).context();
        context.state().end();
        former.forEach(Machine::switchOff);
        RolledBackCluster cluster = new RolledBackCluster(context, scenario, time);
        cluster.found();
        cluster.takeSnapshots();
        boolean haveAllStopped = cluster.goBack();
        cluster.disturb();
        cluster.awaitRecovery(haveAllStopped);
    }

    private void found() {
        int count = config.members().voterCount();
        for (int i = 0; i < count; i++) {
            addMachine(count).start();
        }
        requireService();
    }

    private Machine addMachine(int listedCount) {
        List<Integer> listed = IntStream.rangeClosed(1, listedCount).boxed().toList();
        Machine machine = new Machine(machines.size() + 1, config, context, random.split(), () -> Optional.of(listed));
        machine.flags().set("snapshot-count", random.pick(List.of(3, 15, 10_000)));
        machine.flags().set("snapshot-catchup-entries", random.pick(List.of(1, 5_000)));
        machines.add(machine);
        return machine;
    }

    // ---- before the event

    private void takeSnapshots() {
        Collections.rotate(machines, random.between(0, machines.size() - 1));
        for (Machine machine : List.copyOf(machines)) {
            if (random.nextBoolean(0.6)) {
                time.accept(STEP_MS);
            }
            snapshots.put(machine, machine.dataDir().takeSnapshot(random));
            // The histories part most if a majority has early snapshots.
            boolean isMajorityTaken = snapshots.size() == config.members().voterCount() / 2 + 1;
            for (int count = isMajorityTaken ? random.between(1, 2) : random.between(-1, 1); count > 0; count--) {
                advance();
            }
        }
    }

    private void advance() {
        int choice = random.between(0, 5);
        if (choice < 3) {
            machines.forEach(machine -> machine.crashFor(random.between(0, 200)));
            if (choice == 0) {
                write(random.between(400, 1_200));
            } else {
                requireService();
            }
        } else if (choice == 3 && !haveMembersChanged) {
            changeMembers();
        } else {
            write(random.between(1, 1_500));
        }
    }

    /** After two changes, each of two histories could have a majority of its own. */
    private void changeMembers() {
        requireService();
        haveMembersChanged = true;
        Machine changed = random.pick(machines);
        Machine via =
                random.pick(machines.stream().filter(other -> other != changed).toList());
        switch (random.between(0, 2)) {
            case 0 -> changed.wipe(Machine.Loss.DATA_DIR, 0);
            case 1 -> {
                long memberId = changed.dataDir().identity().orElseThrow().memberId();
                var removal = MemberRemoveRequest.newBuilder().setID(memberId).build();
                PodSet.call(via, ClusterGrpc.getMemberRemoveMethod(), removal, response -> {});
            }
            default -> {
                Machine added = addMachine(machines.size() + 1);
                var addition = MemberAddRequest.newBuilder()
                        .addPeerURLs(added.peerUrl().toString())
                        .build();
                PodSet.call(via, ClusterGrpc.getMemberAddMethod(), addition, response -> added.start());
            }
        }
        write(2 * STEP_MS);
        requireService();
    }

    // ---- the event, and after it

    /** Returns whether all members have stopped for it. */
    private boolean goBack() {
        int restoredCount = random.nextBoolean(0.6) ? snapshots.size() : random.between(1, snapshots.size());
        boolean stopsAll = restoredCount == machines.size() || random.nextBoolean(0.5);
        boolean areNewestLate = random.nextBoolean(0.6);
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            boolean isLate = areNewestLate ? i > snapshots.size() / 2 : random.nextBoolean(0.3);
            machine.allowHealing();
            if (stopsAll || i < restoredCount) {
                machine.crashFor(isLate ? random.between(700, 3_000) : random.between(0, 300));
            }
            if (i < restoredCount) {
                Objects.requireNonNull(snapshots.get(machine)).run();
                machine.onDiskBack();
            }
        }
        client.onDisksBack(stopsAll);
        return stopsAll;
    }

    private void disturb() {
        for (int count = random.between(2, 6); count > 0; count--) {
            write(random.between(1, 1_200));
            Machine machine = random.pick(machines);
            int other = random.pick(machines).number();
            int durationMs = random.between(0, 1_500);
            switch (random.between(0, 3)) {
                case 0 -> machine.crashFor(durationMs);
                case 1 -> machine.crashDuringWrite(random.between(1, 5), durationMs);
                case 2 -> machine.pause(durationMs);
                default -> context.network().setCut(machine.number(), other, true);
            }
        }
        context.network().heal();
        machines.forEach(Machine::heal);
    }

    private void awaitRecovery(boolean haveAllStopped) {
        if (awaitService()) {
            return;
        }
        boolean mayWait = haveMembersChanged || !haveAllStopped;

        if (!mayWait
                || machines.stream().allMatch(machine -> machine.hindrance().isEmpty())) {
            throw new InvariantViolation(
                    "ServesOrSaysWhy", "after disks have gone back, not every member serves: " + hindrances());
        }
    }

    private List<String> hindrances() {
        return machines.stream()
                .map(machine -> "m" + machine.number() + " says '" + machine.hindrance() + "'")
                .toList();
    }

    // ---- the client

    private void write(long durationMs) {
        for (long passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
            Machine machine = random.pick(machines);
            if (machine.acceptsCalls()) {
                client.write(machine);
                if (random.nextBoolean(0.3)) {
                    client.read(machine, () -> {});
                }
            }
            time.accept(Math.min(STEP_MS, durationMs - passedMs));
        }
    }

    private void requireService() {
        if (!awaitService()) {
            throw new InvariantViolation("Progress", "not every member serves before disks go back: " + hindrances());
        }
    }

    /** Returns whether each member of a cluster has acknowledged a write, and answered a read, in time. */
    private boolean awaitService() {
        Set<Machine> served = client.newRound();
        for (int passedMs = 0; passedMs < PROGRESS_MS_MAX; passedMs += STEP_MS) {
            machines.stream()
                    .filter(machine -> machine.acceptsCalls() && !served.contains(machine))
                    .forEach(client::write);
            time.accept(STEP_MS);
            if (served.stream()
                    .anyMatch(machine -> machine.acceptsCalls()
                            && machine.clientPort().view().members().size() <= served.size())) {
                return true;
            }
        }
        return false;
    }
}
