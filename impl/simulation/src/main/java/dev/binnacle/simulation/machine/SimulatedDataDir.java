package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.raft.Entry;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The disk of a machine: its log and its database, which outlive the processes. */
final class SimulatedDataDir {
    private static final double CALL_FAILURE = 0.1;

    private final Machine machine;
    private ModelledLog log = new ModelledLog();
    private SimulatedDatabase database = new SimulatedDatabase();
    private ObservedServer server;

    private final Map<Part, byte[]> small = new EnumMap<>(Part.class);
    private @Nullable Volume unmounted;
    private boolean wasReplacedSinceUnmount;
    private long failingUntilMs;
    private boolean isRestored;
    private boolean hasLostData;
    private boolean hasLostRecord;
    private boolean isFull;

    SimulatedDataDir(Machine machine) {
        this.machine = machine;
        this.server = new ObservedServer(machine.context(), log);
    }

    SimulatedFiles logFiles() {
        return log.files();
    }

    ObservedServer server() {
        return server;
    }

    void setFull(boolean full) {
        isFull = full;
        log.files().setFull(full);
    }

    boolean isFull() {
        return isFull;
    }

    /** The process has ended. The database keeps what was flushed, and the entries after it up to a random one. */
    void onProcessEnd(boolean isPowerLost, SimulationRandom random) {
        if (isPowerLost) {
            log.files().crash(random);
        }
        database.crash(random);
        server.onDown();
    }

    // ---- loss of data

    /** The former server stays known to the invariants, with what it had confirmed. */
    void wipeLog() {
        server.onDown();
        small.remove(Part.LOG);
        log = new ModelledLog();
        log.files().setFull(isFull);
        server = new ObservedServer(machine.context(), log);
        hasLostData = true;
    }

    /** From now on the history of this data dir is its own, and the invariants of the cluster do not apply to it. */
    void leaveCluster() {
        server = new ObservedServer(machine.context(), log);
    }

    MemoryBackend databaseContents() {
        return database.contents();
    }

    void wipeDatabase() {
        small.remove(Part.DATABASE);
        database = new SimulatedDatabase();
        isRestored = false;
        hasLostData = true;
    }

    /** @param isDeleted false if only a bit flips */
    void loseRecord(boolean isDeleted) {
        byte[] record = isDeleted ? small.remove(Part.RECORD) : small.get(Part.RECORD);
        if (record != null && !isDeleted) {
            record[record.length / 2] ^= 1;
        }

        hasLostRecord = true;
        hasLostData = true;
    }

    /** The files on a volume that is not mounted: the log, or the whole data dir. */
    private record Volume(
            boolean isWhole,
            ModelledLog log,
            ObservedServer server,
            SimulatedDatabase database,

            Map<Part, byte[]> small) {}

    /** Leaves an empty mount point. No process may run. */
    void unmount(boolean isWhole) {
        unmounted = new Volume(isWhole, log, server, database, new EnumMap<>(small));
        wasReplacedSinceUnmount = false;
        wipeLog();
        if (isWhole) {
            wipeDatabase();
            loseRecord(true);
        }
    }

    boolean isUnmounted() {
        return unmounted != null;
    }

    /** Whether the member may have files open that the volume would hide. */
    boolean usesMountPoint() {
        return unmounted != null && (unmounted.isWhole || wasReplacedSinceUnmount);
    }

    /** Whether the member has healed into the mount point, so that the return of the volume is another loss. */
    boolean wasReplacedSinceUnmount() {
        return wasReplacedSinceUnmount;
    }

    void forgetVolume() {
        unmounted = null;
    }

