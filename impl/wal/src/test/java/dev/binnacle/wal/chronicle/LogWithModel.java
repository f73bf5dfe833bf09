package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Applies random operations to a log and to its model. The model keeps one state for each record since the last force,
 * since a crash may leave any of them, but nothing older.
 */
final class LogWithModel {
    private static final int PAYLOAD_BYTES_MAX = 900;

    private final Random random;
    private final List<LogModel> possibleStates = new ArrayList<>(List.of(LogModel.EMPTY));
    private WriteAheadLog log;

    LogWithModel(WriteAheadLog log, long seed) {
        this.log = log;
        this.random = new Random(seed);
    }

    LogModel newest() {
        return possibleStates.getLast();
    }

    WriteAheadLog log() {
        return log;
    }

    /** Performs one random operation that a Raft core may request. */
    void step() {
        int percent = random.nextInt(100);
        if (percent < 60) {
            append();
        } else if (percent < 88) {
            force();
        } else if (percent < 95) {
            recordSnapshot();
        } else {
            reset();
        }
        verifySomeRecords();
    }

    /** No state of an undamaged log may look damaged. */
    private void verifySomeRecords() {
        try {
            log.verifyNext(1 << random.nextInt(14));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void append() {
        HardState hardState = random.nextInt(3) == 0 ? randomHardState() : null;
        List<Entry> entries = random.nextInt(8) == 0 ? List.of() : randomEntries();
        if (hardState != null) {
            long before = entries.isEmpty() ? Long.MAX_VALUE : entries.get(0).index() - 1;
            long commitIndex = Math.min(hardState.commitIndex(), before);
            possibleStates.add(newest().with(new HardState(hardState.term(), hardState.votedFor(), commitIndex)));
        }
        for (Entry entry : entries) {
            possibleStates.add(newest().with(entry));
        }
        if (hardState != null) {
            possibleStates.add(newest().with(hardState));
        }
        log.append(hardState, entries);
    }

    void force() {
        log.force();
        keepOnly(newest());
    }

    private HardState randomHardState() {
        HardState current = newest().hardState();
        return new HardState(
                current.term() + random.nextInt(2), random.nextLong(), current.commitIndex() + random.nextInt(3));
    }

    private List<Entry> randomEntries() {
        LogModel current = newest();
        int replaced = random.nextInt(4) == 0 ? random.nextInt(current.entries().size() + 1) : 0;
        long index = current.lastIndex() + 1 - replaced;
        List<Entry> entries = new ArrayList<>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            byte[] payload = new byte[random.nextInt(4) == 0 ? random.nextInt(PAYLOAD_BYTES_MAX) : random.nextInt(30)];
            random.nextBytes(payload);
            EntryKind kind = EntryKind.values()[random.nextInt(EntryKind.values().length)];
            entries.add(new Entry(index++, 7, kind, payload));
        }
        return entries;
    }

    private void recordSnapshot() {
        LogModel current = newest();
        SnapshotMeta snapshot = snapshot(
                current.snapshot().index() + random.nextInt(current.entries().size() + 1));
        long release = Math.max(0, snapshot.index() - random.nextInt(20));
        possibleStates.add(current.withSnapshot(snapshot));
        log.recordSnapshot(snapshot, release);
        keepOnly(newest());
    }

    private void reset() {
        SnapshotMeta snapshot = snapshot(newest().snapshot().index() + random.nextInt(50));
        possibleStates.add(newest().resetTo(snapshot));
        log.resetTo(snapshot);
        keepOnly(newest());
    }

    private SnapshotMeta snapshot(long index) {
        List<Long> voters = List.of(random.nextLong(), random.nextLong());
        return new SnapshotMeta(index, Math.min(index, 7), new Membership(voters, List.of(index + 100)));
    }

    private void keepOnly(LogModel image) {
        possibleStates.clear();
        possibleStates.add(image);
    }

    /** Closes and reopens the log, checks that it has one of the possible states, and continues from that state. */
    void reopen(Supplier<WriteAheadLog> opener) {
        log.close();
        openAndCompare(opener);
    }

    /** Like {@link #reopen}, but without closing the old log, as after a crash. */
    void openAndCompare(Supplier<WriteAheadLog> opener) {
        log = opener.get();
        LogModel found = LogModel.of(log.recovered());
        assertThat(found).isIn(possibleStates);
        keepOnly(found);
    }
}
