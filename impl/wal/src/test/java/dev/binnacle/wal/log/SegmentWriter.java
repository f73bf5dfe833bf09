package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.SegmentStart;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the files of a log record by record, also in ways in which no log does. */
final class SegmentWriter {
    /** What the next segment repeats. A test may falsify it. */
    final LogState state = new LogState();

    private final MemoryStorage storage;
    private final RecordCodec codec = new RecordCodec(MemoryStorage.IDENTITY);
    private Path file = MemoryStorage.segment(1);

    SegmentWriter(MemoryStorage storage) {
        this.storage = storage;
    }

    static SnapshotMeta snapshotAt(long index) {
        return new SnapshotMeta(index, 1, Membership.EMPTY);
    }

    /** Its record takes 52 bytes. */
    static Entry entry(long index, long term) {
        return new Entry(index, term, EntryKind.COMMAND, new byte[] {1, 2, 3, 4});
    }

    static List<Entry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> entry(index, 1))
                .toList();
    }

    SegmentWriter file(long number) {
        file = MemoryStorage.segment(number);
        storage.files.put(file, new byte[0]);
        return this;
    }

    /** A new file with its first record of 100 bytes. */
    SegmentWriter segment(long number) {
        return file(number).start(false);
    }

    SegmentWriter start(boolean replacesAll) {
        state.syncedThrough = state.lastSequence;
        return write(
                RecordKind.SEGMENT_START,
                state.lastIndex,
                state.lastTerm,
                state.segmentStart(replacesAll).encode());
    }

    SegmentWriter append(long... indexes) {
        for (long index : indexes) {
            state.lastIndex = index;
            state.lastTerm = 1;
            write(RecordKind.ENTRY, index, 1, entry(index, 1).payload());
        }
        return this;
    }

    SegmentWriter snapshot(long index) {
        state.snapshot = snapshotAt(index);
        return write(RecordKind.SNAPSHOT_MARK, index, 1, SegmentStart.encode(state.snapshot));
    }

    /** The mark after a force, of 48 bytes. */
    SegmentWriter sync() {
        state.syncedThrough = state.lastSequence;
        return write(RecordKind.SYNC_MARK, state.lastIndex, state.lastTerm, new byte[0]);
    }

    /** A record that is not in the file. */
    SegmentWriter lose() {
        state.lastSequence++;
        return this;
    }

    SegmentWriter zeros(int count) {
        storage.files.put(file, Arrays.copyOf(storage.bytesOf(file), storage.bytesOf(file).length + count));
        return this;
    }

    private SegmentWriter write(RecordKind kind, long index, long term, byte[] payload) {
        RecordHeader header = new RecordHeader();
        header.kind = kind;
        header.entryKind = kind == RecordKind.ENTRY ? RecordCodec.entryKindCode(EntryKind.COMMAND) : 0;
        state.lastSequence += kind == RecordKind.SYNC_MARK ? 0 : 1;
        header.sequence = state.lastSequence;
        header.syncedThrough = state.syncedThrough;
        header.index = index;
        header.term = term;
        codec.encodeHeader(header, new UnsafeBuffer(payload));
        byte[] before = storage.bytesOf(file);
        ByteBuffer after = ByteBuffer.allocate(before.length + RecordCodec.recordBytes(payload.length));
        storage.files.put(file, after.put(before).put(header.bytes).put(payload).array());
        return this;
    }
}
