package dev.binnacle.datadir.migration;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RestoredHistory;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.config.EtcdVersion;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.ReturnNote;
import dev.binnacle.datadir.migration.EtcdDatabase.CopiedRecords;
import dev.binnacle.datadir.migration.LogTranslator.TranslatedLog;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the database, the log and the record of a member of Binnacle from the data of etcd. */
final class MovedMemberWriter {
    private static final int ENTRIES_PER_FORCE = 1000;
    private static final int RECORDS_PER_COMPACTION_STEP = 1000;

    /** The translation has already refused learners, and no client waits for a response. */
    private static final StoreConfig STORE = new StoreConfig(1 << 20);

    private final EtcdMemberData data;
    private final MemberConfig config;
    private final @Nullable ReturnNote note;

    /** @param record does not yet have a log and a database with its label; the start gives them that */
    record Written(CopiedRecords records, DataDirRecord record) {}

    MovedMemberWriter(EtcdMemberData data, MemberConfig config) throws IOException {
        this.data = data;
        this.config = config;
        this.note = new EtcdReturn(DataDir.of(config))
                .note()
                .filter(data::continues)
                .orElse(null);
    }

    Written writeDatabase(Path directory, BackendConfig backendConfig) throws IOException {
        try (RocksBackend backend = RocksBackend.open(directory, backendConfig)) {
            CopiedRecords copied = data.database().copyTo(backend);
            if (note != null) { // the return has left the version out, and the other members will not send it again
                backend.put(
                        Table.CLUSTER,
                        EtcdRecordCodec.text("clusterVersion"),
                        EtcdRecordCodec.text(EtcdVersion.CLUSTER));
            }
            if (isRestoredForRunningClients(backend, copied)) {
                RestoredRevision.markProvisional(backend);
            } else {
                data.database().copyClusterTo(backend);
            }
            for (long memberId : data.log().applied().removed()) {
                backend.put(
                        Table.MEMBERS_REMOVED, EtcdRecordCodec.memberKey(memberId), EtcdRecordCodec.text("removed"));
            }
            applyEntriesBeforeLog(KeySpace.open(backend, STORE));
            backend.flush();
            return new Written(copied, record(backend));
        }
    }

    /** Whether etcdutl has restored the data, unless with a small {@code --bump-revision}, which is meant exactly. */
    private boolean isRestoredForRunningClients(StorageBackend backend, CopiedRecords copied) {
        return note == null
                && data.isUnusedRestore()
                && (copied.lastRevision() > RestoredRevision.USUAL_BUMP || !RestoredRevision.isAboveAllWrites(backend));
    }

    private void applyEntriesBeforeLog(KeySpace keySpace) throws IOException {
        TranslatedLog log = data.log();
        keySpace.bootstrap(data.members());
        if (log.applied().index() > 0) {
            keySpace.markApplied(log.applied().index(), log.applied().term());
        }
        data.forEachEntryBeforeLog(entry -> {
            Invariant.check(entry.index() == keySpace.appliedIndex() + 1, "the move skips no entry");
            byte[] proposal = ProposalHeader.proposalIn(entry);
            if (proposal.length == 0) {
                keySpace.markApplied(entry.index(), entry.term());
            } else {
                keySpace.apply(entry.index(), entry.term(), CommandCodec.decode(proposal, ProposalHeader.SIZE_BYTES));
            }
            keySpace.compactStep(RECORDS_PER_COMPACTION_STEP);
        });
        Invariant.check(keySpace.appliedIndex() >= log.start().index(), "the new log continues the new database");
        Invariant.check(
                keySpace.appliedIndex() <= log.hardState().commitIndex(), "the move applies only committed entries");
    }

    /** A member of etcd that knows no member and has taken part in no election has no data to lose. */
    static Origin originOf(List<ClusterMember> members, HardState state) {
        return members.isEmpty() && state.term() <= 1 ? Origin.EMPTY : Origin.EARLIER;
    }

    private DataDirRecord record(StorageBackend backend) {
        long memberId = data.identity().memberId();
        List<ClusterMember> members = data.members();
        Origin origin = originOf(members, data.log().hardState());
        long id = new SecureRandom().nextLong() | 1;
        long restoreId = 0;
        if (note != null) {
            id = note.label().dataDirId();
            // A leader that ran etcd may have added members, and these cannot know the restore id.
            restoreId = data.log().lastTerm() > note.term() ? 0 : note.label().restoreId();
        } else if (data.isUnusedRestore()) {
            origin = Origin.RESTORED;
            restoreId = RestoredHistory.of(backend);
        }
        ClusterMember self = ClusterMember.find(members, memberId);
        // Until the log has been applied, only the flags say where the other members are.
        List<URI> urls = members.isEmpty()
                ? config.replica().cluster().otherUrls()
                : DataDirRecord.urlsOfOthers(members, memberId);
        int generation = self == null ? 0 : self.generation();
        return new DataDirRecord(id, generation, origin, restoreId, Stage.LABELLING, 0, Map.of(), urls, Map.of());
    }

    void writeLog(Path directory) {
        TranslatedLog translated = data.log();
        WalConfig walConfig = WalConfig.of(directory, data.identity());
        try (WriteAheadLog log = ChronicleLog.open(walConfig, DirectoryLock::tryExclusive, found -> {})) {
            fill(log, translated.start(), translated.entries(), translated.hardState());
        }
    }

    /** The commit index comes last, because it must not be durable before its entries. */
    static void fill(WriteAheadLog log, SnapshotMeta start, List<Entry> entries, HardState hardState) {
        if (start.index() > 0) {
            log.resetTo(start);
        }
        log.append(new HardState(hardState.term(), hardState.votedFor(), start.index()), List.of());
        for (int from = 0; from < entries.size(); from += ENTRIES_PER_FORCE) {
            log.append(null, entries.subList(from, Math.min(from + ENTRIES_PER_FORCE, entries.size())));
            log.force();
        }
        log.append(hardState, List.of());
        log.force();
    }
}
