package dev.binnacle.datadir.disk;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.DataDirRecord;
import dev.binnacle.datadir.DiskSpace;
import dev.binnacle.datadir.MemberFiles;
import dev.binnacle.datadir.migration.DirectoryTree;
import dev.binnacle.datadir.migration.EtcdGuard;
import dev.binnacle.datadir.migration.EtcdMigration;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** A data dir in the file system of the machine. */
public final class DiskFiles implements MemberFiles {
    /** Small commits find their writes in the processor's cache, and leave the collector little to copy. */
    private static final int COMMIT_WRITES_MAX = 256;

    private static final int RECORD_BYTES_MAX = 1 << 20;

    private final MemberConfig config;
    private final DataDir dataDir;

    public DiskFiles(MemberConfig config) {
        this.config = config;
        this.dataDir = DataDir.of(config);
    }

    @Override
    public void prepare() throws IOException, StartException {
        createPrivateDirectory(dataDir.root());
        createPrivateDirectory(dataDir.member());
        deleteLeftovers(dataDir);
        EtcdMigration.prepare(config, backendConfig(config));
    }

    /**
     * Deletes what interrupted transfers left behind. This comes before anything needs disk space, so that a member
     * starts again on a disk that they have filled.
     */
    private static void deleteLeftovers(DataDir dataDir) throws IOException {
        RocksBackend.cleanUp(dataDir.database());
        Path snapshots = dataDir.member().resolve("snapshots"); // of earlier releases
        if (Files.isDirectory(snapshots)) {
            DurableFiles.deleteAll(snapshots, "*");
            Files.delete(snapshots);
        }
    }

    @Override
    public Optional<WalIdentity> identityOfLog() throws IOException {
        return ChronicleLog.identityOf(dataDir.log());
    }

    @Override
    public WriteAheadLog openLog(WalIdentity identity) throws IOException {
        Path logDirectory = dataDir.log();
        createPrivateDirectory(logDirectory);
        WriteAheadLog log = ChronicleLog.open(WalConfig.of(logDirectory, identity));
        try {
            EtcdGuard.install(dataDir);
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    @Override
    public DurableBackend openDatabase() {
        return RocksBackend.open(dataDir.database(), backendConfig(config));
    }

    @Override
    public DiskSpace diskSpace() {
        return DiskSpace.of(dataDir.root()).tighter(DiskSpace.of(dataDir.wal()));
    }

    @Override
    public Optional<byte[]> readRecord() throws IOException {
        return read(dataDir.record());
    }

    @Override
    public synchronized void writeRecord(byte[] bytes) throws IOException {
        write(dataDir.record(), bytes);
    }

    @Override
    public Optional<byte[]> readLabel(Part part) throws IOException {
        return read(DataDir.label(directoryOf(part)));
    }

    @Override
    public void writeLabel(Part part, byte[] bytes) throws IOException {
        createPrivateDirectory(directoryOf(part));
        write(DataDir.label(directoryOf(part)), bytes);
    }

    private Path directoryOf(Part part) throws IOException {
        return part == Part.LOG ? dataDir.log() : dataDir.database();
    }

    private static Optional<byte[]> read(Path file) throws IOException {
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(in.readNBytes(RECORD_BYTES_MAX));
        }
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        Files.deleteIfExists(unfinished);
        Files.write(Files.createFile(unfinished, DurableFiles.OWNER_ONLY_FILE), bytes);
        DurableFiles.DISK.force(unfinished);
        DurableFiles.DISK.rename(unfinished, file);
        DurableFiles.DISK.forceDirectory(file.toAbsolutePath().resolveSibling(""));
    }

    /** Says that the database in {@code dataDir} was restored, so that no other log or cluster is taken for its own. */
    public static void markRestored(DataDir dataDir, DataDirRecord record) throws IOException {
        write(DataDir.label(dataDir.database()), record.label().encode());
        write(dataDir.record(), record.encode());
    }

    @Override
    public boolean hasDatabase() throws IOException {
        return !DirectoryTree.list(dataDir.database(), DataDir::hasRecords).isEmpty();
    }

    @Override
    public void deleteSetAside() throws IOException {
        new SetAsideFiles(dataDir).deleteOlder();
    }

    @Override
    public void setAside(boolean keepsFiles) throws IOException {
        new SetAsideFiles(dataDir).add(keepsFiles);
    }

    public static BackendConfig backendConfig(MemberConfig config) {
        MemoryLimits limits = MemoryLimits.ofHeap(Runtime.getRuntime().maxMemory());
        return new BackendConfig(
                config.storage().commitIntervalMs(),
                Math.min(config.storage().commitCount(), COMMIT_WRITES_MAX),
                BackendConfig.DEFAULT.flushIntervalMs(),
                limits.writeBufferSizeBytesMax(),
                limits.cacheSizeBytes(),
                BackendConfig.DEFAULT.stallTimeoutMs());
    }

    public static void createPrivateDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            DurableFiles.DISK.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (!Files.isWritable(directory)) {
            throw new IOException(directory + " is not writable");
        }
    }
}
