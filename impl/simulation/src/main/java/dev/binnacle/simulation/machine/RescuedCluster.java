package dev.binnacle.simulation.machine;

import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.membership.SurvivorRestore;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.RestoreClock;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Pods lose any number of volumes, and continue with the data of a survivor, under crashes. SurvivorKept: a member sets
 * its data aside only once, only while no member serves, and never for a survivor that has no data.
 */
final class RescuedCluster {
    private static final Instant DECIDED_AT = Instant.parse("2025-06-01T00:00:00Z");

    private final PodSet pods;
    private final SimulationRandom random;
    private final Set<Machine> withFormerData = new HashSet<>();

    RescuedCluster(PodSet pods, SimulationRandom random) {
        this.pods = pods;
        this.random = random;
    }

    void run() {
        Machine survivor = random.pick(pods.machines);
        for (Machine machine : pods.machines) {
            if (machine == survivor || random.nextBoolean(0.4)) {
                withFormerData.add(machine);
            } else {
                machine.wipe(Machine.Loss.DATA_DIR, 0);
            }
        }
        pods.requireOfServingMembers(
                view -> view.compactRevision() == RestoreClock.revisionAt(DECIDED_AT.toEpochMilli()));
        pods.machines.stream()
                .filter(machine -> !withFormerData.contains(machine))
                .findFirst()
                .ifPresent(mistaken -> {
                    restartAllFor(mistaken);
                    pods.pass(3_000);
                });
        restartAllFor(survivor);
        for (int count = random.between(0, 8); count > 0; count--) {
            pods.pass(random.between(1, 1_000));
            random.pick(pods.machines).crashFor(random.between(0, 1_000));
        }
        pods.awaitWrites("after the restore from a survivor", pods.machines);
        pods.machines.forEach(machine -> machine.crashFor(random.between(0, 500)));
        pods.awaitWrites("after a restart with the same flags", pods.machines);
    }

    private void restartAllFor(Machine survivor) {
        for (Machine machine : pods.machines) {
            machine.crashFor(random.between(0, 1_500));
            machine.flags().setInitialData(new Source(machine, survivor));
        }
    }

    /** Stands in for the files that are set aside. Of their contents, only the position in the log is restored. */
    private final class Source implements InitialData, SurvivorRestore {
        private final Machine machine;
        private final Machine survivor;
        private long formerIndex;

        Source(Machine machine, Machine survivor) {
            this.machine = machine;
            this.survivor = survivor;
        }

        @Override
        public String source() {
            return "member:" + survivorName();
        }

        @Override
        public Optional<SurvivorRestore> fromSurvivor() {
            return Optional.of(this);
        }

        @Override
        public String survivorName() {
            return "m" + survivor.number();
        }

        @Override
        public Instant decidedAt() {
            return DECIDED_AT;
        }

        @Override
        public void setAside() {
            if (!withFormerData.contains(survivor)
                    || !withFormerData.remove(machine)
                    || pods.machines.stream().anyMatch(Machine::acceptsCalls)) {
                pods.context
                        .events()
                        .fail(new InvariantViolation("SurvivorKept", "m" + machine.number() + " sets its data aside"));
            }
            formerIndex = Math.max(
                    pods.machines.size() + 1L,
                    machine.dataDir().databaseContents().appliedIndex());
            machine.dataDir().wipeLog();
            machine.dataDir().wipeDatabase();
            machine.dataDir().loseRecord(true);
        }

        @Override
        public void resume() {}

        @Override
        public void restore(List<ClusterMember> members, DataDirRecord record) throws IOException {
            MemoryBackend contents = new MemoryBackend();
            SnapshotRestore.Copied copied = SnapshotRestore.atTime(
                            empty -> new SnapshotRestore.Copied(0, 1, formerIndex, 1), DECIDED_AT.toEpochMilli(), 0)
                    .copyTo(contents);
            KeySpace keySpace = KeySpace.open(contents, StoreConfig.DEFAULT);
            keySpace.bootstrap(members);
            keySpace.markApplied(copied.appliedIndex(), copied.appliedTerm());
            contents.flush();
            machine.dataDir().fill(contents, record);
        }
    }
}
