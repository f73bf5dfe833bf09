package dev.binnacle.inspect.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.inspect.kubernetes.KubernetesKey;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import java.io.IOException;
import java.util.Arrays;

/** What one pass over a source finds out about its keys. */
public final class StateSummary {
    private final Source source;
    private final KeyIndex keys;
    private final RevisionClock clock;
    private final ChangeRates rates;
    private final PackedSize packed = new PackedSize();

    private StateSummary(Source source, boolean hashesValues) {
        this.source = source;
        this.clock = new RevisionClock(source.times()::timeOf);
        this.keys = new KeyIndex(hashesValues);
        this.rates = new ChangeRates(source.compactedRevision() + 1);
    }

    /** Reads the keys that start with {@code prefix}. */
    public static StateSummary of(Source source, String prefix) throws IOException {
        return of(source, prefix, false);
    }

    /** As {@link #of(Source, String)}, with hashes of the values for a comparison. */
    public static StateSummary withHashes(Source source, String prefix) throws IOException {
        return of(source, prefix, true);
    }

    private static StateSummary of(Source source, String prefix, boolean hashesValues) throws IOException {
        StateSummary summary = new StateSummary(source, hashesValues);
        byte[] start = prefix.getBytes(UTF_8);
        source.forEachRecord(record -> summary.add(record, start));
        return summary;
    }

    private void add(StoredRecord record, byte[] start) {
        packed.add(record.sizeBytes());
        clock.add(record);
        byte[] key = record.key();
        if (key.length >= start.length && Arrays.equals(key, 0, start.length, start, 0, start.length)) {
            keys.add(record);
            if (record.main() >= rates.firstRevision()) {
                rates.add(
                        record.main(), KubernetesKey.of(new String(key, UTF_8)).resource());
            }
        }
    }

    public Source source() {
        return source;
    }

    public KeyIndex keys() {
        return keys;
    }

    public RevisionClock clock() {
        return clock;
    }

    public ChangeRates rates() {
        return rates;
    }

    /** How much smaller the file would be after a defragmentation, about. */
    public long freeBytes() {
        return Math.max(0, source.fileBytes() - packed.sizeBytes());
    }

    /** How much smaller the file would be after a compaction of all history and a defragmentation, about. */
    public long freeBytesAfterCompaction() {
        double historyShare = keys.storedBytes() == 0 ? 0 : 1 - (double) keys.currentBytes() / keys.storedBytes();
        return Math.min(source.fileBytes(), freeBytes() + Math.round(packed.sizeBytes() * historyShare));
    }
}
