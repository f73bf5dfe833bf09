package dev.binnacle.server.jvm;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a file in the data dir while the store has so many keys that full collections of the serial
 * collector would take long. The launcher then starts the member with another collector.
 */
public final class ManyKeysMark implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(ManyKeysMark.class);
    private static final long INTERVAL_NS = 5_000_000_000L;
    private static final RangeQuery COUNT = new RangeQuery(
            KeyRange.all(),
            0,
            0,
            RangeQuery.Sort.BY_KEY,
            RangeQuery.RevisionBounds.NONE,
            RangeQuery.Projection.COUNT_ONLY);

    private final Path file;
    private final long keyCountMin;
    private long nextNs;

    /**
     * @param file which the launcher looks for
     * @param keyCountMin the file is removed when there are fewer than half as many keys
     */
    public ManyKeysMark(Path file, long keyCountMin) {
        this.file = file;
        this.keyCountMin = keyCountMin;
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + INTERVAL_NS;
        long keyCount = view.range(COUNT).result() instanceof Result.Range range ? range.count() : 0;
        try {
            if (keyCount >= keyCountMin && !Files.exists(file)) {
                Files.createFile(file);
                LOG.info("this member has {} keys; it will use the G1 collector after its next start", keyCount);
            } else if (keyCount < keyCountMin / 2) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            LOG.warn("cannot change {}: {}; the next start may choose another garbage collector", file, e.toString());
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return nextNs;
    }
}
