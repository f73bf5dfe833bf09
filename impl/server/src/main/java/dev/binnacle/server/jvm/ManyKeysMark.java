package dev.binnacle.server.jvm;

import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a file in the data dir while the store has so many keys that full collections of the serial
 * collector would take long. The launcher then starts the member with another collector.
 */
public final class ManyKeysMark {
    private static final Logger LOG = LoggerFactory.getLogger(ManyKeysMark.class);
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Path file;
    private final long keyCountMin;

    /**
     * @param file which the launcher looks for
     * @param keyCountMin the file is removed when there are fewer than half as many keys
     */
    public ManyKeysMark(Path file, long keyCountMin) {
        this.file = file;
        this.keyCountMin = keyCountMin;
    }

    public void update(View view) {
        long keyCount = StoreMetrics.keyCount(view);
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
}
