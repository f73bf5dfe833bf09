package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Verifies the checksums of all files, one file a step, in endless passes. So damage is found while the other members
 * still have the data, also in records that nobody reads. Not thread-safe.
 */
final class FileCheck {
    /** Between two passes. */
    static final long PAUSE_MS_MIN = 10_000;

    private static final long PAUSE_MS_MAX = TimeUnit.HOURS.toMillis(24);
    private static final long BYTES_PER_MS = 8_000;

    /** The pause after a pass is this many times as long as the pass. */
    private static final int PAUSE_FACTOR = 10;

    private final RocksFiles files;
    private final Deque<LiveFileMetaData> remaining = new ArrayDeque<>();
    private long passMs;

    FileCheck(RocksFiles files) {
        this.files = files;
    }

    /**
     * Returns the time until the next step.
     *
     * @throws DatabaseDamagedException if the file is damaged or missing
     */
    long checkNext() {
        if (remaining.isEmpty()) {
            passMs = 0;
            checkManifest();
            remaining.addAll(files.db().getLiveFilesMetaData());
        }
        LiveFileMetaData file = remaining.poll();
        long stepMs = file == null ? 0 : check(file) / BYTES_PER_MS;
        passMs += stepMs;
        return remaining.isEmpty() ? Math.max(PAUSE_MS_MIN, Math.min(PAUSE_MS_MAX, PAUSE_FACTOR * passMs)) : stepMs;
    }

    /** Makes a whole pass without pauses. */
    void checkAll() {
        do {
            checkNext();
        } while (!remaining.isEmpty());
    }

    /** Returns the number of bytes that were read. */
    private long check(LiveFileMetaData file) {
        Path path = Path.of(file.path(), file.fileName());
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(path.toString());
            reader.verifyChecksum();
            return file.size();
        } catch (RocksDBException e) {
            List<LiveFileMetaData> live = files.db().getLiveFilesMetaData();
            if (live.stream().anyMatch(each -> each.fileName().equals(file.fileName()))) {
                throw files.failed("read", e);
            }
            return 0; // a merge has replaced the file since the pass began
        }
    }

    /** Reads RocksDB's list of its files. The first attempt can fail because RocksDB is just replacing the list. */
    private void checkManifest() {
        for (int attempt = 0; attempt < 2; attempt++) {
            if (isManifestReadable()) {
                return;
            }
        }
        // Opening one more file also fails if the process has too many; this call then reports that instead.
        requireReadableDirectory();
        throw files.damaged("its file CURRENT or MANIFEST cannot be read", null);
    }

    /** The binding drops the error of this call, and returns what was read before it. */
    private boolean isManifestReadable() {
        try (Options options = new Options()) {
            return RocksDB.listColumnFamilies(options, files.directory().toString())
                            .size()
                    == Family.values().length;
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        }
    }

    private void requireReadableDirectory() {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(files.directory())) {
            var unused = entries.iterator().hasNext();
        } catch (NoSuchFileException e) {
            throw files.damaged("its directory is missing", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
