package dev.binnacle.wal.log;

import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Checks the durable records of an open log again, a few at a time. The writer of the log reports what is durable, and
 * never waits for a check.
 */
final class LogVerifier {
    private final WalConfig config;
    private final WalStorage storage;
    private final SegmentFiles segments;
    private final IdentityFile identity;

    // Written by the writer of the log.
    private final ConcurrentSkipListMap<Long, Long> firstSequences = new ConcurrentSkipListMap<>(); // by segment
    private volatile long durableSequence;

    // The place of the next record to check, guarded by this. Segment 0 means that a pass begins.
    private long segment;
    private long offset;
    private long sequence;

    LogVerifier(WalConfig config, WalStorage storage, SegmentFiles segments, IdentityFile identity) {
        this.identity = identity;
        this.config = config;
        this.storage = storage;
        this.segments = segments;
    }

    void onSegmentStarted(long number, long firstSequence) {
        firstSequences.put(number, firstSequence);
    }

    void onDurable(long throughSequence) {
        durableSequence = throughSequence;
    }

    void beforeDeletion(long number) {
        firstSequences.remove(number);
    }

    /** See {@link WriteAheadLog#verifyNext}. */
    synchronized boolean verifyNext(int sizeBytesMax) throws IOException {
        return LogDamagedException.ifSeenTwice(() -> verifyOnce(sizeBytesMax));
    }

    private boolean verifyOnce(int sizeBytesMax) throws IOException {
        if (segment == 0 && IdentityFile.read(storage, config.directory()).isEmpty()) {
            throw new LogDamagedException(config.directory(), "was in use but has no identity file");
        }
        long durable = durableSequence; // read first: every segment with a durable record is then known
        Map.Entry<Long, Long> current = firstSequences.ceilingEntry(segment);
        if (current.getKey() != segment) {
            moveTo(current);
        }
        Map.Entry<Long, Long> next = firstSequences.higherEntry(segment);
        long lastSequence = next == null ? durable : Math.min(durable, next.getValue() - 1);
        try {
            verifyRecords(lastSequence, sizeBytesMax);
        } catch (IOException | LogDamagedException e) {
            if (firstSequences.containsKey(segment)) {
                throw e;
            }
            return false; // the log has deleted this segment in the meantime
        }
        if (sequence > durable) {
            segment = 0;
            return true;
        }
        if (next != null && sequence > lastSequence) {
            moveTo(next);
        }
        return false;
    }

    private void moveTo(Map.Entry<Long, Long> segmentStart) {
        segment = segmentStart.getKey();
        sequence = segmentStart.getValue();
        offset = 0;
    }

    private void verifyRecords(long lastSequence, int sizeBytesMax) throws IOException {
        if (sequence > lastSequence) {
            return;
        }
        Path file = segments.file(segment);
        if (!storage.exists(file)) {
            throw new LogDamagedException(file, "is missing, although the disk had confirmed it");
        }
        long endOffset = offset + Math.max(1, sizeBytesMax);
        try (RecordScanner scanner = new RecordScanner(storage.openUncached(file), identity.codecOf(segment), offset)) {
            while (sequence <= lastSequence && offset < endOffset) {
                if (!scanner.next() || scanner.header().sequence > sequence) {
                    throw new LogDamagedException(
                            file, "is damaged at record " + sequence + ": durable records are missing or were changed");
                }
                if (scanner.header().kind != RecordKind.SYNC_MARK && scanner.header().sequence == sequence) {
                    sequence++;
                    offset = scanner.recordOffset() + RecordCodec.recordBytes(scanner.payloadBytes());
                }
            }
        }
    }
}
