package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.SegmentStart;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The log as a chain of records across numbered segments, which {@link SegmentFiles} stores. It is safe because of
 * these rules:
 *
 * <ul>
 *   <li>A record is valid only if its checksum matches and its sequence follows that of the previous record.
 *   <li>A segment starts only when all previous records are durable. Its first record repeats the hard state, the
 *       snapshot and the last index and term, so older segments can be deleted. Recovery checks that it matches those
 *       that remain.
 *   <li>Each start of the member starts a segment, so no record is ever written after a torn tail.
 *   <li>Each force is followed by an unforced sync mark, which proves it. The mark has no sequence of its own, so it
 *       may be lost.
 *   <li>After a force that made a segment or its growth durable, and at the close, the {@link ConfirmedEnd} follows.
 *   <li>A file is reused only after it has durably lost the name of its old segment. Its old records are not valid in
 *       the new segment, because the checksums include the number of the segment.
 *   <li>A failed write or force is final: the operating system may have dropped the data and report success for the
 *       next force.
 * </ul>
 */
final class SegmentedLog implements WriteAheadLog {
    private static final DirectBuffer NO_PAYLOAD = new UnsafeBuffer(new byte[0]);

    private final WalConfig config;
    private final WalStorage storage;
    private final SegmentFiles segments;
    private final IdentityFile identity;
    private final SpareFiles spareFiles;
    private final Closeable lock;
    private final RecordHeader header = new RecordHeader();
    private final ByteBuffer voteBuffer = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final DirectBuffer votePayload = new UnsafeBuffer(voteBuffer.array());
    private final LogState state;
    private final EntryPositions positions;
    private final EntryReader reader;
    private final Deque<ClosedSegment> closedSegments;
    private final LogVerifier verifier;
    private ConfirmedEnd confirmed;
    private RecordCodec codec; // of the active segment
    private long activeSegment;
    private long activeFirstSequence;
    private long activeHighestIndex;
    private long appendedBytes;
    private boolean isForced = true;
    private @Nullable RecoveredLog recovered;
    private @Nullable WalException failure;

    // Written by the WAL agent, read by any thread.
    private volatile long writtenBytes;
    private volatile int segmentCount;

    /**
     * Continues the log that {@link LogOpener} found. Call {@link #startNewSegment} before the first append.
     *
     * @param lock the lock on the directory, released when this log is closed
     */
    SegmentedLog(
            WalConfig config,
            WalStorage storage,
            SegmentFiles segments,
            IdentityFile identity,
            LogOpener.ExistingLog found,
            Closeable lock) {
        this.config = config;
        this.storage = storage;
        this.segments = segments;
        this.lock = lock;
        this.identity = identity;
        this.spareFiles = new SpareFiles(config, storage);
        this.codec = identity.codecOf(found.lastSegment());
        this.state = found.state();
        this.recovered = new RecoveredLog(state.hardState, state.snapshot, found.entries(), config.identity());
        this.positions = found.positions();
        this.reader = new EntryReader(storage, segments, identity, positions);
        this.closedSegments = new ArrayDeque<>(found.segments());
        this.activeSegment = found.lastSegment();
        this.confirmed = found.confirmed();
        this.verifier = new LogVerifier(config, storage, segments, identity);
        closedSegments.forEach(segment -> verifier.onSegmentStarted(segment.number(), segment.firstSequence()));
    }

    /** Starts the first segment of this start of the member. It is durable when this returns. */
    void startNewSegment() {
        runOrFail(() -> {
            state.syncedThrough = state.lastSequence; // recovery has forced all records
            startSegment(activeSegment + 1, false, 0);
            forceActive();
        });
    }

    @Override
    public RecoveredLog recovered() {
        RecoveredLog found = recovered;
        Invariant.check(found != null, "recovered() is called before the first append");
        return Objects.requireNonNull(found);
    }

