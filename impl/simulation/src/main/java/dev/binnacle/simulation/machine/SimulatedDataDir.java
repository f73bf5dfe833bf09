package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.datadir.DiskSpace;
import dev.binnacle.datadir.MemberFiles;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The disk of a machine: its log and its database, which outlive the processes. */
final class SimulatedDataDir {
    private final Machine machine;
    private ModelledLog log = new ModelledLog();
    private SimulatedDatabase database = new SimulatedDatabase();
    private ObservedServer server;
    private byte @Nullable [] record;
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
        log = new ModelledLog();
        log.files().setFull(isFull);
        server = new ObservedServer(machine.context(), log);
        hasLostData = true;
    }

    /** From now on the history of this data dir is its own, and the invariants of the cluster do not apply to it. */
    void leaveCluster() {
        server = new ObservedServer(machine.context(), log);
    }

    void wipeDatabase() {
        database = new SimulatedDatabase();
        hasLostData = true;
    }

    /** @param isDeleted false if only a bit flips */
    void loseRecord(boolean isDeleted) {
        if (record != null && !isDeleted) {
            record[record.length / 2] ^= 1;
        }
        record = isDeleted ? null : record;
        hasLostRecord = true;
        hasLostData = true;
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
        return record != null && new String(record, UTF_8).contains("peer " + Long.toHexString(memberId));
    }

    Handle open(SimulatedProcess process) {
        return new Handle(process);
    }

    /** The data dir as one process sees it. */
    final class Handle implements MemberFiles {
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
        public Optional<WalIdentity> identityOfLog() {
            return log.identity();
        }

        @Override
        public WriteAheadLog openLog(WalIdentity identity) {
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
                    var unused = thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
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
        public Optional<byte[]> readRecord() {
            return Optional.ofNullable(record);
        }

        @Override
        public void writeRecord(byte[] bytes) throws IOException {
            machine.beforeForce();
            if (isFull || !process.isAlive() || machine.isLosingPower()) {
                throw new IOException("No space left on device");
            }
            record = bytes;
        }

        @Override
        public boolean hasDatabase() {
            return database.exists();
        }

        /** The power may fail between the log and the database. */
        @Override
        public void setAside(boolean keepsFiles) throws IOException {
            machine.requireLoss();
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
        public DiskSpace diskSpace() {
            long sizeBytes = 1L << 40;
            return new DiskSpace(sizeBytes, isFull ? 0 : sizeBytes);
        }
    }
}
