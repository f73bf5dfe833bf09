package dev.binnacle.replication.disk;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A data dir in the file system of the machine. An application adds its database in a subclass. */
public abstract class DiskFiles<D extends DurableState> implements MemberFiles<D> {
    private static final int RECORD_BYTES_MAX = 1 << 20;

    private final MemberPaths dataDir;
    private final DatabaseNames names;

    protected DiskFiles(MemberPaths dataDir, DatabaseNames names) {
        this.dataDir = dataDir;
        this.names = names;
    }

    @Override
    public void prepare() throws IOException, StartException {
        createPrivateDirectory(dataDir.root());
        createPrivateDirectory(dataDir.member());
    }

    /**
     * Deletes what interrupted transfers left behind. This comes before anything needs disk space, so that a member
     * starts again on a disk that they have filled.
     *
     * @param isIntact whether {@link #checkDatabase} has passed; otherwise all that may hold data must stay
     */
    protected abstract void deleteLeftovers(boolean isIntact) throws IOException;

    /**
     * Returns the last entry in the closed database, or index 0 if there is no database. Changes no file.
     *
     * @throws DatabaseDamagedException if damage is proved
     */
    protected abstract LogPosition checkDatabase() throws IOException;

    @Override
    public Optional<WalIdentity> identityOfLog() throws IOException {
        return ChronicleLog.identityOf(dataDir.log());
    }

    @Override
    public WriteAheadLog openLog(WalIdentity identity) throws IOException {
        Path logDirectory = dataDir.log();
        createPrivateDirectory(logDirectory);
        return ChronicleLog.open(WalConfig.of(logDirectory, identity), DirectoryLock::tryExclusive, found -> {
            WholeState.require(found, checkDatabase(), dataDir);
            deleteLeftovers(true);
        });
    }

    @Override
    public long readLastIndex(WalIdentity identity) throws IOException {
        return ChronicleLog.read(WalConfig.of(dataDir.log(), identity))
                .content()
                .lastIndex();
    }

    @Override
    public DiskSpace diskSpace() {
        return DiskSpace.of(dataDir.root())
                .tighter(DiskSpace.of(dataDir.database()))
                .tighter(DiskSpace.of(dataDir.wal()));
    }

    @Override
    public SmallFile file(Part part) {
        return new SmallFile() {
            @Override
            public Optional<byte[]> read() throws IOException {
                return DiskFiles.read(pathOf(part));
            }

            @Override
            public void write(byte[] bytes) throws IOException {
                synchronized (DiskFiles.this) {
                    if (part == Part.LOG || part == Part.DATABASE) {
                        createPrivateDirectory(pathOf(part).toAbsolutePath().resolveSibling(""));
                    }
                    DiskFiles.write(pathOf(part), bytes);
                }
            }
        };
    }

    @Override
    public boolean hasRoomToSetAside() {
        try {
            return new SetAsideFiles(dataDir, names).hasRoom();
        } catch (IOException e) {
            return false; // an open database deletes files at any time, so the caller asks again
        }
    }

    private Path pathOf(Part part) throws IOException {
        return switch (part) {
            case RECORD -> dataDir.record();
            case LINEAGE -> dataDir.lineage();
            case LOG -> MemberPaths.label(dataDir.log());
            case DATABASE -> MemberPaths.label(dataDir.database());
        };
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
    public static void markRestored(MemberPaths dataDir, DataDirRecord record) throws IOException {
        write(MemberPaths.label(dataDir.database()), record.label().encode());
        write(dataDir.record(), record.encode());
    }

    @Override
    public boolean hasDatabase() throws IOException {
        return !DirectoryTree.list(dataDir.database(), names::isComplete).isEmpty();
    }

    @Override
    public void deleteSetAside() throws IOException {
        new SetAsideFiles(dataDir, names).deleteOlder();
        deleteLeftovers(false);
    }

    @Override
    public void setAside(boolean keepsFiles) throws IOException {
        new SetAsideFiles(dataDir, names).add(keepsFiles);
    }

    public static void createPrivateDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            DurableFiles.DISK.createDirectories(directory, DurableFiles.OWNER_ONLY_DIRECTORY);
        }
        if (!Files.isWritable(directory)) {
            throw new IOException(directory + " is not writable");
        }
    }
}