    @Override
    public void append(@Nullable HardState hardState, EntryBatch entries) {
        checkUsable();
        checkAppend(hardState, entries);
        recovered = null;
        try {
            startSegmentIfNeeded(entries);
            if (hardState != null) {
                write(withCommitIndexBefore(entries, hardState));
            }
            for (int i = 0; i < entries.size(); i++) {
                write(entries, i);
            }
            if (hardState != null && hardState.commitIndex() > state.hardState.commitIndex()) {
                write(hardState);
            }
        } catch (IOException | RuntimeException | InternalError e) {
            throw fail(e);
        }
    }

    /** The log takes entries of any size: the limit on requests is a rule of the leader's member for its clients. */
    private void startSegmentIfNeeded(EntryBatch entries) throws IOException {
        int payloadBytesMax = 0;
        for (int i = 0; i < entries.size(); i++) {
            payloadBytesMax = Math.max(payloadBytesMax, entries.payload(i).capacity());
        }
        boolean isTooLarge = !segments.accepts(payloadBytesMax);
        if (isTooLarge && !isForced) {
            forceActive();
        }
        if (isTooLarge || (isForced && segments.writtenBytes() >= config.segmentBytes())) {
            rollSegment(false, payloadBytesMax);
        }
    }

    private void checkAppend(@Nullable HardState hardState, EntryBatch entries) {
        if (hardState != null) {
            Invariant.check(
                    hardState.term() >= state.hardState.term(),
                    "the term never decreases: %d after %d",
                    hardState.term(),
                    state.hardState.term());
        }
        for (int i = 0; i < entries.size(); i++) {
            if (i == 0) {
                checkFirstIndex(entries.index(0));
                checkFirstTerm(entries.index(0), entries.term(0));
            } else {
                checkConsecutive(entries, i);
            }
        }
    }

    private void checkFirstIndex(long index) {
        Invariant.check(
                index <= state.lastIndex + 1, "the log has no gap: entry %d comes after %d", index, state.lastIndex);
        Invariant.check(
                index > state.snapshot.index(),
                "entries covered by the snapshot are never replaced: entry %d, snapshot %d",
                index,
                state.snapshot.index());
    }

    private void checkFirstTerm(long index, long term) {
        if (index == state.lastIndex + 1) {
            checkTermOrder(term, state.lastTerm);
        }
    }

    private static void checkConsecutive(EntryBatch entries, int i) {
        Invariant.check(
                entries.index(i) == entries.index(i - 1) + 1,
                "entry %d directly follows entry %d",
                entries.index(i),
                entries.index(i - 1));
        checkTermOrder(entries.term(i), entries.term(i - 1));
    }

    private static void checkTermOrder(long term, long previousTerm) {
        Invariant.check(term >= previousTerm, "terms in the log never decrease: %d after %d", term, previousTerm);
    }

    /**
     * Returns {@code hardState} with its commit index limited to the entry before {@code entries}. After a crash, any
     * prefix of the appended records may remain. A commit index written before the entries that it covers could then
     * cover the entries that these replace. See the action Crash in the TLA+ module Raft.
     */
    private static HardState withCommitIndexBefore(EntryBatch entries, HardState hardState) {
        if (entries.isEmpty() || hardState.commitIndex() < entries.index(0)) {
            return hardState;
        }
        return new HardState(hardState.term(), hardState.votedFor(), entries.index(0) - 1);
    }

    private void write(HardState hardState) throws IOException {
        voteBuffer.putLong(0, hardState.votedFor());
        header.kind = RecordKind.HARD_STATE;
        header.entryKind = 0;
        header.index = hardState.commitIndex();
        header.term = hardState.term();
        writeInSequence(votePayload);
        state.hardState = hardState;
    }

    private void write(EntryBatch entries, int i) throws IOException {
        long index = entries.index(i);
        header.kind = RecordKind.ENTRY;
        header.entryKind = RecordCodec.entryKindCode(entries.kind(i));
        header.index = index;
        header.term = entries.term(i);
        long offset = segments.writtenBytes();
        writeInSequence(entries.payload(i));
        positions.add(index, activeSegment, offset);
        state.lastIndex = index;
        state.lastTerm = entries.term(i);
        activeHighestIndex = Math.max(activeHighestIndex, index);
    }

