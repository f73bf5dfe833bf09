package dev.binnacle.simulation.machine;

import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The flag of a rescue on one machine. It stands in for the files that are set aside. SurvivorKept: a member sets its
 * data aside only once for an order, only while no member serves, and never for a survivor that has no data.
 */
final class SimulatedRescue implements InitialData {
    private final Machine machine;
    private final Machine survivor;
    private final List<Machine> all;
    private final Instant decidedAt;
    private final Runnable beforeSetAside;
    private @Nullable MemoryBackend setAside;
    private boolean isRestored;
    private InitialData backup = InitialData.NONE;

    SimulatedRescue(Machine machine, Machine survivor, List<Machine> all, Instant decidedAt, Runnable beforeSetAside) {
        this.beforeSetAside = beforeSetAside;
        this.machine = machine;
        this.survivor = survivor;
        this.all = all;
        this.decidedAt = decidedAt;
    }

    void setBackup(InitialData ofMachine) {
        backup = ofMachine;
    }

    @Override
    public Optional<String> laterBackup(DataDirRecord record) {
        return backup.laterBackup(record);
    }

    @Override
    public String source() {
        return "member:" + MemberFlags.nameOf(survivor.number()) + "@" + decidedAt;
    }

    @Override
    public Optional<Rescue> rescue() {
        return Optional.of(new Rescue(MemberFlags.nameOf(survivor.number()), decidedAt.toEpochMilli()));
    }

    @Override
    public Optional<String> obstacle() {
        return setAside == null || isRestored
                ? Optional.of("--initial-restore asks for the data of this member, which has none")
                : Optional.empty();
    }

    @Override
    public void setAsideForRescue() {
        if (setAside != null || !survivor.dataDir().isWhole() || all.stream().anyMatch(Machine::acceptsCalls)) {
            machine.context()
                    .events()
                    .fail(new InvariantViolation("SurvivorKept", "m" + machine.number() + " sets its data aside"));
        }
        beforeSetAside.run();
        setAside = machine.dataDir().withWholeLog();
        machine.dataDir().wipeLog();
        machine.dataDir().wipeDatabase();
        machine.dataDir().loseRecord(true);
    }

    @Override
    public void restore(List<ClusterMember> members, DataDirRecord record) throws IOException {
        long nowMs =
                SimulatedProcess.FIRST_WALL_TIME_MS + machine.context().events().nowMs() + machine.clockJumpMs();
        SnapshotRestore.Contents contents = SnapshotRestore.atTime(
                SimulatedRestore.contentsOf(Objects.requireNonNull(setAside)),
                Math.max(nowMs, decidedAt.toEpochMilli()),
                0);
        machine.dataDir().fill(SimulatedRestore.databaseOf(contents, members, RevisionBump.NONE), record);
        isRestored = true;
    }
}
