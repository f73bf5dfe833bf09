package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads entries from the segments while the log is written. Thread-safe. */
final class EntryReader {
    private final WalStorage storage;
    private final SegmentFiles segments;
    private final IdentityFile identity;
    private final EntryPositions positions;

    EntryReader(WalStorage storage, SegmentFiles segments, IdentityFile identity, EntryPositions positions) {
        this.storage = storage;
        this.segments = segments;
        this.identity = identity;
        this.positions = positions;
    }

    /** See {@link WriteAheadLog#read}. */
    List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException {
        List<Entry> entries = new ArrayList<>();
        int sizeBytesLeft = sizeBytesMax;
        long index = fromIndex;
        while (index <= throughIndex && sizeBytesLeft > 0) {
            EntryPositions.EntryRun run = positions.runOf(index);
            List<Entry> next = run == null
                    ? List.of()
                    : readRun(run, index, Math.min(throughIndex, run.lastIndex()), sizeBytesLeft);
            if (next.isEmpty()) {
                return entries; // compacted or damaged from here on
            }
            for (Entry entry : next) {
                sizeBytesLeft -= entry.sizeBytes();
                if (sizeBytesLeft >= 0 || entries.isEmpty()) {
                    entries.add(entry);
                }
            }
            index += next.size();
        }
        return entries;
    }

    /** Reads until {@code sizeBytesMax} is reached or exceeded. */
    private List<Entry> readRun(EntryPositions.EntryRun run, long fromIndex, long throughIndex, int sizeBytesMax)
            throws IOException {
        List<Entry> entries = new ArrayList<>();
        long sizeBytes = 0;
        long index = fromIndex;
        try (RecordScanner scanner = new RecordScanner(
                storage, segments.file(run.segment()), identity.codecOf(run.segment()), run.offset())) {
            while (index <= throughIndex && sizeBytes < sizeBytesMax && scanner.next()) {
                RecordHeader header = scanner.header();
                if (header.kind == RecordKind.ENTRY && header.index == index) {
                    Entry entry =
                            new Entry(index, header.term, RecordCodec.entryKind(header.entryKind), scanner.payload());
                    sizeBytes += entry.sizeBytes();
                    entries.add(entry);
                    index++;
                }
            }
        }
        return entries;
    }
}