    /** Writes the record that {@code header} describes, with the next sequence. */
    private void writeInSequence(DirectBuffer payload) throws IOException {
        isForced = false;
        header.sequence = state.lastSequence + 1;
        writeRecord(payload);
        state.lastSequence++;
    }

    private void writeRecord(DirectBuffer payload) throws IOException {
        header.syncedThrough = state.syncedThrough;
        codec.encodeHeader(header, payload);
        segments.write(header, payload);
        appendedBytes += RecordCodec.recordBytes(payload.capacity());
    }

    @Override
    public void flush() {
        checkUsable();
        try {
            segments.flush();
            writtenBytes = appendedBytes;
        } catch (IOException | RuntimeException | InternalError e) {
            throw fail(e);
        }
    }

    @Override
    public void force() {
        checkUsable();
        if (isForced) {
            return;
        }
        try {
            forceActive();
        } catch (IOException | RuntimeException | InternalError e) {
            throw fail(e);
        }
    }

    private void forceActive() throws IOException {
        segments.force();
        writtenBytes = appendedBytes;
        isForced = true;
        state.syncedThrough = state.lastSequence;
        verifier.onDurable(state.lastSequence);
        confirmGrowth();
        header.kind = RecordKind.SYNC_MARK;
        header.entryKind = 0;
        header.index = state.lastIndex;
        header.term = state.lastTerm;
        header.sequence = state.lastSequence;
        writeRecord(NO_PAYLOAD);
        segments.flush();
    }

    /** Only a new segment is worth a second force. The kernel stores the other names within seconds. */
    private void confirmGrowth() throws IOException {
        boolean isNewSegment = activeSegment != confirmed.segment();
        long sizeBytes = segments.activeFile().allocatedBytes();
        if (isNewSegment) {
            confirm(new ConfirmedEnd(activeSegment, state.syncedThrough, sizeBytes));
            storage.forceDirectoryEntry(confirmed.file(config.directory()));
        } else if (sizeBytes > confirmed.sizeBytes()) {
            confirm(confirmed.grownTo(state.syncedThrough, sizeBytes));
        }
    }

    private void confirm(ConfirmedEnd end) throws IOException {
        end.replace(confirmed, storage, config.directory());
        confirmed = end;
    }

    private void rollSegment(boolean replacesAll, int payloadBytesMax) throws IOException {
        Invariant.check(isForced, "all records are durable before the next segment starts");
        segments.activeFile().requireWhole();
        closedSegments.addLast(new ClosedSegment(
                activeSegment,
                activeFirstSequence,
                activeHighestIndex,
                segments.activeFile().reusableBytes()));
        startSegment(activeSegment + 1, replacesAll, payloadBytesMax);
    }

    private void startSegment(long number, boolean replacesAll, int payloadBytesMax) throws IOException {
        activeSegment = number;
        activeFirstSequence = state.lastSequence + 1;
        activeHighestIndex = 0;
        verifier.onSegmentStarted(number, activeFirstSequence);
        codec = identity.codecOf(number);
        segments.startSegment(number, payloadBytesMax, spareFiles.take());
        header.kind = RecordKind.SEGMENT_START;
        header.entryKind = 0;
        header.index = state.lastIndex;
        header.term = state.lastTerm;
        writeInSequence(new UnsafeBuffer(state.segmentStart(replacesAll).encode()));
        segmentCount = closedSegments.size() + 1;
    }

    @Override
    public void recordSnapshot(SnapshotMeta snapshot, long deletableThroughIndex) {
        checkUsable();
        Invariant.check(
                snapshot.index() >= state.snapshot.index(),
                "snapshots never move backwards: %d after %d",
                snapshot.index(),
                state.snapshot.index());
        Invariant.check(
                snapshot.index() <= state.lastIndex,
                "a snapshot covers only entries of the log: %d, last entry %d",
                snapshot.index(),
                state.lastIndex);
        Invariant.check(
                deletableThroughIndex <= snapshot.index(),
                "only entries covered by the snapshot are deleted: through %d, snapshot %d",
                deletableThroughIndex,
                snapshot.index());
        recovered = null;
        runOrFail(() -> {
            header.kind = RecordKind.SNAPSHOT_MARK;
            header.entryKind = 0;
            header.index = snapshot.index();
            header.term = snapshot.term();
            writeInSequence(new UnsafeBuffer(SegmentStart.encode(snapshot)));
            state.snapshot = snapshot;
            forceActive();
            deleteSegments(deletableThroughIndex);
            if (deletableThroughIndex == snapshot.index()) {
                spareFiles.deleteAll();
            }
        });
    }

