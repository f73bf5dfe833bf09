package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;

/**
 * The end of some runs: an operator restores a backup on one, some or all machines, empties some of the others, and
 * does so in any order while the former cluster runs. RestoreKept: no member gives up restored data. OneHistory: no
 * restored member exchanges a message with a member of another history. NewNumbers: after a restore for running
 * clients, no member serves the data with a revision or a term that the former cluster can have had.
 */
public final class RestoredCluster {
    /** Time for all steps of the operator, and for the members to act on them. */
    public static final int DURATION_MS = 12_000;

    private static final long FORMER_NUMBER_MAX = 1_000_000;
    private static final int STEP_MS_MAX = 1_500;
    private static final byte[] KEY = "only in the backup".getBytes(UTF_8);

    private final List<Machine> machines;
    private final SimulationRandom random;
    private boolean isForRunningClients;

    /** @param machines the founders of the cluster, which must still be all of its members */
    public RestoredCluster(List<Machine> machines, SimulationRandom random) {
        this.machines = machines;
        this.random = random;
    }

    public void begin() {
        machines.get(0).context().state().end();
        List<Machine> rest = new ArrayList<>(machines);
        Machine surelyRestored = random.pick(machines);
        long delayMs = 0;
        while (!rest.isEmpty()) {
            Machine machine = rest.remove(random.between(0, rest.size() - 1));
            int choice = machine == surelyRestored ? 0 : random.between(0, 3);
            delayMs += random.nextBoolean(0.5) ? 0 : random.between(0, STEP_MS_MAX);
            long downMs = random.between(0, STEP_MS_MAX);
            machine.context().events().schedule(delayMs, () -> {
                if (choice == 0) {
                    restore(machine, downMs);
                } else if (choice < 3) {
                    machine.wipe(Machine.Loss.DATA_DIR, downMs);
                }
            });
        }
        isForRunningClients = random.nextBoolean(0.75);
        for (int atMs = 0; atMs < DURATION_MS; atMs += STEP_MS_MAX) {
            machines.get(0).context().events().schedule(atMs, () -> machines.forEach(this::checkNumbers));
        }
    }

    private void checkNumbers(Machine machine) {
        if (isForRunningClients
                && machine.acceptsCalls()
                && hasKeyOfBackup(machine.clientPort().view())) {
            long revision = machine.clientPort().view().compactRevision();
            long term = machine.dataDir().databaseContents().appliedTerm();
            if (Math.min(revision, term) <= FORMER_NUMBER_MAX) {
                throw new InvariantViolation(
                        "NewNumbers",
                        "m" + machine.number() + " serves from revision " + revision + " on, in term " + term);
            }
        }
    }

    /** The operator restores the machines that the restored members have not accepted. */
    public void finish() {
        List<Machine> restored = machines.stream()
                .filter(machine -> machine.dataDir().isRestored())
                .toList();
        for (Machine machine : machines) {
            long memberId = stateOf(machine).identity().memberId();
            if (!restored.contains(machine) && restored.stream().noneMatch(other -> other.hasMet(memberId))) {
                restore(machine, 0);
            }
        }
    }

    /** Whether every member serves the restored data, and knows that all members have started. */
    public boolean isRestored() {
        machines.forEach(this::checkNumbers);
        return machines.stream()
                .allMatch(machine ->
                        machine.acceptsCalls() && hasBackup(machine.clientPort().view()));
    }

    static MemoryBackend backupFor(List<ClusterMember> members) {
        MemoryBackend contents = new MemoryBackend();
        contents.append(2, 0, new MvccKeyValue(KEY, 2, 2, 1, KEY, 0));
        KeySpace keySpace = KeySpace.open(contents, StoreConfig.DEFAULT);
        keySpace.bootstrap(members);
        keySpace.markApplied(members.size() + 1L, 1);
        contents.flush();
        return contents;
    }

    private static boolean hasBackup(View view) {
        return view.members().stream().allMatch(ClusterMember::hasStarted) && hasKeyOfBackup(view);
    }

    static boolean hasKeyOfBackup(View view) {
        return view.range(RangeQuery.single(KEY)).result() instanceof Result.Range range && range.count() == 1;
    }

    private void restore(Machine machine, long downMs) {
        InitialState state = stateOf(machine);
        MemoryBackend contents = backupFor(state.members());
        if (isForRunningClients) {
            RestoredRevision.markProvisional(contents);
            contents.markApplied(contents.appliedIndex(), contents.appliedTerm());
            contents.flush();
        }
        machine.wipe(Machine.Loss.DATA_DIR, downMs);
        machine.dataDir()
                .restore(
                        contents,
                        DataDirRecord.create(
                                random,
                                0,
                                DataDirRecord.Origin.RESTORED,
                                DataDirRecord.urlsOfOthers(
                                        state.members(), state.identity().memberId())));
    }

    private InitialState stateOf(Machine machine) {
        try {
            return InitialState.ofNewCluster(machine.flags()
                    .config(machines.stream().map(Machine::number).toList(), false)
                    .replica());
        } catch (StartException e) {
            throw new IllegalStateException("the founders have started with these flags before", e);
        }
    }
}
