package dev.binnacle.datadir.disk;

import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.CopyStream;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.DataLostException;
import dev.binnacle.datadir.MemberStorage;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.datadir.StorageOpener;
import dev.binnacle.datadir.migration.EtcdMigration;
import dev.binnacle.datadir.migration.EtcdReturn;
import dev.binnacle.raft.Entry;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * The data of a member that does not run, with all entries that are known to be committed. Opening it applies those
 * entries that the database does not have yet, as a start of the member does.
 */
public final class StoppedMember implements AutoCloseable {
    private final MemberStorage storage;
    private final KeySpace keySpace;

    private StoppedMember(MemberStorage storage) {
        this.storage = storage;
        this.keySpace = KeySpace.open(storage.backend(), new StoreConfig(Integer.MAX_VALUE));
    }

    public static StoppedMember open(MemberConfig config) throws StartException {
        return of(openStorage(config));
    }

    /** Takes over the open files, and closes them at the end. */
    public static StoppedMember of(MemberStorage storage) {
        StoppedMember member = new StoppedMember(storage);
        try {
            member.applyCommitted();
            return member;
        } catch (RuntimeException e) {
            member.close();
            throw e;
        }
    }

    private static MemberStorage openStorage(MemberConfig config) throws StartException {
        StorageOpener opener = new StorageOpener(config, new DiskFiles(config), new SecureRandom());
        try {
            Optional<MemberStorage> storage =
                    EtcdMigration.hasStarted(DataDir.of(config)) ? opener.open() : Optional.empty();
            return storage.orElseThrow(() -> new StartException("there is no data of a member in "
                    + config.directories().dataDir() + "; pass the flags --data-dir and --wal-dir of the member"));
        } catch (IOException e) {
            throw opener.explain(e);
        } catch (WalException | BackendException | DataLostException e) {
            throw StartException.of("", e);
        }
    }

    private void applyCommitted() {
        storage.backend().clear(StorageBackend.Table.BACKUP_JOURNAL);
        RecoveredLog log = storage.recovered();
        for (Entry entry : log.entries()) {
            // The entries may change the voters, so this is decided for each of them.
            boolean isNext = entry.index() == keySpace.appliedIndex() + 1;
            if (isNext && (entry.index() <= log.hardState().commitIndex() || isOnlyVoter())) {
                apply(entry);
            }
        }
        storage.backend().flush();
    }

    /** Then its own disk is a majority, so that every entry there is committed. */
    private boolean isOnlyVoter() {
        List<Long> voters = keySpace.view().members().stream()
                .filter(member -> !member.isLearner())
                .map(ClusterMember::memberId)
                .toList();
        return voters.equals(List.of(storage.identity().memberId()));
    }

    private void apply(Entry entry) {
        byte[] proposal = ProposalHeader.proposalIn(entry);
        if (proposal.length == 0) {
            keySpace.markApplied(entry.index(), entry.term());
        } else {
            keySpace.apply(entry.index(), entry.term(), CommandCodec.decode(proposal, ProposalHeader.SIZE_BYTES));
        }
    }

    public WalIdentity identity() {
        return storage.identity();
    }

    public View view() {
        return keySpace.view();
    }

    /** @throws StartException if the member must first run again */
    public EtcdReturn.RaftState raftStateForEtcd() throws StartException {
        return EtcdReturn.RaftState.of(storage.recovered(), storage.dataDir().label(), keySpace);
    }

    /** The state as a database file of etcd. */
    public CopyStream openEtcdDatabase() throws IOException {
        try {
            return storage.backend().openEtcdDatabase().join();
        } catch (CompletionException e) {
            throw new IOException("cannot read the database: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
