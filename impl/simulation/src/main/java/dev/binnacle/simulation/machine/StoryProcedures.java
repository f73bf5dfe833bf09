package dev.binnacle.simulation.machine;

import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.store.storage.MemoryBackend;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the operator of a story does to volumes and flags, and what that means for the judge. */
final class StoryProcedures {
    private final StoryCluster cluster;
    private final StoryJudge judge;
    private final List<Map<Machine, SimulatedDataDir.Snapshot>> moments = new ArrayList<>();
    private final Map<Machine, SimulatedRescue> rescues = new HashMap<>();

    StoryProcedures(StoryCluster cluster) {
        this.cluster = cluster;
        this.judge = cluster.judge;
    }

    void takeSnapshots() {
        Map<Machine, SimulatedDataDir.Snapshot> snapshots = new HashMap<>();
        cluster.machines.forEach(
                machine -> snapshots.put(machine, machine.dataDir().takeSnapshot(cluster.random)));
        moments.add(snapshots);
    }

    private SimulatedDataDir.Snapshot snapshotOf(Machine machine, char moment) {
        int position = Character.isDigit(moment) ? moment - '0' : moments.size() - 1 - ('z' - moment);
        return Objects.requireNonNull(moments.get(position).get(machine));
    }

    void goBack(List<String> choices) {
        for (Machine machine : cluster.machines) {
            String choice = choices.get(machine.number() - 1);
            machine.allowHealing();
            if (!choice.equals("--")) {
                cluster.stop(machine);
                machine.goBack(
                        snapshotOf(machine, choice.charAt(0)), snapshotOf(machine, choice.charAt(1)), cluster.random);
            }
        }
        judge.onRestore(List.of());
        if (!cluster.running().isEmpty()) {
            judge.ignoreReadsUntilNextWrite();
        }
    }

    /** A member that lags behind the one without marks may have to heal too. */
    void loseMarks(Machine machine) {
        cluster.stop(machine);
        machine.dataDir().loseLineage();
        cluster.machines.forEach(Machine::allowHealing);
    }

    void empty(List<Machine> machines) {
        machines.forEach(this::wipe);
        if (2 * machines.size() > cluster.machines.size()) {
            judge.onRestore(List.of());
        }
    }

    private void wipe(Machine machine) {
        cluster.stop(machine);
        machine.wipe(Machine.Loss.DATA_DIR, 0);
    }

    /** @param choices for each member r, e or -, as the step restore has them */
    void restore(String choices, boolean isForClients) {
        MemoryBackend backup = snapshotOf(cluster.machine(1), '0').database().contents();
        for (Machine machine : cluster.machines) {
            char choice = choices.charAt(machine.number() - 1);
            if (choice != '-') {
                wipe(machine);
            }
            if (choice == 'r') {
                SimulatedRestore.toDataDir(backup, machine, cluster.machines, isForClients, cluster.random);
            }
        }
        judge.onRestore(choices.equals("rrr") ? SimulatedRestore.keysOf(backup) : List.of());
        if (isForClients && choices.matches("r*e?r*")) { // two empty members may found a cluster of their own
            judge.requireNewNumbers();
        }
    }

    /** If the cluster runs, the order gives up no write. */
    void rescue(Machine survivor) {
        cluster.pass(1_500); // an order names a whole second, and comes after the event
        Instant decidedAt = Instant.ofEpochMilli(SimulatedProcess.FIRST_WALL_TIME_MS
                        + cluster.context.events().nowMs())
                .truncatedTo(ChronoUnit.SECONDS);
        for (Machine machine : cluster.machines) {
            rescues.put(machine, new SimulatedRescue(machine, survivor, cluster.machines, decidedAt));
            machine.flags().fixState("auto");
        }
        setRescueFlag(true);
        if (cluster.running().isEmpty()) {
            judge.onRestore(SimulatedRestore.keysOf(survivor.dataDir().withWholeLog()));
            judge.requireNewNumbers();
        }
    }

    /** Takes effect at the next start of each member. */
    void setRescueFlag(boolean isSet) {
        rescues.forEach((machine, rescue) -> machine.flags().setInitialData(isSet ? rescue : InitialData.NONE));
    }

    // ---- the remedies of the manual

    /** For members beside a majority that serves. Members of another cluster stop first, so that none is their peer. */
    void emptyToHeal(List<Machine> waiting) {
        waiting.forEach(this::wipe);
    }

    /** If no member serves: a rescue of the member with the newest acknowledged write, which must keep all of them. */
    void beginAgain() {
        cluster.runOnly(List.of());
        List<String> acknowledged = judge.acknowledgedKeys();
        Comparator<Machine> byWrites = Comparator.comparing(machine ->
                SimulatedRestore.keysOf(machine.dataDir().withWholeLog()).containsAll(acknowledged));
        List<Machine> intact = cluster.machines.stream()
                .filter(machine -> machine.dataDir().isWhole())
                .toList();
        if (intact.isEmpty()) {
            restore("r".repeat(cluster.machines.size()), true);
            return;
        }
        cluster.machines.stream().filter(machine -> !intact.contains(machine)).forEach(this::wipe);
        rescue(Collections.max(intact, byWrites));
        judge.onRestore(acknowledged);
    }
}
