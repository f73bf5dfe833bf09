package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.backend.lmdb.LmdbFile;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a member's database. Only the holder of the {@link DatabaseLock} may change it.
 *
 * <pre>
 * db-N        a directory of RocksDB; the highest number is the database
 * unfinished  the next one, until it is complete and durable; then it is renamed
 * data.mdb    as a file: a database of format 1, which is converted
 *             as a directory: says that there must be a db-N, and keeps earlier releases from starting empty
 * </pre>
 *
 * So after a crash at any point, the directory has either the old database or the new one.
 */
final class DatabaseDirectory {
    static final String DATA_FILE = "data.mdb";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseDirectory.class);
    private static final String PROBE = "space-probe";
    private static final int PROBE_BLOCK_BYTES = 1 << 20;
    private static final String PREFIX = "db-";
    private static final Pattern NUMBERED = Pattern.compile(PREFIX + "[0-9]{1,18}");
    private static final String NOTE = """
            The database is the directory db-N beside this one. To copy it, use 'etcdctl snapshot save' or
            'binnacle export'. This directory keeps releases that read a file data.mdb from starting without data.
            """;

    private final Path path;
    private final DurableFiles files;

    DatabaseDirectory(Path path, DurableFiles files) {
        this.path = path;
        this.files = files;
    }

    Path path() {
        return path;
    }

    Path unfinished() {
        return path.resolve("unfinished");
    }

    /** The directory of RocksDB with the highest number. */
    Optional<Path> newest() throws IOException {
        return numbered().stream().max(Comparator.comparingLong(DatabaseDirectory::numberOf));
    }

    private List<Path> numbered() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(entry -> NUMBERED.matcher(String.valueOf(entry.getFileName()))
                            .matches())
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static long numberOf(Path numbered) {
        return Long.parseLong(String.valueOf(numbered.getFileName()).substring(PREFIX.length()));
    }

    /** Deletes what a crash left behind, also of earlier releases. */
    void deleteLeftovers() throws IOException {
        DurableFiles.deleteTree(unfinished());
        DurableFiles.deleteAll(path, "{new.mdb*,received.mdb*,copy-*,data.mdb-lock," + PROBE + "}");
        List<Path> oldestFirst = numbered().stream()
                .sorted(Comparator.comparingLong(DatabaseDirectory::numberOf))
                .toList();
        for (int i = 0; i < oldestFirst.size() - 1; i++) {
            files.forceDirectory(path); // the name of the newest one may not be durable yet
            DurableFiles.deleteTree(oldestFirst.get(i));
        }
    }

    /** Converts or creates the database if necessary, and returns its directory. */
    Path prepare(BackendConfig config) throws IOException {
        try {
            return prepareOnce(config);
        } catch (DatabaseDamagedException first) {
            return prepareOnce(config); // damage counts only when it is seen twice
        }
    }

    private Path prepareOnce(BackendConfig config) throws IOException {
        deleteLeftovers();
        Path dataFile = path.resolve(DATA_FILE);
        if (DurableFiles.attributesOf(dataFile)
                .filter(BasicFileAttributes::isRegularFile)
                .isPresent()) {
            convert(dataFile, config);
            files.forceDirectory(path); // an earlier attempt may have failed just before this
            Files.delete(dataFile);
            deleteLeftovers();
        } else if (newest().isEmpty()) {
            if (DurableFiles.exists(dataFile)) {
                throw DatabaseDamagedException.of(path, "its directory " + PREFIX + "N is missing", null);
            }
            createEmpty(config);
        }
        if (!DurableFiles.exists(dataFile)) {
            files.createDirectories(dataFile, DurableFiles.OWNER_ONLY_DIRECTORY);
            Files.writeString(dataFile.resolve("README"), NOTE);
        }
        return newest().orElseThrow(
                        () -> new NoSuchFileException(path.resolve(PREFIX + "N").toString()));
    }

    private void createEmpty(BackendConfig config) throws IOException {
        try (DatabaseBuilder builder = new DatabaseBuilder(unfinished(), config)) {
            builder.finish(AppliedPosition.NONE);
        }
        acceptUnfinished();
    }

    private void convert(Path dataFile, BackendConfig config) throws IOException {
        try (LmdbFile old = new LmdbFile(dataFile)) {
            AppliedPosition applied = old.applied();
            // After a crash, both can exist, and an earlier release may have used the file since. Both are states of
            // the same log, so the later one has everything.
            if (newest().isPresent() && appliedIndexOf(newest().orElseThrow(), config) >= applied.index()) {
                return;
            }
            LOG.atInfo().addKeyValue("size-bytes", Files.size(dataFile)).log("converting the database " + dataFile);
            try (DatabaseBuilder builder = new DatabaseBuilder(unfinished(), config)) {
                old.readRecords(builder);
                for (Table table : Table.REPLICATED) {
                    old.readTable(table, builder);
                }
                builder.finish(applied);
            }
            acceptUnfinished();
            LOG.atInfo().addKeyValue("applied-index", applied.index()).log("converted the database");
        } catch (DamagedFileException e) {
            throw DatabaseDamagedException.of(dataFile, String.valueOf(e.getMessage()), e);
        } catch (DiskFullException e) {
            throw new BackendException(
                    "cannot convert the database " + dataFile + ", which is unchanged: the disk is full; free up to "
                            + (Files.size(dataFile) / 1_000_000 + 1) + " MB and start again",
                    e);
        } finally {
            DurableFiles.deleteTree(unfinished());
        }
    }

    private static long appliedIndexOf(Path directory, BackendConfig config) {
        RocksFiles converted = new RocksFiles(directory, config, RocksFiles.Mode.READ);
        try {
            return converted
                    .state(converted.get(Family.TABLES, StoredState.KEY))
                    .applied()
                    .index();
        } finally {
            converted.release();
        }
    }

    /** Tries it out with a file, because the free space of a file system says nothing about a quota. */
    boolean hasRoomFor(long sizeBytes) {
        byte[] block = new byte[PROBE_BLOCK_BYTES];
        new Random(0).nextBytes(block); // a file system could compress zeros
        try (FileChannel probe = FileChannel.open(
                path.resolve(PROBE),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE),
                DurableFiles.OWNER_ONLY_FILE)) {
            long writtenBytes = 0;
            while (writtenBytes <= sizeBytes) {
                writtenBytes += probe.write(ByteBuffer.wrap(block));
            }
            probe.force(false);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Makes {@link #unfinished}, which is complete, durable and closed, the database. Returns its new directory. */
    Path acceptUnfinished() throws IOException {
        Path next =
                path.resolve(PREFIX + (newest().map(DatabaseDirectory::numberOf).orElse(0L) + 1));
        files.forceDirectory(unfinished());
        files.rename(unfinished(), next);
        files.forceDirectory(path);
        return next;
    }
}
