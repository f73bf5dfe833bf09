package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.IdentityFile;
import dev.binnacle.wal.log.PlainFileLog;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The production log on simulated files, with a model of the contents that it has confirmed. After a crash the log must
 * have one of the states that it went through, and none older than the last confirmed one.
 */
final class ModelledLog {
    private static final int SEGMENT_BYTES = 8_000;
    private static final LogContents EMPTY =
            new LogContents(HardState.INITIAL, new SnapshotMeta(0, 0, Membership.EMPTY), List.of());

    private SimulatedFiles files = new SimulatedFiles();
    private final List<UnaryOperator<LogContents>> unconfirmed = new ArrayList<>();
    private LogContents confirmed = EMPTY;
    private LogContents beforeReset = EMPTY;

    SimulatedFiles files() {
        return files;
    }

    ModelledLog copy(SimulationRandom random) {
        ModelledLog copy = new ModelledLog();
        copy.files = files.copy(random);
        copy.confirmed = confirmed;
        copy.unconfirmed.addAll(unconfirmed);
        return copy;
    }

    LogContents confirmed() {
        return confirmed;
    }

    /** The contents that the newest snapshot from a leader has replaced. */
    LogContents beforeReset() {
        return beforeReset;
    }

    Optional<WalIdentity> identity() {
        try {
            return IdentityFile.read(files, SimulatedFiles.DIRECTORY).map(IdentityFile::identity);
        } catch (IOException e) {
            throw new WalException(WalException.Reason.DISK_FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * @param beforeForce may cut the power
     * @param isUsable false once the process has ended; then the log does not touch its files
     * @throws WalException if the log cannot be opened, because it is damaged or the disk is full
     */
    WriteAheadLog open(WalIdentity identity, Runnable beforeForce, BooleanSupplier isUsable) {
        var config = new WalConfig(SimulatedFiles.DIRECTORY, identity, SEGMENT_BYTES, WalConfig.BLOCK_BYTES_MIN);
        WriteAheadLog log = PlainFileLog.open(config, files);
        RecoveredLog recovered = log.recovered();
        LogContents found = new LogContents(recovered.hardState(), recovered.snapshot(), recovered.entries());
        if (!isPossible(found)) {
            throw new InvariantViolation(
                    "LogKept", "after a crash the log holds " + found + ", confirmed was " + confirmed);
        }
        unconfirmed.clear();
        confirmed = found; // every later start must find at least this
        return new OpenLog(log, beforeForce, isUsable);
    }

    private boolean isPossible(LogContents found) {
        LogContents possible = confirmed;
        for (UnaryOperator<LogContents> change : unconfirmed) {
            if (found.isSame(possible)) {
                return true;
            }
            possible = change.apply(possible);
        }
        return found.isSame(possible);
    }

    private void confirm() {
        unconfirmed.forEach(change -> confirmed = change.apply(confirmed));
        unconfirmed.clear();
    }

    private final class OpenLog implements WriteAheadLog {
        private final WriteAheadLog log;
        private final Runnable beforeForce;
        private final BooleanSupplier isUsable;

        OpenLog(WriteAheadLog log, Runnable beforeForce, BooleanSupplier isUsable) {
            this.log = log;
            this.beforeForce = beforeForce;
            this.isUsable = isUsable;
        }

        /**
         * The commit index never includes an entry that is not there yet, because it would then apply to the entry that
         * is being replaced. spec: Raft!Crash.
         */
        @Override
        public void append(@Nullable HardState hardState, EntryBatch batch) {
            requireUsable();
            List<Entry> entries = batch.toList();
            if (hardState != null && !entries.isEmpty()) {
                long commitIndex =
                        Math.min(hardState.commitIndex(), entries.get(0).index() - 1);
                unconfirmed.add(
                        contents -> contents.with(new HardState(hardState.term(), hardState.votedFor(), commitIndex)));
            }
            entries.forEach(entry -> unconfirmed.add(contents -> contents.with(List.of(entry))));
            if (hardState != null) {
                unconfirmed.add(contents -> contents.with(hardState));
            }
            log.append(hardState, batch);
        }

        @Override
        public void force() {
            makeDurable(log::force);
        }

        @Override
        public void recordSnapshot(SnapshotMeta snapshot, long deletableThroughIndex) {
            requireUsable();
            unconfirmed.add(contents -> contents.compactedTo(snapshot));
            makeDurable(() -> log.recordSnapshot(snapshot, deletableThroughIndex));
        }

        @Override
        public void resetTo(SnapshotMeta snapshot) {
            requireUsable();
            unconfirmed.add(contents -> {
                beforeReset = contents;
                return contents.resetTo(snapshot);
            });
            makeDurable(() -> log.resetTo(snapshot));
        }

        private void makeDurable(Runnable write) {
            requireUsable();
            beforeForce.run();
            write.run();
            confirm();
        }

        private void requireUsable() {
            if (!isUsable.getAsBoolean()) {
                throw new WalException(WalException.Reason.DISK_FAILED, "the process has ended", null);
            }
        }

        @Override
        public void flush() {
            requireUsable();
            log.flush();
        }

        @Override
        public RecoveredLog recovered() {
            return log.recovered();
        }

        @Override
        public List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException {
            return log.read(fromIndex, throughIndex, sizeBytesMax);
        }

        @Override
        public boolean verifyNext(int sizeBytesMax) throws IOException {
            return log.verifyNext(sizeBytesMax);
        }

        @Override
        public long writtenBytes() {
            return log.writtenBytes();
        }

        @Override
        public int segmentCount() {
            return log.segmentCount();
        }

        @Override
        public void close() {
            if (isUsable.getAsBoolean()) {
                log.close();
            }
        }
    }
}