    /** The volume returns with its old content, and hides what the member has written to the mount point. */
    void mount() {
        Volume volume = Objects.requireNonNull(unmounted);
        unmounted = null;
        server.onDown();
        log = volume.log;
        log.files().setFull(isFull);
        log.files().failForce(0);
        server = volume.server;
        small.compute(Part.LOG, (part, hidden) -> volume.small.get(part));
        if (volume.isWhole) {
            database = volume.database;
            small.compute(Part.RECORD, (part, hidden) -> volume.small.get(part));
            small.compute(Part.DATABASE, (part, hidden) -> volume.small.get(part));
        }
        hasLostData = true; // the cluster may have replaced this data dir
    }

    /** The volume of the log, and that of all other files, at one moment. */
    record Snapshot(ModelledLog log, SimulatedDatabase database, Map<Part, byte[]> small) {}

    Snapshot takeSnapshot(SimulationRandom random) {
        return new Snapshot(log.copy(random), database.copy(), new EnumMap<>(small));
    }

    void goBack(Snapshot ofLog, Snapshot ofData, SimulationRandom random) {
        wipeLog();
        log = ofLog.log.copy(random);
        server = new ObservedServer(machine.context(), log);
        database = ofData.database.copy();
        small.clear();
        small.putAll(ofData.small);
        small.compute(Part.LOG, (part, replaced) -> ofLog.small.get(part));
    }

    void loseLineage() {
        small.remove(Part.LINEAGE);
    }

    /** The restored data has been used since, so the member may heal like any other. */
    void allowHealing() {
        isRestored = false;
    }

    /** Whether there is data, and the log continues the database. That may be empty after a crash. */
    boolean isWhole() {
        long appliedIndex = database.contents().appliedIndex();
        return appliedIndex >= log.confirmed().base().index() && (appliedIndex > 0 || hasFirstEntries());
    }

    /** A copy of the database to which all entries of the log are applied, as a rescue does it. */
    MemoryBackend withWholeLog() {
        MemoryBackend copy = database.copy().contents();
        LogContents contents = log.confirmed();
        KeySpace keySpace = KeySpace.open(copy, StoreConfig.DEFAULT);
        long lastTerm = contents.base().term();
        for (Entry entry : contents.entries()) {
            if (entry.index() == keySpace.appliedIndex() + 1 && lastTerm == copy.appliedTerm()) {
                StoppedMember.apply(entry, keySpace);
            }
            lastTerm = entry.term();
        }
        return copy;
    }

    /** Until then, some of the calls with which a member looks at its files or creates them fail. */
    void failCallsUntil(long timeMs) {
        failingUntilMs = timeMs;
    }

    /** Writes what {@code binnacle restore} writes. No process may run. */
    void restore(MemoryBackend contents, DataDirRecord restored) {
        wipeLog();
        wipeDatabase();
        fill(contents, restored);
        isRestored = true;
    }

    /** Gives an empty data dir a database and its record. */
    void fill(MemoryBackend contents, DataDirRecord restored) {
        database.open();
        database.replace(contents);
        small.put(Part.RECORD, restored.encode());
        small.put(Part.DATABASE, restored.label().encode());
    }

    /** Writes the log and the record of a move from etcd. Neither part has a label yet. No process may run. */
    void move(WalIdentity identity, LogContents contents, DataDirRecord moved) {
        boolean hadLostData = hasLostData;
        wipeLog();
        hasLostData = hadLostData;
        try (WriteAheadLog written = log.open(identity, () -> {}, () -> true)) {
            if (contents.base().index() > 0) {
                written.resetTo(contents.base());
            }
            written.append(contents.hardState(), contents.entries());
            written.force();
        }
        small.clear();
        small.put(Part.RECORD, moved.encode());
    }

    LogContents logContents() {
        return log.confirmed();
    }

    Optional<WalIdentity> identity() {
        return log.identity();
    }

    boolean isRestored() {
        return isRestored;
    }

    /** Whether the log has the entries with which an empty cluster begins. */
    boolean hasFirstEntries() {
        return log.confirmed().base().index() == 0 && !log.confirmed().entries().isEmpty();
    }

    void damageDatabase() {
        database.damage();
        hasLostData = true;
    }

    void flipBit(long bit) {
        hasLostData |= log.files().flipBit(bit);
    }

