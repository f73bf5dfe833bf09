package dev.binnacle.backend;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.lmdb.LmdbFile;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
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
 * The directory of a member's database. Only the holder of the directory's lock may change it.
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
    private static final Pattern TEMPORARY = Pattern.compile(
            "unfinished|(new|received)\\.mdb(-lock)?|copy-[0-9]{15,20}(-lock)?|data\\.mdb-lock|" + PROBE);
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
        return entries(NUMBERED);
    }

    private List<Path> entries(Pattern name) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(entry ->
                            name.matcher(String.valueOf(entry.getFileName())).matches())
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static long numberOf(Path numbered) {
        return Long.parseLong(String.valueOf(numbered.getFileName()).substring(PREFIX.length()));
    }

    /** Deletes the files that were being written at a crash, also by earlier releases. */
    void deleteTemporaryFiles() throws IOException {
        for (Path entry : entries(TEMPORARY)) {
            DurableFiles.deleteTree(entry);
        }
    }

    /** Also deletes the databases that the newest one has replaced. */
    void deleteLeftovers(BackendConfig config) throws IOException {
        List<Path> replaced = replaced(config);
        deleteTemporaryFiles();
        for (Path database : replaced) {
            Invariant.check(!database.equals(newest().orElse(database)), "only a database with a successor is deleted");
            files.forceDirectory(path); // the name of the newest one may not be durable yet
            DurableFiles.deleteTree(database);
        }
    }

    /**
     * The directories below the highest number. That number alone proves nothing, because an operator may have copied a
     * directory here: it must also be a database, and no other one may be further.
     */
    private List<Path> replaced(BackendConfig config) throws IOException {
        List<Path> older = new ArrayList<>(numbered());
        if (older.size() < 2) {
            return List.of();
        }
        older.sort(Comparator.comparingLong(DatabaseDirectory::numberOf));
        Path newest = older.removeLast();
        long newestIndex = positionOf(newest, config).index();
        for (Path database : older) {
            if (isAfter(database, newestIndex, config)) {
                throw DatabaseDamagedException.of(
                        path,
                        "it has files of several copies: " + database.getFileName() + " has later writes than "
                                + newest.getFileName(),
                        null);
            }
        }
        return List.copyOf(older);
    }

    private static boolean isAfter(Path database, long index, BackendConfig config) {
        try {
            return positionOf(database, config).index() > index;
        } catch (DatabaseDamagedException e) {
            return false; // a crash has interrupted its deletion
        }
    }

    /** Checks the database as an opening does, and returns its last entry. Changes no file. */
    AppliedPosition check(BackendConfig config) throws IOException {
        replaced(config);
        Optional<Path> newest = newest();
        AppliedPosition position = newest.isPresent() ? positionOf(newest.get(), config) : AppliedPosition.NONE;
        Path dataFile = path.resolve(DATA_FILE);
        if (hasFormat1()) {
            try (LmdbFile old = new LmdbFile(dataFile)) {
                return old.applied().index() > position.index() ? old.applied() : position;
            } catch (DamagedFileException e) {
                throw DatabaseDamagedException.of(dataFile, String.valueOf(e.getMessage()), e);
            }
        }
        if (newest.isEmpty()) {
            requireNeverCreated();
        }
        return position;
    }

    private boolean hasFormat1() throws IOException {
        return DurableFiles.attributesOf(path.resolve(DATA_FILE))
                .filter(BasicFileAttributes::isRegularFile)
                .isPresent();
    }

    private void requireNeverCreated() throws IOException {
        if (DurableFiles.exists(path.resolve(DATA_FILE))) {
            throw DatabaseDamagedException.of(path, "its directory " + PREFIX + "N is missing", null);
        }
    }

    /**
     * Creates a database in {@code target} that can be opened and changed while this one stays as it is. The large
     * files are only linked, because neither RocksDB nor a conversion writes to them.
     */
    void linkInto(Path target) throws IOException {
        files.createDirectories(target, DurableFiles.OWNER_ONLY_DIRECTORY);
        if (hasFormat1()) {
            DurableFiles.linkOrCopy(path.resolve(DATA_FILE), target);
        }
        Optional<Path> newest = newest();
        if (newest.isPresent()) {
            Path copy = Files.createDirectory(target.resolve(PREFIX + 1));
            try (DirectoryStream<Path> needed = Files.newDirectoryStream(newest.get(), "{*.sst,CURRENT,MANIFEST-*}")) {
                for (Path file : needed) {
                    if (file.toString().endsWith(".sst")) {
                        DurableFiles.linkOrCopy(file, copy);
                    } else {
                        Files.copy(file, copy.resolve(file.getFileName()));
                    }
                }
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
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
        deleteLeftovers(config);
        Path dataFile = path.resolve(DATA_FILE);
        if (hasFormat1()) {
            convert(dataFile, config);
            files.forceDirectory(path); // an earlier attempt may have failed just before this
            Invariant.check(newest().isPresent(), "a file of format 1 is deleted only after its conversion");
            Files.delete(dataFile);
            deleteLeftovers(config);
        } else if (newest().isEmpty()) {
            requireNeverCreated();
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
            if (newest().isPresent()
                    && positionOf(newest().orElseThrow(), config).index() >= applied.index()) {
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

    private static AppliedPosition positionOf(Path directory, BackendConfig config) {
        RocksFiles readOnly = new RocksFiles(directory, config, RocksFiles.Mode.READ);
        try {
            return FileCheck.atStart(readOnly).applied();
        } finally {
            readOnly.release();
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
