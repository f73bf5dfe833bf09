package dev.binnacle.datadir.migration;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.EtcdDatabase.CopiedRecords;
import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.wal.chronicle.ChronicleLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the data of etcd when a member starts on its data dir for the first time. The files of etcd are only read.
 *
 * <p>All of them are read and checked before anything is written. Then the new log and the new database are built
 * beside their places and renamed, the database last: a data dir without it is one of etcd. So after a crash or a
 * failure the next start begins again.
 */
public final class EtcdMigration {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdMigration.class);

    private static final String UNFINISHED_SUFFIX = ".unfinished";

    private final MemberConfig config;
    private final BackendConfig backend;
    private final DataDir dataDir;

    private EtcdMigration(MemberConfig config, BackendConfig backend) {
        this.config = config;
        this.backend = backend;
        this.dataDir = DataDir.of(config);
    }

    /**
     * Takes over the data of etcd if there is any and the member has none of its own.
     *
     * @throws StartException if the data cannot be taken over, or if etcd has changed it since; nothing is written then
     */
    public static void prepare(MemberConfig config, BackendConfig backend) throws IOException, StartException {
        DataDir dataDir = DataDir.of(config);
        boolean isGuarded = EtcdGuard.isInstalled(dataDir);
        try {
            if (isDue(dataDir, isGuarded)) {
                new EtcdMigration(config, backend).migrate();
            }
        } catch (IOException | RuntimeException e) { // the latter if damaged data is not what a reader expects
            if (e instanceof IOException passing
                    && !Files.exists(dataDir.etcdSnap())
                    && EtcdWalFiles.list(dataDir.wal()).isEmpty()) {
                throw passing; // there is nothing to take over, so the start tries again
            }
            throw StartException.of(
                    "cannot take over the data of etcd in " + dataDir.root().toAbsolutePath() + ": ", e);
        }
    }

    /** Whether a member of Binnacle or etcd has written to the data dir. */
    public static boolean hasStarted(DataDir dataDir) throws IOException {
        return DurableFiles.exists(dataDir.walAfterMove())
                || ChronicleLog.identityOf(dataDir.wal()).isPresent()
                || !EtcdWalFiles.list(dataDir.wal()).isEmpty()
                || DurableFiles.isDirectory(dataDir.etcdSnap());
    }

    /**
     * Whether a start would take over data of etcd. Changes no file.
     *
     * @throws StartException if a start would refuse the mixture of files that it finds
     */
    public static boolean isOfEtcd(DataDir dataDir) throws IOException, StartException {
        return isDue(dataDir, EtcdGuard.isInstalled(dataDir));
    }

    /** Builds in the empty {@code target} what a start would build in etcd's data dir, which may be read-only. */
    public static void copy(MemberConfig config, BackendConfig backend, DataDir target) throws StartException {
        DataDir source = DataDir.of(config);
        try (EtcdWalFiles wal = openWal(source, EtcdWalFiles.Lock.SHARED);
                EtcdMemberData data = EtcdMemberData.read(config, wal)) {
            Invariant.check(!hasStarted(target), "a copy replaces no data");
            DurableFiles.DISK.createDirectories(target.member(), DurableFiles.OWNER_ONLY_DIRECTORY);
            DurableFiles.DISK.createDirectories(target.wal(), DurableFiles.OWNER_ONLY_DIRECTORY);
            new EtcdMigration(config, backend).write(data, target);
        } catch (IOException | RuntimeException e) {
            throw StartException.of(
                    "cannot read the data of etcd in " + source.root().toAbsolutePath() + ": ", e);
        }
    }

    /**
     * Whether the log in the {@code --wal-dir} of {@code dataDir} has a request or a snapshot that etcd's {@code
     * database} lacks. Changes no file.
     */
    public static boolean hasLaterEntries(Path database, DataDir dataDir) throws IOException {
        List<Path> walFiles = EtcdWalFiles.list(dataDir.wal());
        if (walFiles.isEmpty()) {
            throw new IOException("the last writes of a member are in its log, and there is none in " + dataDir.wal());
        }
        try (EtcdWalFiles wal = EtcdWalFiles.open(walFiles, EtcdWalFiles.Lock.SHARED);
                EtcdDatabase applied = new EtcdDatabase(new BoltReader(database, Files.size(database)))) {
            return EtcdLog.goesOnAfter(wal, applied.appliedIndex());
        }
    }

    private static boolean isDue(DataDir dataDir, boolean isGuarded) throws IOException, StartException {
        Path etcdDatabase = etcdDatabase(dataDir);
        if (new EtcdReturn(dataDir).isUnfinished()) {
            throw new StartException("the return of " + dataDir.root() + " to etcd was interrupted; finish it with"
                    + " 'binnacle export --to-etcd', after which etcd or Binnacle can start on it");
        }
        // With the guard, etcd's log is outdated, also if the member has lost its own database.
        if (isGuarded) {
            return false;
        }
        boolean hasEtcdDatabase = DurableFiles.exists(etcdDatabase);
        if (dataDir.hasDatabaseFiles()) {
            if (hasEtcdDatabase) {
                checkUnchanged(dataDir);
            }
            return false;
        }
        List<Path> walFiles = EtcdWalFiles.list(dataDir.wal());
        // A log on a disk of its own outlives the data dir. Etcd's log beside it is outdated then, too.
        boolean hasOwnLog =
                !DirectoryTree.list(dataDir.log(), MemberPaths::isOfLog).isEmpty();
        if (hasEtcdDatabase && hasOwnLog && !DurableFiles.exists(dataDir.migrationRecord())) {
            throw new StartException(
                    "the log in " + dataDir.log() + " is of a former data dir, and does not belong to " + etcdDatabase
                            + "; no file was changed. Give --wal-dir the log that was created with that database");
        }
        return hasEtcdDatabase || (!walFiles.isEmpty() && !hasOwnLog);
    }

    private static Path etcdDatabase(DataDir dataDir) {
        return dataDir.etcdSnap().resolve(EtcdMemberData.DATABASE_FILE);
    }

    private static void checkUnchanged(DataDir dataDir) throws IOException, StartException {
        if (!DurableFiles.exists(dataDir.walAfterMove())) {
            LOG.warn(
                    "the data of etcd in {} is not used, because this member already has data of its own in {}",
                    dataDir.etcdSnap(),
                    dataDir.database());
            return;
        }
        if (!MigrationRecord.isCurrent(dataDir.migrationRecord(), transactionOfEtcd(dataDir))) {
            throw new StartException("etcd has changed " + etcdDatabase(dataDir)
                    + " since its data was taken over. To continue with the data of Binnacle, delete "
                    + dataDir.etcdSnap() + "; to take over the data of etcd again, delete "
                    + dataDir.database());
        }
    }

    /** Increases with every change of etcd's database. */
    private static long transactionOfEtcd(DataDir dataDir) throws IOException {
        try (BoltReader reader = new BoltReader(etcdDatabase(dataDir), Files.size(etcdDatabase(dataDir)))) {
            return reader.transaction();
        }
    }

    static EtcdWalFiles openWal(DataDir dataDir, EtcdWalFiles.Lock lock) throws IOException {
        List<Path> walFiles = EtcdWalFiles.list(dataDir.wal());
        if (!DurableFiles.exists(etcdDatabase(dataDir))) {
            throw new IOException("there is no " + etcdDatabase(dataDir)
                    + ": the data is of the v2 API only, which Binnacle does not serve, or incomplete");
        }
        if (walFiles.isEmpty()) {
            throw new IOException("there is no write-ahead log in " + dataDir.wal()
                    + "; if etcd was started with --wal-dir, use the same value");
        }
        return EtcdWalFiles.open(walFiles, lock);
    }

    private void migrate() throws IOException {
        Optional<String> obstacle = EtcdGuard.obstacle(dataDir);
        if (obstacle.isPresent()) {
            throw new IOException(obstacle.get());
        }
        LOG.info("taking over the data of etcd in {}", dataDir.member());
        try (EtcdWalFiles wal = openWal(dataDir, EtcdWalFiles.Lock.EXCLUSIVE);
                EtcdMemberData data = EtcdMemberData.read(config, wal)) {
            CopiedRecords copied = write(data, dataDir);
            new EtcdReturn(dataDir).deleteNote();
            LOG.atInfo()
                    .addKeyValue("records", copied.count())
                    .addKeyValue("revision", copied.lastRevision())
                    .addKeyValue("applied-index", data.log().applied().index())
                    .addKeyValue("commit-index", data.log().hardState().commitIndex())
                    .log("took over the data of etcd; its files are kept unchanged and no longer used");
        }
    }

    private CopiedRecords write(EtcdMemberData data, DataDir target) throws IOException {
        Invariant.check(!target.hasDatabaseFiles(), "a move replaces no database of Binnacle");
        MovedMemberWriter writer = new MovedMemberWriter(data, config);
        Path log = target.walAfterMove();
        Path newDatabase = unfinished(target.database());
        Path newLog = unfinished(log);
        try {
            for (Path unfinished : List.of(newDatabase, newLog, log)) {
                DirectoryTree.delete(unfinished);
            }
            MovedMemberWriter.Written written = writer.writeDatabase(newDatabase, backend);
            writer.writeLog(newLog);
            MigrationRecord.write(target.migrationRecord(), transactionOfEtcd(dataDir));
            DirectoryTree.writeFile(target.record(), written.record().encode());
            DurableFiles.DISK.rename(newLog, log);
            DurableFiles.DISK.forceDirectory(target.wal());
            target.takeDatabase(newDatabase);
            return written.records();
        } finally {
            DirectoryTree.delete(newDatabase);
            DirectoryTree.delete(newLog);
        }
    }

    private static Path unfinished(Path path) {
        return path.resolveSibling(path.getFileName() + UNFINISHED_SUFFIX);
    }
}