    /** Whether data was lost that the member has not replaced. It need not have noticed. */
    boolean hasLostData() {
        return hasLostData;
    }

    /** Whether it has forgotten the data dirs of the others, and they refuse it for its new id. */
    boolean hasLostRecord() {
        return hasLostRecord;
    }

    /** Whether the member has stored the data dir id of that member. */
    boolean hasMet(long memberId) {
        return new String(small.getOrDefault(Part.RECORD, new byte[0]), UTF_8)
                .contains("peer " + Long.toHexString(memberId));
    }

    Handle open(SimulatedProcess process) {
        return new Handle(process);
    }

    /** The data dir as one process sees it. */
    final class Handle implements MemberFiles<DurableBackend> {
        private final SimulatedProcess process;

        private Handle(SimulatedProcess process) {
            this.process = process;
        }

        ObservedServer server() {
            return server;
        }

        @Override
        public void prepare() {}

        @Override
        public Optional<WalIdentity> identityOfLog() throws IOException {
            maybeFail();
            return log.identity();
        }

        @Override
        public WriteAheadLog openLog(WalIdentity identity) throws IOException {
            maybeFail();
            return log.open(identity, machine::beforeForce, process::isAlive);
        }

        @Override
        public DurableBackend openDatabase() {
            ObservedServer owner = server;
            database.open();
            return new SimulatedBackend(database, new SimulatedBackend.Surroundings() {
                private final SimulatedExecutor thread = process.newExecutor("backend");

                @Override
                public void later(long delayMs, Runnable task) {
                    var _ = thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
                }

                @Override
                public boolean isAlive() {
                    return process.isAlive();
                }

                @Override
                public boolean failsRequest() {
                    return isFull
                            || process.random()
                                    .nextBoolean(machine.diskSettings().requestFailure() / 4);
                }

                @Override
                public int nextFlushMs() {
                    return process.random().between(10, 2_000);
                }

                @Override
                public void onApplied(AppliedWrites writes) {
                    process.events().check(() -> machine.context().state().onApplied(owner, writes));
                }
            });
        }

        @Override
        public SmallFile file(Part part) {
            return new SmallFile() {
                @Override
                public Optional<byte[]> read() throws IOException {
                    maybeFail();
                    return Optional.ofNullable(small.get(part));
                }

                @Override
                public void write(byte[] bytes) throws IOException {
                    beforeWrite();
                    small.put(part, bytes);
                }
            };
        }

        @Override
        public void deleteSetAside() {}

        private void maybeFail() throws IOException {
            if (process.events().nowMs() < failingUntilMs && process.random().nextBoolean(CALL_FAILURE)) {
                throw new IOException("Too many open files");
            }
        }

        private void beforeWrite() throws IOException {
            maybeFail();
            machine.beforeForce();
            if (isFull || !process.isAlive() || machine.isLosingPower()) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public boolean hasDatabase() throws IOException {
            maybeFail();
            return database.exists();
        }

        /** The power may fail between the log and the database. */
        @Override
        public void setAside(boolean keepsFiles) throws IOException {
            maybeFail();
            if (isRestored) {
                process.events()
                        .fail(new InvariantViolation(
                                "RestoreKept", "m" + machine.number() + " gives up restored data"));
            }
            machine.requireLoss();
            wasReplacedSinceUnmount = true;
            wipeLog();
            machine.beforeForce();
            if (machine.isLosingPower()) {
                throw new IOException("the power is off");
            }
            wipeDatabase();
            hasLostData = false;
            hasLostRecord = false;
        }

        @Override
        public List<ClusterMember> readMembers() {
            try (DurableBackend backend = openDatabase()) {
                return backend.applied().members();
            }
        }

        @Override
        public DiskSpace diskSpace() {
            long sizeBytes = 1L << 40;
            return new DiskSpace(sizeBytes, isFull ? 0 : sizeBytes);
        }
    }
}
