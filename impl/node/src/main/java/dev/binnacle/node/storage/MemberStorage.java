package dev.binnacle.node.storage;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.membership.Bootstrap.InitialState;
import dev.binnacle.node.membership.ForcedNewCluster;
import dev.binnacle.node.membership.MembershipCodec;
import dev.binnacle.raft.Membership;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.LogReconciliation;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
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

    /**
     * Opens the files of a member that has started before. Returns nothing if it does not know its cluster: it is new, or
     * was killed before its first entry or snapshot. It must then read the flags or contact the cluster.
     */
    public static Optional<MemberStorage> open(MemberConfig config, MemberFiles files)
            throws IOException, StartException {
        files.prepare();
        Optional<WalIdentity> identity = files.identityOfLog();
        if (identity.isEmpty()) {
            return Optional.empty();
        }
        WriteAheadLog wal = files.openLog(identity.get());
        if (wal.recovered().lastIndex() == 0) {
            wal.close();
            return Optional.empty();
        }
        return Optional.of(withDatabase(config, files, wal, wal.recovered(), List.of()));
    }

    /** Creates the files of a member for which {@link #open} has found none. A restored member already has a database. */
    public static MemberStorage create(MemberConfig config, MemberFiles files, InitialState state)
            throws IOException, StartException {
        WriteAheadLog wal = files.openLog(files.identityOfLog().orElse(state.identity()));
        RecoveredLog log = wal.recovered();
        if (!state.entries().isEmpty()) {
            try {
                wal.append(state.hardState(), state.entries());
                wal.force();
            } catch (RuntimeException e) {
                wal.close();
                throw e;
            }
            log = new RecoveredLog(state.hardState(), log.snapshot(), state.entries(), log.identity());
        }
        return withDatabase(config, files, wal, log, state.members());
    }

    /** Closes {@code wal} if it fails. */
    private static MemberStorage withDatabase(
            MemberConfig config,
            MemberFiles files,
            WriteAheadLog wal,
            RecoveredLog log,
            List<ClusterMember> initialMembers)
            throws StartException {
        DurableBackend backend = null;
        try {
            backend = files.openDatabase();
            RecoveredLog reconciled = reconcile(wal, log, backend, config);
            boolean hasData = initialMembers.isEmpty() || backend.appliedIndex() > 0;
            if (hasData && config.storage().forcesNewCluster()) {
                reconciled = ForcedNewCluster.apply(wal, reconciled);
            }
            return new MemberStorage(log.identity(), wal, backend, reconciled, initialMembers);
        } catch (StartException | RuntimeException e) {
            if (backend != null) {
                backend.close();
            }
            wal.close();
            throw e;
        }
    }

    /** Turns a failure of {@link #open} or {@link #create} into the line that tells the operator what to do. */
    public static StartException explain(MemberConfig config, IOException failure) {
        return new StartException(
                "cannot use the data dir " + config.directories().dataDir() + ": "
                        + failure.getClass().getSimpleName() + ": " + failure.getMessage()
                        + "; choose another with --data-dir or correct its permissions");
    }

    public void close() {
        backend.close();
        wal.close();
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
}
