package dev.binnacle.datadir;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.LogReconciliation;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens or creates the files of a member, and notices when some that it once had are gone. Its methods then throw an
 * exception for which {@link DataLostException#of} has a result.
 */
public final class StorageOpener {
    private static final Logger LOG = LoggerFactory.getLogger(StorageOpener.class);

    private final MemberConfig config;
    private final MemberFiles files;
    private final RandomGenerator random;

    public StorageOpener(MemberConfig config, MemberFiles files, RandomGenerator random) {
        this.config = config;
        this.files = files;
        this.random = random;
    }

    /**
     * Opens the files of a member that has started before. Returns nothing if it does not know its cluster: it is new,
     * or was killed before its first entry or snapshot. It must then read the flags or contact the cluster.
     */
    public Optional<MemberStorage> open() throws IOException, StartException {
        files.prepare();
        Optional<DataDirRecord> record = record();
        if (record.isPresent() && record.get().origin() == DataDirRecord.Origin.REPLACING) {
            throw new DataLostException("this member was stopped while it set its former files aside");
        }
        Optional<WalIdentity> identity = files.identityOfLog();
        if (identity.isEmpty()) {
            requireNeverStarted(record);
            return Optional.empty();
        }
        WriteAheadLog wal = files.openLog(identity.get());
        if (wal.recovered().lastIndex() > 0) {
            return Optional.of(withDatabase(wal, wal.recovered(), List.of(), record));
        }
        wal.close();
        if (record.isPresent() && record.get().generation() > 0) {
            throw new DataLostException("this member was stopped before it had received its data again");
        }
        return Optional.empty();
    }

    /** Without its record the data dir gets a new id, which the other members notice. */
    public Optional<DataDirRecord> record() throws IOException, StartException {
        Optional<byte[]> bytes = files.readRecord();
        return bytes.isEmpty() ? Optional.empty() : DataDirRecord.decode(bytes.get());
    }

    /** A database without a log is in order only after a restore, which leaves no member published. */
    private void requireNeverStarted(Optional<DataDirRecord> record) {
        if (!config.storage().forcesNewCluster()
                && (record.isPresent() || membersInDatabase().stream().anyMatch(ClusterMember::hasStarted))) {
            throw new DataLostException("the log of this member is missing from "
                    + config.directories().walDir());
        }
    }

    /** Empty if there is no database. */
    public List<ClusterMember> membersInDatabase() {
        if (!files.hasDatabase()) {
            return List.of();
        }
        try (DurableBackend backend = files.openDatabase()) {
            return KeySpace.membersIn(backend);
        }
    }

    /** Whether this member has no files at all, so that only the others can know whether it has run before. */
    public boolean isEmpty() {
        return files.identityOfLog().isEmpty() && !files.hasDatabase();
    }

    /**
     * Creates the files of a member for which {@link #open} has found none. A restored member already has a database.
     */
    public MemberStorage create(InitialState state) throws IOException, StartException {
        Optional<DataDirRecord> record = record();
        WriteAheadLog wal = files.openLog(files.identityOfLog().orElse(state.identity()));
        RecoveredLog log = wal.recovered();
        if (!state.entries().isEmpty()) {
            if (log.hardState().term() > state.hardState().term()) {
                wal.close();
                throw new DataLostException("this member has taken part in a cluster, but has no entry of it");
            }
            try {
                wal.append(state.hardState(), state.entries());
                wal.force();
            } catch (RuntimeException e) {
                wal.close();
                throw e;
            }
            log = new RecoveredLog(state.hardState(), log.snapshot(), state.entries(), log.identity());
        }
        return withDatabase(wal, log, state.members(), record);
    }

    /** Sets all files aside, and creates empty ones for the generation that the cluster has given this member. */
    public MemberStorage replace(InitialState state, int generation) throws IOException, StartException {
        List<URI> urls =
                DataDirRecord.urlsOfOthers(state.members(), state.identity().memberId());
        boolean hasHadData = record().filter(record -> record.origin() == DataDirRecord.Origin.REPLACING)
                .isEmpty();
        files.writeRecord(DataDirRecord.create(random, generation, DataDirRecord.Origin.REPLACING, urls)
                .encode());
        files.setAside(hasHadData);
        WriteAheadLog wal = files.openLog(state.identity());
        return withDatabase(
                wal,
                wal.recovered(),
                state.members(),
                Optional.of(DataDirRecord.create(random, generation, DataDirRecord.Origin.EMPTY, urls)));
    }

    /** Closes {@code wal} if it fails. */
    private MemberStorage withDatabase(
            WriteAheadLog wal, RecoveredLog log, List<ClusterMember> initialMembers, Optional<DataDirRecord> known)
            throws IOException, StartException {
        DurableBackend backend = null;
        try {
            backend = files.openDatabase();
            List<ClusterMember> members = KeySpace.membersIn(backend);
            DataDirRecord record =
                    known.isPresent() ? known.get() : newRecord(log, members, initialMembers, hasKeys(backend));
            RecoveredLog reconciled = reconcile(wal, log, backend, members);
            if (config.storage().forcesNewCluster() && (initialMembers.isEmpty() || !members.isEmpty())) {
                // Its history may differ from that of the former cluster, so nobody may take it for the same data dir.
                record = DataDirRecord.create(random, record.generation(), DataDirRecord.Origin.RESTORED, List.of());
                ForcedNewCluster.requireMember(reconciled, record.generation(), members);
                files.writeRecord(record.encode());
                reconciled = ForcedNewCluster.apply(wal, reconciled, record.generation(), members);
            }
            if (!record().equals(Optional.of(record))) {
                files.writeRecord(record.encode());
            }
            return new MemberStorage(log.identity(), record, wal, backend, reconciled, initialMembers);
        } catch (IOException | StartException | RuntimeException e) {
            if (backend != null) {
                backend.close();
            }
            wal.close();
            throw e;
        }
    }

    private DataDirRecord newRecord(
            RecoveredLog log, List<ClusterMember> members, List<ClusterMember> initialMembers, boolean hasKeys) {
        long memberId = log.identity().memberId();
        ClusterMember self = ClusterMember.find(members, memberId);
        DataDirRecord.Origin origin;
        if (members.isEmpty()) {
            origin = log.hardState().term() <= 1 ? DataDirRecord.Origin.EMPTY : DataDirRecord.Origin.EARLIER;
        } else {
            // A database without keys may also be this member's own, from before any member was published.
            origin =
                    initialMembers.isEmpty() || !hasKeys ? DataDirRecord.Origin.EARLIER : DataDirRecord.Origin.RESTORED;
        }
        return DataDirRecord.create(
                random,
                self == null ? 0 : self.generation(),
                origin,
                DataDirRecord.urlsOfOthers(members.isEmpty() ? initialMembers : members, memberId));
    }

    /**
     * The log may end before the applied index, or contain other entries; then it is reset to start after the applied
     * index.
     */
    private static RecoveredLog reconcile(
            WriteAheadLog wal, RecoveredLog recovered, DurableBackend backend, List<ClusterMember> members) {
        if (backend.appliedIndex() < recovered.snapshot().index()) {
            throw new DataLostException("the database is older than the log: it ends at entry " + backend.appliedIndex()
                    + ", and the log begins after entry " + recovered.snapshot().index());
        }
        var state = new LogReconciliation.AppliedState(
                backend.appliedIndex(), backend.appliedTerm(), () -> MembershipCodec.membershipOf(members));
        RecoveredLog reconciled = LogReconciliation.reconcile(wal, recovered, state);
        if (!reconciled.snapshot().equals(recovered.snapshot())) {
            LOG.atInfo()
                    .addKeyValue("applied-index", backend.appliedIndex())
                    .addKeyValue("log-last-index", recovered.lastIndex())
                    .log("the log ends before the applied index; resetting it");
        }
        return reconciled;
    }

    /** The line that tells the operator what to do about a failure of the file system. */
    public StartException explain(IOException failure) {
        return new StartException(
                "cannot use the data dir " + config.directories().dataDir() + ": "
                        + failure.getClass().getSimpleName() + ": " + failure.getMessage()
                        + "; choose another with --data-dir or correct its permissions",
                failure);
    }

    private static boolean hasKeys(DurableBackend backend) {
        AtomicBoolean isFound = new AtomicBoolean();
        backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> isFound.getAndSet(true));
        return isFound.get();
    }
}
