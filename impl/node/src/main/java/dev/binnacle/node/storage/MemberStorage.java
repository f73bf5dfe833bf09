package dev.binnacle.node.storage;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.LmdbBackend;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.node.config.DataDir;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.consensus.MemoryLimits;
import dev.binnacle.node.membership.Bootstrap;
import dev.binnacle.node.membership.Bootstrap.InitialState;
import dev.binnacle.node.membership.ForcedNewCluster;
import dev.binnacle.node.membership.MembershipCodec;
import dev.binnacle.node.migration.EtcdGuard;
import dev.binnacle.node.migration.EtcdMigration;
import dev.binnacle.raft.Membership;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.LogReconciliation;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The opened files of a member. Log and database are consistent with each other.
 *
 * @param recovered log and hard state with which the core starts
 * @param initialMembers of a member without data; empty if the log or the database has the members
 */
public record MemberStorage(
        WalIdentity identity,
        WriteAheadLog wal,
        DurableBackend backend,
        RecoveredLog recovered,
        List<ClusterMember> initialMembers) {
    private static final Logger LOG = LoggerFactory.getLogger(MemberStorage.class);

    /** Returns the same without the recovered entries, which may take much memory. */
    public MemberStorage withoutEntries() {
        var empty = new RecoveredLog(recovered.hardState(), recovered.snapshot(), List.of(), recovered.identity());
        return new MemberStorage(identity, wal, backend, empty, initialMembers);
    }

    /** Opens the files of a member that has started before. */
    static MemberStorage openExisting(MemberConfig config) throws StartException {
        try {
            if (!EtcdMigration.hasStarted(DataDir.of(config))) {
                throw new StartException("there is no data of a member in "
                        + config.directories().dataDir() + "; pass the flags --data-dir and --wal-dir of the member");
            }
        } catch (IOException | WalException e) {
            throw StartException.of("cannot read " + config.directories().dataDir() + ": ", e);
        }
        return open(config, TransportConfig.withoutTls(0, 0, List.of()));
    }

    /** Opens the files of a member, or creates those of a new one. */
    public static MemberStorage open(MemberConfig config, TransportConfig transportConfig) throws StartException {
        DataDir dataDir = DataDir.of(config);
        try {
            createPrivateDirectory(dataDir.root());
            createPrivateDirectory(dataDir.member());
            deleteLeftovers(dataDir);
            Path walDir = takeOverDataOfEtcd(config);
            Optional<WalIdentity> existing = ChronicleLog.identityOf(walDir);
            InitialState initialState = existing.isPresent() ? null : Bootstrap.initialState(config, transportConfig);
            WalIdentity identity = initialState == null ? existing.orElseThrow() : initialState.identity();
            WriteAheadLog wal = openWal(walDir, identity);
            if (initialState == null && wal.recovered().lastIndex() == 0) {
                initialState = bootstrapAgain(wal, config, transportConfig);
            }
            MemberStorage storage = openDatabase(dataDir, wal, identity, initialState, config);
            // A restored member has a database before it has a log.
            boolean hasData = initialState == null || storage.backend.appliedIndex() > 0;
            return hasData && config.storage().forcesNewCluster() ? storage.asOnlyMember() : storage;
        } catch (WalException | BackendException e) {
            throw StartException.of("", e);
        } catch (IOException e) {
            throw new StartException(
                    "cannot use the data dir " + config.directories().dataDir() + ": "
                            + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "; choose another with --data-dir or correct its permissions");
        }
    }

    /** Copies etcd's database and log if the data dir is still etcd's. Returns the directory of this member's log. */
    private static Path takeOverDataOfEtcd(MemberConfig config) throws StartException {
        return EtcdMigration.prepare(
                DataDir.of(config),
                new EtcdMigration.Settings(
                        backendConfig(config),
                        config.storage().logCompaction().catchUpCount(),
                        config.cluster().learnersMax(),
                        config.timing().leaseTtlSecondsMin(),
                        config.service().security().auth().bcryptCost()));
    }

    /**
     * Deletes what interrupted transfers left behind. This comes before anything needs disk space, so that a member
     * starts again on a disk that they have filled.
     */
    private static void deleteLeftovers(DataDir dataDir) throws IOException {
        LmdbBackend.cleanUp(dataDir.database());
        Path snapshots = dataDir.member().resolve("snapshots"); // of earlier releases
        if (Files.isDirectory(snapshots)) {
            DurableFiles.deleteAll(snapshots, "*");
            Files.delete(snapshots);
        }
    }

    /**
     * For a member that was killed after the creation of its log and before its first entry or snapshot. It has an
     * identity, but does not know the other members, so it must read the flags or contact the cluster again.
     */
    private static InitialState bootstrapAgain(WriteAheadLog wal, MemberConfig config, TransportConfig transportConfig)
            throws StartException {
        try {
            return Bootstrap.initialState(config, transportConfig);
        } catch (StartException e) {
            wal.close();
            throw e;
        }
    }

    private static WriteAheadLog openWal(Path walDir, WalIdentity identity) throws IOException {
        createPrivateDirectory(walDir);
        return ChronicleLog.open(WalConfig.of(walDir, identity));
    }

    private static MemberStorage openDatabase(
            DataDir dataDir,
            WriteAheadLog wal,
            WalIdentity identity,
            @Nullable InitialState initialState,
            MemberConfig config)
            throws IOException {
        try {
            EtcdGuard.install(dataDir);
            RecoveredLog recovered = wal.recovered();
            if (initialState != null && !initialState.entries().isEmpty() && recovered.lastIndex() == 0) {
                wal.append(initialState.hardState(), initialState.entries());
                wal.force();
                recovered = new RecoveredLog(
                        initialState.hardState(), recovered.snapshot(), initialState.entries(), identity);
            }
            DurableBackend backend = LmdbBackend.open(dataDir.database(), backendConfig(config));
            RecoveredLog reconciled = reconcile(wal, recovered, backend, config);
            List<ClusterMember> initialMembers = initialState == null ? List.of() : initialState.members();
            return new MemberStorage(identity, wal, backend, reconciled, initialMembers);
        } catch (IOException | RuntimeException e) {
            wal.close();
            throw e;
        }
    }

    private MemberStorage asOnlyMember() throws StartException {
        try {
            RecoveredLog forced = ForcedNewCluster.apply(wal, recovered);
            return new MemberStorage(identity, wal, backend, forced, initialMembers);
        } catch (StartException | RuntimeException e) {
            backend.close();
            wal.close();
            throw e;
        }
    }

    public static BackendConfig backendConfig(MemberConfig config) {
        BackendConfig defaults = BackendConfig.forQuota(config.storage().quotaBytes());
        return new BackendConfig(
                defaults.mapSizeBytes(),
                config.storage().backend().commitIntervalMs(),
                config.storage().backend().commitCount(),
                MemoryLimits.ofHeap(Runtime.getRuntime().maxMemory()).writeBufferSizeBytesMax(),
                defaults.readersMax(),
                defaults.stallTimeoutMs());
    }

    /**
     * The log may end before the applied index, or contain other entries; then it is reset to start after the applied
     * index.
     */
    private static RecoveredLog reconcile(
            WriteAheadLog wal, RecoveredLog recovered, DurableBackend backend, MemberConfig config) {
        var state = new LogReconciliation.AppliedState(
                backend.appliedIndex(), backend.appliedTerm(), () -> membershipIn(backend, config));
        RecoveredLog reconciled = LogReconciliation.reconcile(wal, recovered, state);
        if (!reconciled.snapshot().equals(recovered.snapshot())) {
            LOG.atInfo()
                    .addKeyValue("applied-index", backend.appliedIndex())
                    .addKeyValue("log-last-index", recovered.lastIndex())
                    .log("the log ends before the applied index; resetting it");
        }
        return reconciled;
    }

    private static Membership membershipIn(DurableBackend backend, MemberConfig config) {
        StoreConfig storeConfig = new StoreConfig(config.cluster().learnersMax());
        return MembershipCodec.membershipOf(
                KeySpace.open(backend, storeConfig).view().members());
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
