package dev.binnacle.wal.log;

import dev.binnacle.raft.Invariant;
import dev.binnacle.wal.format.BufferSizes;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.SegmentStart;
import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the segments of a log and decides whether a missing record is a torn tail or lost data.
 *
 * <p>Records have consecutive sequences. A gap means either that a crash interrupted writes that were not yet
 * acknowledged, or that acknowledged data was lost. Each of these proves a loss: a later segment, because a segment
 * starts only when all previous records are durable; a later record whose {@code syncedThrough} lies after the gap; an
 * entry that is in neither a segment nor the snapshot; a log that ends before its {@link ConfirmedEnd}. After a loss
 * the member must not start, since it may have lost a vote or an acknowledged entry. Otherwise the log ends at the gap.
 */
final class LogRecovery {
    /** Stands for the last sequence of the newest segment, which is unknown. */
    private static final long NO_LATER_SEGMENT = Long.MAX_VALUE;

    private static final int REWRITE_CHUNK_BYTES = 64 << 10;

    /** Longer than any run of zeros directly after a record that another record follows. */
    private static final int UNUSED_BYTES_MIN = 256;

    private final WalStorage storage;
    private final IdentityFile identity;
    private final SegmentFiles segments;
    private final SortedMap<Long, Path> files;
    private final ConfirmedEnd confirmed;
    private final List<ClosedSegment> closedSegments = new ArrayList<>();
    private final EntryPositions positions = new EntryPositions();
    private final List<SegmentOpening> unused = new ArrayList<>();
    // The range of the newest segment that may not be durable.
    private long unprovenFromOffset;
    private long unprovenToOffset;

    /** @param files of the segments by their numbers; at least one */
    LogRecovery(
            WalStorage storage,
            IdentityFile identity,
            SegmentFiles segments,
            SortedMap<Long, Path> files,
            ConfirmedEnd confirmed) {
        this.files = files;
        this.confirmed = confirmed;
        this.storage = storage;
        this.identity = identity;
        this.segments = segments;
    }

    /**
     * The first record of a segment.
     *
     * @param start null if the segment does not begin with a valid record
     */
    private record SegmentOpening(long number, @Nullable SegmentStart start, RecordHeader header) {}

    /** Returns the segments that belong to the log, the oldest first. */
    List<ClosedSegment> closedSegments() {
        return closedSegments;
    }

    EntryPositions positions() {
        return positions;
    }

    /** Reads the segments, and changes no file. */
    LogReplay read() throws IOException {
        List<Long> numbers = List.copyOf(files.keySet());
        requireConsecutive(numbers);
        List<SegmentOpening> openings = new ArrayList<>();
        for (long number : numbers) {
            openings.add(readOpening(number));
        }
        List<SegmentOpening> unfinished = removeUnfinished(openings);
        if (openings.isEmpty()) {
            throw new LogDamagedException(fileOf(numbers.get(0)), "does not begin with a valid record");
        }
        requireConfirmedSegment(openings.getLast().number, numbers);
        List<SegmentOpening> replaced = removeReplaced(openings);
        LogReplay replay = new LogReplay(snapshotIndexOfLast(openings));
        for (int i = 0; i < openings.size(); i++) {
            readSegment(openings.get(i), i == 0, i + 1 < openings.size() ? openings.get(i + 1) : null, replay);
        }
        for (SegmentOpening opening : unfinished) {
            requireNoProofOfLoss(opening.number, replay);
        }
        requireNoMissingEntry(openings.get(0), replay);
        unused.addAll(replaced);
        unused.addAll(unfinished);
        return replay;
    }

    /** Makes the log that {@link #read} has found durable, and then deletes the segments that are not part of it. */
    void finish() throws IOException {
        makeDurable(fileOf(lastSegment()), unprovenFromOffset, unprovenToOffset);
        delete(unused);
    }

    long lastSegment() {
        return closedSegments.getLast().number();
    }

    private Path fileOf(long number) {
        return files.getOrDefault(number, segments.file(number));
    }

