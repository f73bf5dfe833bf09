package dev.binnacle.datadir.disk;

import dev.binnacle.backend.ClosedDatabase;
import dev.binnacle.backend.DataFileReader;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.EtcdMigration;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.disk.WholeState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.FoundLog;
import dev.binnacle.wal.log.WalConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The database of a stopped member of Binnacle or etcd, and the log that continues it.
 *
 * @param config has the place of the log, and the settings with which the log of etcd is translated
 * @param database a directory of Binnacle, or the file of etcd
 * @param isWalNamed whether the operator has said where the log is; otherwise it is at its default place, if anywhere
 */
public record StoppedFiles(MemberConfig config, Path database, boolean isOfEtcd, boolean isWalNamed) {
    private static final String MEMBER = "member";
    private static final String KV = "kv";
    private static final String WAL = "wal";
    private static final String SET_ASIDE = "set-aside";
    private static final Path ETCD_DATABASE = Path.of("snap", "db");

    /** A database of etcd has whole pages. A snapshot has a hash after them. */
    private static final int PAGE_BYTES_MIN = 512;

    /** The files that a member with these flags uses. */
    static StoppedFiles of(MemberConfig config) throws IOException, StartException {
        DataDir dataDir = DataDir.of(config);
        boolean isOfEtcd = EtcdMigration.isOfEtcd(dataDir);
        return new StoppedFiles(
                config,
                isOfEtcd ? dataDir.member().resolve(ETCD_DATABASE) : dataDir.database(),
                isOfEtcd,
                !dataDir.equals(DataDir.at(dataDir.root())));
    }

    /** The files of a data dir of Binnacle. */
    public static StoppedFiles in(DataDir dataDir) throws IOException {
        return new StoppedFiles(configOf(dataDir.root(), dataDir.wal()), dataDir.database(), false, true);
    }

    /**
     * Finds the files from a data dir, its folder {@code member} under any name, or a database in it.
     *
     * @param walDir the member's {@code --wal-dir}, if the operator has named it
     * @return nothing if the path is none of these, such as a snapshot
     */
    public static Optional<StoppedFiles> at(Path path, @Nullable Path walDir) throws IOException {
        Path given = path.toAbsolutePath().normalize();
        if (given.endsWith(Path.of(KV, "data.mdb")) || (given.endsWith("data.mdb") && Files.isDirectory(given))) {
            given = parentOf(given);
        } else if (given.endsWith(ETCD_DATABASE) && isOfEtcdMember(given, walDir)) {
            given = parentOf(parentOf(given));
        }
        if (!Files.isDirectory(given)) {
            return Optional.empty();
        }
        if (DataFileReader.accepts(given)) {
            return Optional.of(around(given, false, walDir));
        }
        for (Path member : List.of(given.resolve(MEMBER), given)) {
            if (Files.isRegularFile(member.resolve(ETCD_DATABASE)) || Files.isDirectory(member.resolve(KV))) {
                return Optional.of(inMemberFolder(member, walDir));
            }
        }
        return Optional.empty();
    }

    private static boolean isOfEtcdMember(Path file, @Nullable Path walDir) throws IOException {
        Path member = parentOf(parentOf(file));
        return Files.isRegularFile(file)
                && Files.size(file) % PAGE_BYTES_MIN == 0
                && (walDir != null || member.endsWith(MEMBER) || Files.isDirectory(member.resolve(WAL)));
    }

    private static StoppedFiles inMemberFolder(Path member, @Nullable Path walDir) throws IOException {
        Path etcd = member.resolve(ETCD_DATABASE);
        boolean isOfEtcd =
                Files.isRegularFile(etcd) && Mounts.filesIn(member.resolve(KV)).isEmpty();
        return around(isOfEtcd ? etcd : member.resolve(KV), isOfEtcd, walDir);
    }

    /** A healing keeps the database in {@code set-aside/kv} or {@code kv/set-aside}, and the log in its own place. */
    private static StoppedFiles around(Path database, boolean isOfEtcd, @Nullable Path walDir) throws IOException {
        boolean isSetAside = database.endsWith(Path.of(SET_ASIDE, KV)) || database.endsWith(Path.of(KV, SET_ASIDE));
        Path member = isOfEtcd || isSetAside ? parentOf(parentOf(database)) : parentOf(database);
        Path wal = walDir != null ? walDir : member.resolve(WAL);
        if (isSetAside && Files.isDirectory(MemberPaths.setAsideByHealing(wal))) {
            wal = MemberPaths.setAsideByHealing(wal);
        }
        return new StoppedFiles(configOf(parentOf(member), wal), database, isOfEtcd, walDir != null);
    }

