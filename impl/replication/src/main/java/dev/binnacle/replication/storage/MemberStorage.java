package dev.binnacle.replication.storage;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.util.List;

/**
 * The opened files of a member. Log and database are consistent with each other. {@link StorageOpener} creates it.
 *
 * @param recovered log and hard state with which the core starts
 * @param initialMembers the members that a member without data has from its flags or from the cluster; empty if the log
 *     or the database has them
 */
public record MemberStorage<D extends DurableState>(
        WalIdentity identity,
        DataDirRecord dataDir,
        WriteAheadLog wal,
        D backend,
        RecoveredLog recovered,
        List<ClusterMember> initialMembers)
        implements AutoCloseable {
    /** Returns a copy without the recovered entries, which may take much memory. */
    public MemberStorage<D> withoutEntries() {
        return with(dataDir, recovered.hardState(), List.of());
    }

    MemberStorage<D> with(DataDirRecord record, HardState state, List<Entry> entries) {
        var log = new RecoveredLog(state, recovered.snapshot(), entries, recovered.identity());
        return new MemberStorage<>(identity, record, wal, backend, log, initialMembers);
    }

    /** The members as they will be if all entries of the log are applied. */
    public MemberTable tableAfterLog() {
        AppliedState applied = backend.applied();
        MemberTable table = applied.table();
        for (Entry entry : recovered.entries()) {
            byte[] proposal = entry.index() > applied.index() ? ProposalHeader.proposalIn(entry) : new byte[0];
            if (proposal.length > ProposalHeader.SIZE_BYTES
                    && MemberCodec.isMemberCommand(proposal, ProposalHeader.SIZE_BYTES)) {
                table = table.after(MemberCodec.decode(proposal, ProposalHeader.SIZE_BYTES));
            }
        }
        return table;
    }

    /** The index of the last entry of the log that removes a member; 0 if there is none. */
    public long lastRemovalIndex() {
        return recovered.entries().stream()
                .filter(entry -> entry.kind() == EntryKind.CONFIGURATION
                        && ConfigurationChange.decode(entry.payload()).kind() == ConfigurationChange.Kind.REMOVE)
                .mapToLong(Entry::index)
                .max()
                .orElse(0);
    }

    public long term() {
        return recovered.hardState().term();
    }

    /** The id of this member in Raft. */
    public long serverId() {
        return ServerIds.of(identity.memberId(), dataDir.generation());
    }

    @Override
    public void close() {
        backend.close();
        wal.close();
    }
}
