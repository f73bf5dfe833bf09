package dev.binnacle.backend;

import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.rocksdb.LiveFileMetaData;

/**
 * Verifies the checksums of all files, one file a step, in endless passes. So damage is found while the other members
 * still have the data, also in records that nobody reads. Not thread-safe.
 */
final class FileCheck {
    /** Between two passes. */
    static final long PAUSE_MS_MIN = 10_000;

    private static final long PAUSE_MS_MAX = TimeUnit.HOURS.toMillis(24);
    /** Reading this much takes about a tenth of a second. A larger database is checked while it serves. */
    private static final long CHECKED_AT_START_BYTES_MAX = 64L << 20;

    private static final long BYTES_PER_MS = 8_000;

    /** The pause after a pass is this many times as long as the pass. */
    private static final int PAUSE_FACTOR = 10;

    private final RocksFiles files;
    private final FileInspection.Source source;
    private final Deque<LiveFileMetaData> remaining = new ArrayDeque<>();
    private long passMs;

    FileCheck(RocksFiles files, FileInspection.Source source) {
        this.files = files;
        this.source = source;
    }

    /**
     * Returns the time until the next step.
     *
     * @throws DatabaseDamagedException if the file is damaged or missing
     * @throws BackendException if the file cannot be read; the next pass tries it again
     */
    long checkNext() {
        if (remaining.isEmpty()) {
            passMs = 0;
            remaining.addAll(files.db().getLiveFilesMetaData());
            require(FileInspection::ofManifest);
        }
        LiveFileMetaData file = remaining.poll();
        long stepMs = file == null ? 0 : check(file) / BYTES_PER_MS;
        passMs += stepMs;
        return remaining.isEmpty() ? Math.max(PAUSE_MS_MIN, Math.min(PAUSE_MS_MAX, PAUSE_FACTOR * passMs)) : stepMs;
    }

    /** Checks all files of a small database, and returns the stored state. */
    static StoredState atStart(RocksFiles files) {
        if (files.fileBytes() <= CHECKED_AT_START_BYTES_MAX) {
            new FileCheck(files, FileInspection.Source.CACHE).checkAll();
        }
        return files.state(files.get(RocksFiles.Family.TABLES, StoredState.KEY));
    }

    /** Makes a whole pass without pauses. */
    void checkAll() {
        do {
            checkNext();
        } while (!remaining.isEmpty());
    }

    /** Returns the number of bytes that were read. */
    private long check(LiveFileMetaData file) {
        require(inspection -> inspection.ofLiveTable(files.db(), file, source));
        return file.size();
    }

    private void require(FileInspection.Look look) {
        Optional<String> damage;
        try {
            damage = files.inspection().twice(look);
        } catch (IOException e) {
            throw files.unusable("read", e.toString(), e);
        }
        if (damage.isPresent()) {
            throw files.damaged(damage.get(), null);
        }
    }
}