    private void requireConsecutive(List<Long> numbers) {
        for (int i = 1; i < numbers.size(); i++) {
            long expected = numbers.get(i - 1) + 1;
            if (numbers.get(i) != expected) {
                throw new LogDamagedException(fileOf(expected), "is missing, although later segments exist");
            }
        }
    }

    private void requireConfirmedSegment(long newestValid, List<Long> numbers) {
        if (newestValid < confirmed.segment()) {
            long lost = newestValid + 1;
            throw new LogDamagedException(
                    fileOf(lost),
                    (numbers.contains(lost) ? "does not begin with a valid record" : "is missing")
                            + ", although the disk had confirmed it");
        }
    }

    private SegmentOpening readOpening(long number) throws IOException {
        RecordHeader header = new RecordHeader();
        try (RecordScanner scanner = new RecordScanner(storage, fileOf(number), identity.codecOf(number))) {
            if (scanner.next() && scanner.header().kind == RecordKind.SEGMENT_START) {
                header.sequence = scanner.header().sequence;
                header.index = scanner.header().index;
                header.term = scanner.header().term;
                return new SegmentOpening(number, SegmentStart.decode(scanner.payload()), header);
            }
        }
        return new SegmentOpening(number, null, header);
    }

    /** Removes and returns the last segments if their first record is missing: a crash interrupted their creation. */
    private static List<SegmentOpening> removeUnfinished(List<SegmentOpening> openings) {
        int end = openings.size();
        while (end > 0 && openings.get(end - 1).start == null) {
            end--;
        }
        List<SegmentOpening> tail = openings.subList(end, openings.size());
        List<SegmentOpening> unfinished = List.copyOf(tail);
        tail.clear();
        return unfinished;
    }

    /** Removes and returns segments from before a reset of the log: a crash may have prevented their deletion. */
    private static List<SegmentOpening> removeReplaced(List<SegmentOpening> openings) {
        int first = openings.size() - 1;
        while (first > 0 && !replacesAll(openings.get(first))) {
            first--;
        }
        List<SegmentOpening> head = openings.subList(0, first);
        List<SegmentOpening> replaced = List.copyOf(head);
        head.clear();
        return replaced;
    }

    private void delete(List<SegmentOpening> openings) throws IOException {
        for (SegmentOpening opening : openings) {
            Path file = fileOf(opening.number);
            storage.delete(file);
            storage.forceDirectoryEntry(file);
        }
    }

    private static boolean replacesAll(SegmentOpening opening) {
        return opening.start != null && opening.start.replacesAll();
    }

    private static long snapshotIndexOfLast(List<SegmentOpening> openings) {
        SegmentStart last = openings.getLast().start;
        return last == null ? 0 : last.snapshot().index();
    }

    private void readSegment(SegmentOpening opening, boolean isFirst, @Nullable SegmentOpening next, LogReplay replay)
            throws IOException {
        Path path = fileOf(opening.number);
        SegmentStart start = opening.start;
        if (start == null) {
            throw new LogDamagedException(path, "does not begin with a valid record, although later segments exist");
        }
        if (isFirst) {
            replay.startFirstSegment(opening.header, start);
        } else if (!replay.startNextSegment(opening.header, start)) {
            throw new LogDamagedException(path, "contradicts the segments before it");
        }
        long lastSequence = next == null ? NO_LATER_SEGMENT : next.header.sequence - 1;
        try (RecordScanner scanner = new RecordScanner(storage, path, identity.codecOf(opening.number))) {
            readChain(scanner, opening.number, lastSequence, replay);
        }
        closedSegments.add(new ClosedSegment(opening.number, opening.header.sequence, replay.highestIndex(), 0));
    }

