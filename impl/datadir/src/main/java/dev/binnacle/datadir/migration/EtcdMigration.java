package dev.binnacle.datadir.migration;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.EtcdDatabase.CopiedRecords;
import dev.binnacle.datadir.migration.LogTranslator.AppliedState;
import dev.binnacle.datadir.migration.LogTranslator.TranslatedLog;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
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
    private static final int ENTRIES_PER_FORCE = 1000;

    private final DataDir dataDir;
    private final Settings settings;

    /**
     * What the migration takes from the flags of the member.
     *
     * @param catchUpCount entries before the last applied one that are kept for slow followers
     * @param learnersMax largest number of learners
     * @param leaseTtlSecondsMin smallest time to live of a lease
     * @param bcryptCost of the hashes of passwords
     */
    public record Settings(
            BackendConfig backend, long catchUpCount, int learnersMax, long leaseTtlSecondsMin, int bcryptCost) {}

    private EtcdMigration(DataDir dataDir, Settings settings) {
        this.dataDir = dataDir;
        this.settings = settings;
    }

    /**
     * Takes over the data of etcd if there is any and the member has none of its own.
     *
     * @throws StartException if the data cannot be taken over, or if etcd has changed it since; nothing is written then
     */
    public static void prepare(DataDir dataDir, Settings settings) throws IOException, StartException {
        boolean isGuarded = EtcdGuard.isInstalled(dataDir);
        try {
            new EtcdMigration(dataDir, settings).prepare(isGuarded);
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
                || Files.isDirectory(dataDir.etcdSnap());
    }

    private void prepare(boolean isGuarded) throws IOException, StartException {
        Path log = dataDir.walAfterMove();
        Path etcdDatabase = etcdDatabase();
        if (new EtcdReturn(dataDir).isUnfinished()) {
            throw new StartException("the return of " + dataDir.root() + " to etcd was interrupted; finish it with"
                    + " 'binnacle export --to-etcd', after which etcd or Binnacle can start on it");
        }
        // With the guard, etcd's log is outdated, also if the member has lost its own database.
        if (isGuarded) {
            return;
        }
        boolean hasEtcdDatabase = DurableFiles.exists(etcdDatabase);
        if (DurableFiles.exists(dataDir.database())) {
            if (hasEtcdDatabase) {
                checkUnchanged(etcdDatabase, log);
            }
            return;
        }
        List<Path> walFiles = EtcdWalFiles.list(dataDir.wal());
        // A log on a disk of its own outlives the data dir. Etcd's log beside it is outdated then, too.
        boolean hasOwnLog = !DirectoryTree.list(dataDir.log(), DataDir::isOfLog).isEmpty();
        if (hasEtcdDatabase && hasOwnLog && !DurableFiles.exists(dataDir.migrationRecord())) {
            throw new StartException(
                    "the log in " + dataDir.log() + " is of a former data dir, and does not belong to " + etcdDatabase
                            + "; no file was changed. Give --wal-dir the log that was created with that database");
        }
        if (hasEtcdDatabase || (!walFiles.isEmpty() && !hasOwnLog)) {
            migrate(walFiles, log);
        }
    }

    private Path etcdDatabase() {
        return dataDir.etcdSnap().resolve(EtcdMemberData.DATABASE_FILE);
    }

    private void checkUnchanged(Path etcdDatabase, Path log) throws IOException, StartException {
        if (!DurableFiles.exists(log)) {
            LOG.warn(
                    "the data of etcd in {} is not used, because this member already has data of its own in {}",
                    dataDir.etcdSnap(),
                    dataDir.database());
            return;
        }
        if (!MigrationRecord.isCurrent(dataDir.migrationRecord(), transactionOfEtcd())) {
            throw new StartException("etcd has changed " + etcdDatabase
                    + " since its data was taken over. To continue with the data of Binnacle, delete "
                    + dataDir.etcdSnap() + "; to take over the data of etcd again, delete "
                    + dataDir.database());
        }
    }

    /** Increases with every change of etcd's database. */
    private long transactionOfEtcd() throws IOException {
        try (BoltReader reader = new BoltReader(etcdDatabase(), Files.size(etcdDatabase()))) {
            return reader.transaction();
        }
    }

    private void migrate(List<Path> walFiles, Path log) throws IOException {
        if (!DurableFiles.exists(etcdDatabase())) {
            throw new IOException("there is no " + etcdDatabase()
                    + ": the data is of the v2 API only, which Binnacle does not serve, or incomplete");
        }
        if (walFiles.isEmpty()) {
            throw new IOException("there is no write-ahead log in " + dataDir.wal()
                    + "; if etcd was started with --wal-dir, use the same value");
        }
        LOG.info("taking over the data of etcd in {}", dataDir.member());
        EtcdMemberData.Settings readSettings = new EtcdMemberData.Settings(
                settings.learnersMax,
                settings.catchUpCount,
                new RequestTranslator.Settings(settings.leaseTtlSecondsMin, settings.bcryptCost));
        try (EtcdWalFiles wal = EtcdWalFiles.open(walFiles);
                EtcdMemberData data = EtcdMemberData.read(dataDir.etcdSnap(), wal, readSettings)) {
            write(data, log);
        }
    }

    private void write(EtcdMemberData data, Path log) throws IOException {
        Path newDatabase = unfinished(dataDir.database());
        Path newLog = unfinished(log);
        try {
            for (Path unfinished : List.of(newDatabase, newLog, log)) {
                DirectoryTree.delete(unfinished);
            }
            CopiedRecords copied = writeDatabase(data, newDatabase);
            writeLog(data, newLog);
            MigrationRecord.write(dataDir.migrationRecord(), transactionOfEtcd());
            Files.deleteIfExists(dataDir.record()); // of the files from an earlier move
            rename(newLog, log, dataDir.wal());
            rename(newDatabase, dataDir.database(), dataDir.member());
            LOG.atInfo()
                    .addKeyValue("records", copied.count())
                    .addKeyValue("revision", copied.lastRevision())
                    .addKeyValue("applied-index", data.log().applied().index())
                    .addKeyValue("commit-index", data.log().hardState().commitIndex())
                    .log("took over the data of etcd; its files are kept unchanged and no longer used");
        } finally {
            DirectoryTree.delete(newDatabase);
            DirectoryTree.delete(newLog);
        }
    }

    private static Path unfinished(Path path) {
        return path.resolveSibling(path.getFileName() + UNFINISHED_SUFFIX);
    }

    private static void rename(Path from, Path to, Path parent) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.DISK.forceDirectory(parent);
    }

    private CopiedRecords writeDatabase(EtcdMemberData data, Path directory) throws IOException {
        AppliedState applied = data.log().applied();
        try (RocksBackend backend = RocksBackend.open(directory, settings.backend)) {
            CopiedRecords copied = data.database().copyTo(backend);
            data.database().copyClusterTo(backend);
            for (long memberId : applied.removed()) {
                backend.put(
                        Table.MEMBERS_REMOVED, EtcdRecordCodec.memberKey(memberId), EtcdRecordCodec.text("removed"));
            }
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            keySpace.bootstrap(data.members());
            if (applied.index() > 0) {
                keySpace.markApplied(applied.index(), applied.term());
            }
            backend.flush();
            return copied;
        }
    }

    private void writeLog(EtcdMemberData data, Path directory) {
        TranslatedLog translated = data.log();
        List<Entry> entries = translated.entries();
        WalConfig walConfig = WalConfig.of(directory, data.identity());
        try (WriteAheadLog log = ChronicleLog.open(walConfig)) {
            long startIndex = translated.start().index();
            if (startIndex > 0) {
                log.resetTo(translated.start());
            }
            HardState hardState = translated.hardState();
            log.append(new HardState(hardState.term(), hardState.votedFor(), startIndex), List.of());
            for (int from = 0; from < entries.size(); from += ENTRIES_PER_FORCE) {
                log.append(null, entries.subList(from, Math.min(from + ENTRIES_PER_FORCE, entries.size())));
                log.force();
            }
            log.append(hardState, List.of());
            log.force();
        }
    }
}