    private static Path parentOf(Path path) {
        Path parent = path.getParent();
        return parent == null ? path : parent;
    }

    private static MemberConfig configOf(Path root, Path wal) throws IOException {
        try {
            return ConfigLoader.load(Map.of("data-dir", root.toString(), "wal-dir", wal.toString()), Map.of())
                    .config();
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private DataDir dataDir() {
        return DataDir.of(config);
    }

    /** Otherwise the folders were renamed or copied, and the other files of {@link #dataDir} are not theirs. */
    private boolean isInDataDir() {
        return database.equals(
                isOfEtcd ? dataDir().member().resolve(ETCD_DATABASE) : dataDir().database());
    }

    /** The directory that has the log of a member of Binnacle. */
    Path log() throws IOException {
        return dataDir().log();
    }

    /** Whether the log goes on after the database. Fails if that cannot be told. */
    boolean hasLaterEntries() throws IOException, StartException {
        if (isOfEtcd) {
            try {
                return EtcdMigration.hasLaterEntries(database, dataDir());
            } catch (IOException e) {
                throw new UnusableLogException(String.valueOf(e.getMessage()), e);
            }
        }
        LogPosition end = new ClosedDatabase(database).check().inLog();
        if (isInDataDir() && isUnusedRestore()) {
            return false;
        }
        FoundLog found = readLog();
        requireFit(found, end);
        return found.content().lastIndex() > end.index();
    }

    /** Also fails for the files that a start refuses: those of a later release, or a mixture with those of etcd. */
    private boolean isUnusedRestore() throws IOException, StartException {
        EtcdMigration.isOfEtcd(dataDir());
        Findings found = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(0)).look();
        return found.recordState() == RecordState.RESTORED
                || (found.recordState() == RecordState.NEW && found.id() == 0 && found.logIdentity() == null);
    }

    /** Builds in {@code scratch} what a start would build from these files of etcd. */
    StoppedFiles convertIn(Path scratch) throws IOException {
        MemberConfig source = config;
        if (!isInDataDir()) {
            Path root = Files.createDirectory(scratch.resolve("linked"));
            Files.createSymbolicLink(root.resolve(MEMBER), parentOf(parentOf(database)));
            source = configOf(root, dataDir().wal());
        }
        DataDir converted = DataDir.at(scratch.resolve("etcd"));
        try {
            EtcdMigration.copy(source, StoreFiles.backendConfig(config), converted);
        } catch (StartException e) {
            throw new UnusableLogException(String.valueOf(e.getMessage()), e);
        }
        return in(converted);
    }

    FoundLog readLog() throws IOException {
        try {
            WalIdentity identity = ChronicleLog.identityOf(log())
                    .orElseThrow(() -> new UnusableLogException(
                            "the last writes of a member are in its log, and there is none in "
                                    + dataDir().wal(),
                            null));
            long idOfLog = dataDirIdOf(log());
            long idOfDatabase = dataDirIdOf(database);
            if (idOfLog != idOfDatabase && idOfLog != 0 && idOfDatabase != 0) {
                throw new UnusableLogException("the log in " + log() + " belongs to another database", null);
            }
            return ChronicleLog.read(WalConfig.of(log(), identity));
        } catch (WalException e) {
            throw new UnusableLogException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns 0 for files without a label. */
    private static long dataDirIdOf(Path directory) throws IOException {
        Path file = MemberPaths.label(directory);
        return DurableFiles.exists(file)
                ? Label.decode(Files.readAllBytes(file)).orElse(Label.NONE).dataDirId()
                : 0;
    }

    /**
     * A crash can leave a database that has replaced its log. But so looks a log that has stayed at its default place
     * after the member got a {@code --wal-dir}, so only the operator can say that this log is the right one.
     */
    void requireFit(FoundLog found, LogPosition end) throws IOException {
        try {
            WholeState.require(found, end, dataDir().paths());
        } catch (DataLostException e) {
            throw new UnusableLogException(String.valueOf(e.getMessage()), e);
        }
        if (!isWalNamed && !found.content().hasEntry(end.index(), end.term())) {
            throw new UnusableLogException(
                    "the log in " + log() + " is older than the database, which ends with entry " + end.index(), null);
        }
    }
}