    /** Applies the records of a segment up to the first gap, then searches the rest of the file for a proof of loss. */
    private void readChain(RecordScanner scanner, long number, long lastSequence, LogReplay replay) throws IOException {
        Path path = fileOf(number);
        LogState state = replay.state();
        boolean isUnbroken = true;
        long batchOffset = 0;
        long endOffset = 0;
        long lastRecordEnd = 0;
        while (state.lastSequence < lastSequence && scanner.next()) {
            RecordHeader header = scanner.header();
            lastRecordEnd = scanner.endOffset();
            state.syncedThrough = Math.max(state.syncedThrough, header.syncedThrough);
            isUnbroken = isUnbroken && header.sequence <= state.lastSequence + 1;
            if (header.kind == RecordKind.SEGMENT_START) {
                endOffset = scanner.endOffset(); // already applied, but perhaps not yet durable
            }
            if (!isUnbroken || header.kind == RecordKind.SYNC_MARK || header.sequence <= state.lastSequence) {
                continue;
            }
            if (!replay.apply(scanner)) {
                throw new LogDamagedException(
                        path,
                        "holds record " + header.sequence + " (index " + header.index
                                + "), which contradicts the records before it");
            }
            if (header.kind == RecordKind.ENTRY) {
                positions.add(header.index, number, scanner.recordOffset());
            }
            batchOffset = header.syncedThrough == header.sequence - 1 ? scanner.recordOffset() : batchOffset;
            endOffset = scanner.endOffset();
        }
        if (state.syncedThrough > state.lastSequence
                || (lastSequence != NO_LATER_SEGMENT && state.lastSequence < lastSequence)) {
            throw damagedAfterLastEntry(path, replay);
        }
        if (lastSequence == NO_LATER_SEGMENT) {
            if (state.lastSequence < confirmed.sequence() || isCutOff(number, lastRecordEnd)) {
                throw damagedAfterLastEntry(path, replay);
            }
            unprovenFromOffset = batchOffset;
            unprovenToOffset = state.lastSequence > state.syncedThrough ? endOffset : batchOffset;
        }
    }

    /**
     * Whether the file is shorter than the disk had confirmed, which no crash causes, and records may be lost with its
     * end. None are lost if the last record is still followed by preallocated zeros.
     */
    private boolean isCutOff(long number, long lastRecordEnd) throws IOException {
        if (number != confirmed.segment()) {
            return false;
        }
        try (WalStorage.StorageFile file = storage.openReadOnly(fileOf(number))) {
            if (file.read(ByteBuffer.allocate(1), confirmed.sizeBytes() - 1) > 0) {
                return false;
            }
            ByteBuffer after = ByteBuffer.allocate(UNUSED_BYTES_MIN);
            file.read(after, lastRecordEnd);
            return !after.flip().equals(ByteBuffer.allocate(UNUSED_BYTES_MIN));
        }
    }

    /**
     * Forces the newest segment and its directory entry, which may so far exist only in the page cache. The range that
     * may not be durable is first written again: after a failed force the kernel may treat its pages as clean, and a
     * second force would not write them.
     */
    private void makeDurable(Path path, long fromOffset, long toOffset) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(BufferSizes.choose(REWRITE_CHUNK_BYTES, 100));
        try (WalStorage.StorageFile file = storage.open(path)) {
            long offset = fromOffset;
            while (offset < toOffset) {
                chunk.clear().limit((int) Math.min(chunk.capacity(), toOffset - offset));
                int bytes = file.read(chunk, offset);
                Invariant.check(bytes > 0, "the segment has at least %d bytes, since they were just read", toOffset);
                file.write(chunk.flip(), offset);
                offset += bytes;
            }
            file.force();
        }
        storage.forceDirectoryEntry(path);
    }

    private void requireNoProofOfLoss(long number, LogReplay replay) throws IOException {
        Path path = fileOf(number);
        try (RecordScanner scanner = new RecordScanner(storage, path, identity.codecOf(number))) {
            while (scanner.next()) {
                if (scanner.header().syncedThrough > replay.state().lastSequence) {
                    throw damagedAfterLastEntry(path, replay);
                }
            }
        }
    }

    private void requireNoMissingEntry(SegmentOpening first, LogReplay replay) {
        long missing = replay.firstMissingIndex();
        if (missing > 0) {
            throw new LogDamagedException(
                    fileOf(first.number),
                    "is the oldest segment, but entry " + missing + " is neither in the snapshot nor in any segment");
        }
    }

    private static LogDamagedException damagedAfterLastEntry(Path path, LogReplay replay) {
        LogState state = replay.state();
        return new LogDamagedException(
                path,
                "is damaged after entry " + state.lastIndex + " (record " + state.lastSequence
                        + "): durable records are missing or were changed");
    }
}