    @Override
    public void resetTo(SnapshotMeta snapshot) {
        checkUsable();
        Invariant.check(
                snapshot.index() >= state.snapshot.index(),
                "a reset never moves the log backwards: to %d, snapshot %d",
                snapshot.index(),
                state.snapshot.index());
        recovered = null;
        runOrFail(() -> {
            if (!isForced) {
                forceActive(); // the directory entries of segments become durable in order
            }
            state.snapshot = snapshot;
            state.lastIndex = snapshot.index();
            state.lastTerm = snapshot.term();
            rollSegment(true, 0);
            forceActive();
            deleteSegments(Long.MAX_VALUE);
            spareFiles.deleteAll();
        });
    }

    /**
     * Deletes the oldest segments one by one, each durably before the next, since a gap would look like a lost segment.
     */
    private void deleteSegments(long throughIndex) throws IOException {
        long deletedThrough = 0;
        while (!closedSegments.isEmpty() && closedSegments.getFirst().highestIndex() <= throughIndex) {
            ClosedSegment segment = closedSegments.removeFirst();
            deletedThrough = segment.number();
            Path file = segments.file(deletedThrough);
            verifier.beforeDeletion(deletedThrough);
            spareFiles.keepOrDelete(segment, file);
            storage.forceDirectoryEntry(file);
        }
        if (deletedThrough > 0) {
            segments.onDeletedThrough(deletedThrough);
            positions.removeThrough(deletedThrough);
            segmentCount = closedSegments.size() + 1;
        }
    }

    @Override
    public List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException {
        return reader.read(fromIndex, throughIndex, sizeBytesMax);
    }

    @Override
    public boolean verifyNext(int sizeBytesMax) throws IOException {
        return verifier.verifyNext(sizeBytesMax);
    }

    @Override
    public long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public int segmentCount() {
        return segmentCount;
    }

    @Override
    public void close() {
        confirmLastForce();
        try (lock) {
            segments.close();
        } catch (IOException e) {
            throw fail(e);
        }
    }

    private void confirmLastForce() {
        if (failure == null && (state.syncedThrough > confirmed.sequence() || confirmed.beforeGrowth() != null)) {
            try {
                confirm(new ConfirmedEnd(confirmed.segment(), state.syncedThrough, confirmed.sizeBytes()));
            } catch (IOException e) {
                failure = fail(e); // not thrown: no data is lost, and the earlier end stays true
            }
        }
    }

    private interface StorageAction {
        void run() throws IOException;
    }

    private void runOrFail(StorageAction action) {
        try {
            action.run();
        } catch (IOException | RuntimeException | InternalError e) {
            throw fail(e);
        }
    }

    private void checkUsable() {
        if (failure != null) {
            throw failure;
        }
    }

    private WalException fail(Throwable cause) {
        Path file = segments.file(activeSegment);
        failure = cause instanceof NoSuchFileException missing && isGone(missing)
                ? new LogDamagedException(file, "cannot be continued, because " + missing.getFile() + " is gone")
                : WriteFailure.toWalException(file, state.lastIndex, cause);
        return failure;
    }

    /** Whether a second look confirms that the directory, or an earlier segment that the failure names, is missing. */
    private boolean isGone(NoSuchFileException failed) {
        Path named = config.directory().getFileSystem().getPath(String.valueOf(failed.getFile()));
        long number = segments.numberOf(named);
        try {
            return !storage.exists(number >= 0 && number < activeSegment ? named : config.directory());
        } catch (IOException e) {
            failed.addSuppressed(e);
            return false;
        }
    }
}
