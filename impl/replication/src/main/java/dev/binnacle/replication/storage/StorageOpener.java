package dev.binnacle.replication.storage;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.LogReconciliation;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, creates or replaces the files of a member, as {@link StartRules} decides. If some that the member once had are
 * gone, its methods throw an exception for which {@link DataLostException#of} has a result. After any other failure,
 * the same call may be repeated.
 */
public final class StorageOpener<D extends DurableState> {
    private static final Logger LOG = LoggerFactory.getLogger(StorageOpener.class);

    private final ReplicaConfig config;
    private final MemberFiles<D> files;
    private final RandomGenerator random;
    private final LongSupplier wallTimeMs;
    private boolean forcesNewCluster;

    public StorageOpener(ReplicaConfig config, MemberFiles<D> files, RandomGenerator random) {
        this(config, files, random, () -> 0);
    }

    public StorageOpener(ReplicaConfig config, MemberFiles<D> files, RandomGenerator random, LongSupplier wallTimeMs) {
        this.wallTimeMs = wallTimeMs;
        this.config = config;
        this.files = files;
        this.random = random;
        this.forcesNewCluster = config.storage().forcesNewCluster();
    }

    /** Changes no file. */
    public Findings look() throws StartException {
        return Findings.of(files, config.paths());
    }

    /** As {@link #look}, but fails if the files cannot be read. */
    public Findings read() throws IOException, StartException {
        Findings found = look();
        if (found.action(forcesNewCluster) == Action.TRY_AGAIN) {
            throw new IOException(found.problem());
        }
        return found;
    }

    /** Whether opening the files removes all other members. At first that is as the flag says. */
    public void setForcesNewCluster(boolean forces) {
        forcesNewCluster = forces;
    }

    /**
     * Opens the files of a member that has started before. Returns nothing if it does not know its cluster: it is new,
     * or was killed before its first entry or snapshot. It must then read the flags or contact the cluster.
     */
    public Optional<MemberStorage<D>> open() throws IOException, StartException {
        files.prepare();
        Findings found = readUsable();
        WalIdentity identity = found.logIdentity();
        if (identity == null) {
            return Optional.empty();
        }
        WriteAheadLog wal = files.openLog(identity);
        if (wal.recovered().lastIndex() > 0) {
            return Optional.of(withDatabase(found, wal, wal.recovered(), List.of(), found.record()));
        }
        wal.close();
        DataDirRecord record = found.record();
        if (record != null && record.generation() > 0 && record.origin() != Origin.RESTORED) {
            throw DataLostException.ofFiles("this member was stopped before it had received its data again");
        }
        return Optional.empty();
    }

    /** As {@link #read}, but also fails if the member cannot run with these files. */
    public Findings readUsable() throws IOException, StartException {
        Findings found = read();
        Action action = found.action(forcesNewCluster);
        DataDirRecord record = found.record();
        if (action == Action.REFUSE) {
            throw new StartException("this data dir was restored, but " + found.problem() + "; no file was changed."
                    + " Mount the missing volume, or give --wal-dir a directory without a log, or restore again");
        } else if (action == Action.HEAL) {
            // No leader gives out generation 0. The member was about to begin as an empty one, or with a new id.
            boolean isUnused = record != null && record.stage() == Stage.REPLACING && record.generation() == 0;
            throw isUnused
                    ? new DataLostException(Action.SET_ASIDE, found.problem(), List.of())
                    : DataLostException.ofFiles(found.problem());
        }
        return found;
    }

    /** After {@link #open} has found no entry: the state for {@link #create}, if the database names the member. */
    public Optional<InitialState> storedIdentity(PeerAddresses addresses) throws IOException, StartException {
        return new StoredIdentity(config, files, readUsable(), addresses).read(forcesNewCluster);
    }

    /** Gives an empty data dir its id, so that it is still the same one for the other founders after a crash. */
    public void reserveId(List<URI> peerUrls) throws IOException, StartException {
        Findings found = read();
        if (found.isEmpty() && found.recordState() == RecordState.ABSENT) {
            store(DataDirRecord.create(random, 0, Origin.EMPTY, peerUrls));
        }
    }

    /** Creates the files of a member for which {@link #open} has found none. A restored one already has a database. */
    public MemberStorage<D> create(InitialState state) throws IOException, StartException {
        Findings found = readUsable();
        DataDirRecord record = found.record();
        if (found.log() == PartState.ABSENT) {
            record = recordForNewLog(found, state);
            store(record);
            files.file(Part.LOG).write(record.label().encode());
        }
        WriteAheadLog wal = files.openLog(Objects.requireNonNullElse(found.logIdentity(), state.identity()));
        RecoveredLog log = wal.recovered();
        // The log has entries if an earlier call has come this far, or a volume has been mounted since.
        boolean isNew = log.lastIndex() == 0;
        try {
            if (isNew && found.isEmpty() && record != null) {
                record = update(record, record.withRestoreId(state.restoreId()).withPeers(state.peers()));
            }
            if (isNew && !state.entries().isEmpty()) {
                if (log.hardState().term() > state.hardState().term()) {
                    throw DataLostException.ofFiles("this member has taken part in a cluster, but has no entry of it");
                }
                wal.append(state.hardState(), state.entries());
                wal.force();
                log = new RecoveredLog(state.hardState(), log.snapshot(), state.entries(), log.identity());
            }
        } catch (IOException | RuntimeException e) {
            wal.close();
            throw e;
        }
        return withDatabase(found, wal, log, state.members(), record);
    }

    private void store(DataDirRecord record) throws IOException {
        files.file(Part.RECORD).write(record.encode());
    }

    private DataDirRecord update(DataDirRecord stored, DataDirRecord next) throws IOException {
        if (!next.equals(stored)) {
            store(next);
        }
        return next;
    }

    /** A data dir that has had another log gets a new id first, so that the former log never counts again. */
    private DataDirRecord recordForNewLog(Findings found, InitialState state) throws IOException {
        DataDirRecord record = found.record();
        if (record != null && found.recordState() != RecordState.IN_USE) {
            return record;
        }

        if (found.database() == PartState.ABSENT) {
            return DataDirRecord.create(random, 0, Origin.EMPTY, state.otherUrls())
                    .withRestoreId(state.restoreId());
        }
        // Reading comes first, so that a damaged database stays as it is.
        int generation = generationOf(
                ClusterMember.find(files.readMembers(), state.identity().memberId()));
        try (D backend = files.openDatabase()) {
            // A database without contents may also be this member's own, from before any member was published.
            Origin origin = forcesNewCluster || backend.hasContents() ? Origin.RESTORED : Origin.EARLIER;
            return DataDirRecord.create(random, generation, origin, state.otherUrls())
                    .withStage(Stage.CREATING, found.label().dataDirId());
        }
    }

    private static int generationOf(@Nullable ClusterMember self) {
        return self == null ? 0 : self.generation();
    }

    /** Sets all files aside, and creates empty ones for the generation that the cluster has given this member. */
    public MemberStorage<D> replace(InitialState state, int generation) throws IOException, StartException {
        Invariant.check(state.entries().isEmpty(), "a replaced data dir gets its entries from the leader");
        ClusterMember self =
                ClusterMember.find(state.members(), state.identity().memberId());
        Invariant.check(
                generation > 0 || (self != null && self.isNewlyAdded()),
                "files are replaced only for a new generation or a new member");

        DataDirRecord record = setAside(generation, state.restoreId(), state.otherUrls());
        files.file(Part.LOG).write(record.label().encode());
        Findings found = read();
        WriteAheadLog wal = files.openLog(state.identity());
        return withDatabase(found, wal, wal.recovered(), state.members(), record);
    }

    /** Leaves an empty data dir with a new id, and returns its record. */
    public DataDirRecord setAside(int generation, long restoreId, List<URI> peerUrls)
            throws IOException, StartException {
        Findings lost = read();
        // The rest of an interrupted healing joins what that has moved. Other data replaces what an earlier one has
        // kept.
        boolean isInterrupted = lost.record() != null && lost.record().stage() == Stage.REPLACING;
        boolean hasData = !isInterrupted && !hasReceivedNothing(lost);
        if (hasData) {
            files.deleteSetAside();
        }
        DataDirRecord record =
                DataDirRecord.create(random, generation, Origin.EMPTY, peerUrls).withRestoreId(restoreId);
        Invariant.check(record.id() != lost.id(), "new files get a new id");
        store(record.withStage(Stage.REPLACING, 0));
        files.setAside(isInterrupted || hasData);
        store(record);
        return record;
    }

    /** Whether an earlier healing has created these files in vain. Only they tell, so no crash changes the answer. */
    private boolean hasReceivedNothing(Findings found) throws IOException {
        DataDirRecord record = found.record();
        if (record == null || found.log() == PartState.FOREIGN || found.database() == PartState.FOREIGN) {
            return false;
        }
        boolean isOfHealing =
                found.hasJoinedRestoredCluster() || (record.generation() > 0 && !found.began(Origin.RESTORED));
        WalIdentity identity = found.action(false) == Action.OPEN ? found.logIdentity() : null;
        try {
            return isOfHealing
                    && (found.recordState() != RecordState.IN_USE
                            || (identity != null && files.readLastIndex(identity) == 0));
        } catch (LogDamagedException e) {
            return false;
        }
    }

    /** For files that are closed. */
    public void note(Note note, String word) throws IOException, StartException {
        store(Objects.requireNonNull(read().record()).with(note, word));
    }

    /** For a member that waits. An operator may have replaced its data dir meanwhile; that one stays as it is. */
    public void amend(long dataDirId, UnaryOperator<DataDirRecord> change) throws IOException, StartException {
        DataDirRecord stored = look().record();
        if (stored != null && stored.id() == dataDirId) {
            update(stored, change.apply(stored));
        }
    }

    /**
     * Stores what a run must leave behind before it begins. Closes the files if that fails.
     *
     * @param rescuedAtMs the time in the order of a rescue that has no more effect, or 0
     * @param term is entered without a vote if it is later, as Raft allows at any time
     */
    public MemberStorage<D> prepareRun(MemberStorage<D> storage, long rescuedAtMs, long term) throws IOException {
        DataDirRecord found = storage.dataDir();
        DataDirRecord record = rescuedAtMs != 0 && found.restoreId() != 0 ? found.restoredAt(rescuedAtMs) : found;
        HardState state = storage.recovered().hardState();
        try {
            update(found, record);
            if (term > state.term()) {
                state = new HardState(term, HardState.NONE, state.commitIndex());
                storage.wal().append(state, List.of());
                storage.wal().force();
            }
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
        return storage.with(record, state, storage.recovered().entries());
    }

    /** Closes {@code wal} if it fails. */
    private MemberStorage<D> withDatabase(
            Findings found,
            WriteAheadLog wal,
            RecoveredLog log,
            List<ClusterMember> initialMembers,
            @Nullable DataDirRecord known)
            throws IOException, StartException {
        D backend = null;
        try {
            if (found.database() == PartState.ABSENT) {
                requireAllEntries(0, log);
                Label label = known == null ? found.label() : known.label();
                files.file(Part.DATABASE).write(label.encode());
            }
            backend = files.openDatabase();
            AppliedState applied = backend.applied();
            requireAllEntries(applied.index(), log);
            List<ClusterMember> members = applied.members();
            DataDirRecord record = known != null ? known : recordForExistingFiles(found, log, backend, initialMembers);
            RecoveredLog reconciled = reconcile(wal, log, applied);
            if (forcesNewCluster && (initialMembers.isEmpty() || !members.isEmpty())) {
                var forced = new ForcedNewCluster(reconciled, record.generation(), members);
                record = complete(afterForce(complete(record), reconciled.lastIndex()));
                reconciled = forced.apply(wal);
            } else if (record.origin() == Origin.RESTORED && record.stage() == Stage.CREATING) {
                record = record.withRestoreId(backend.contentHash());
            }
            record = complete(record);
            return new MemberStorage<>(log.identity(), record, wal, backend, reconciled, initialMembers);
        } catch (IOException | StartException | RuntimeException e) {
            if (backend != null) {
                backend.close();
            }
            wal.close();
            throw e;
        }
    }

    /**
     * The log may diverge from that of the former cluster, so nobody may take it for the same data dir. A flag that
     * changes nothing for a member that is already alone by an order is no new order.
     */
    private DataDirRecord afterForce(DataDirRecord former, long lastIndex) {
        boolean hadPeers = !former.peerUrls().isEmpty();
        boolean isDoubted = (former.has(Note.DOUBTED) || hadPeers) && former.mayHaveOldFlag();
        boolean isSameOrder = former.origin() == Origin.RESTORED
                && !hadPeers
                && !former.has(Note.RIVAL)
                && former.has(Note.DOUBTED) == isDoubted;
        return DataDirRecord.create(random, former.generation(), Origin.RESTORED, List.of())
                .withRestoreId(random.nextLong() | 1)
                .with(Note.DOUBTED, isDoubted)
                .with(Note.FORCED_AFTER, Long.toString(isSameOrder ? former.forcedAfterIndex() : lastIndex))
                .with(Note.CONFIRMED, isSameOrder && former.has(Note.CONFIRMED))
                .outvotedBy(isSameOrder ? former.formerMajority() : List.of())
                .withStage(Stage.LABELLING, former.id());
    }

    private static void requireAllEntries(long appliedIndex, RecoveredLog log) {
        if (appliedIndex < log.snapshot().index()) {
            throw DataLostException.ofOldDatabase("", appliedIndex, log);
        }
    }

    /** Gives both parts the label of the record. A crash at any point leaves parts that the stored record owns. */
    private DataDirRecord complete(DataDirRecord record) throws IOException {
        Invariant.check(record.stage() != Stage.REPLACING, "files that are being replaced never get the new id");
        if (record.stage() == Stage.COMPLETE) {
            return record;
        }
        store(record);
        files.file(Part.LOG).write(record.label().encode());
        files.file(Part.DATABASE).write(record.label().encode());
        // The survivor of a rescue has stored the time of its order.
        boolean lacksDate = record.restoreId() != 0 && record.origin() != Origin.EARLIER && record.restoredAtMs() == 0;
        return update(
                record, (lacksDate ? record.restoredAt(wallTimeMs.getAsLong()) : record).withStage(Stage.COMPLETE, 0));
    }

    /** Files without a record get a new id. If they have lost their record, the other members notice that. */
    private DataDirRecord recordForExistingFiles(
            Findings found, RecoveredLog log, D backend, List<ClusterMember> initialMembers) {
        List<ClusterMember> members = backend.applied().members();
        long memberId = log.identity().memberId();
        ClusterMember self = ClusterMember.find(members, memberId);
        // A restore has left members that have never started, and a state that the log does not produce. The move from
        // etcd writes its own record, because etcd's database does not tell who has started.
        boolean isRestored = self != null
                && !found.label().showsEarlierStart()
                && members.stream().noneMatch(ClusterMember::hasStarted)
                && (backend.hasContents() || (found.id() == 0 && log.snapshot().index() > 0));
        Origin origin = members.isEmpty() && log.hardState().term() <= 1 ? Origin.EMPTY : Origin.EARLIER;
        List<ClusterMember> known = members.isEmpty() ? initialMembers : members;
        // Until the log has been applied, only the flags say where the other members are.
        List<URI> urls = known.isEmpty() ? config.cluster().otherUrls() : DataDirRecord.urlsOfOthers(known, memberId);
        return DataDirRecord.create(random, generationOf(self), isRestored ? Origin.RESTORED : origin, urls)
                .withRestoreId(isRestored ? backend.contentHash() : found.restoreId())
                .withStage(Stage.LABELLING, found.id());
    }

    /** A log that ends before the applied index, or has other entries there, is reset to start after that index. */
    private static RecoveredLog reconcile(WriteAheadLog wal, RecoveredLog recovered, AppliedState applied) {
        var state = new LogReconciliation.AppliedState(
                applied.index(), applied.term(), () -> MembershipCodec.membershipOf(applied.members()));
        RecoveredLog reconciled = LogReconciliation.reconcile(wal, recovered, state);
        Invariant.check(
                reconciled.snapshot().index() <= state.appliedIndex() && state.appliedIndex() <= reconciled.lastIndex(),
                "the log continues where the database ends");
        Invariant.check(
                reconciled.hardState().term() >= recovered.hardState().term(), "a reset of the log keeps the term");
        if (!reconciled.snapshot().equals(recovered.snapshot())) {
            LOG.atInfo()
                    .addKeyValue("applied-index", applied.index())
                    .addKeyValue("log-last-index", recovered.lastIndex())
                    .log("the log ends before the applied index, so this member is resetting it");
        }
        return reconciled;
    }

    /** The line that tells the operator what to do about a failure of the file system. */
    public StartException explain(IOException failure) {
        String name = failure.getClass().getSimpleName();
        String cause = (failure.getClass() == IOException.class ? "" : name + ": ") + failure.getMessage();
        String finding = "cannot use the data dir " + config.paths().root() + ": " + cause;
        return new StartException(finding + "; choose another with --data-dir or correct its permissions", failure);
    }
}
