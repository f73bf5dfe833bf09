package dev.binnacle.replication.storage;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code --force-new-cluster}: makes a member the only one of its cluster, for when the others are lost. It appends
 * entries that remove the other members, and declares the whole log committed. Entries whose commitment this member has
 * not learned are kept, because a quorum may have acknowledged them.
 */
public final class ForcedNewCluster {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedNewCluster.class);

    private final RecoveredLog log;
    private final long serverId;
    private final List<Long> memberIds = new ArrayList<>();
    private final long term;
    private final List<Entry> entries = new ArrayList<>();
    private Membership membership;

    /**
     * Reads the log, and changes nothing.
     *
     * @param members those in the database
     * @throws StartException if this member was removed from its cluster
     */
    public ForcedNewCluster(RecoveredLog log, int generation, List<ClusterMember> members) throws StartException {
        members.forEach(member -> memberIds.add(member.memberId()));
        this.log = log;
        this.serverId = ServerIds.of(log.identity().memberId(), generation);
        this.term = log.hardState().term() + 1;
        this.membership = log.snapshot().membership();
        keepEntries();
        if (!membership.contains(serverId)) {
            throw new StartException("--force-new-cluster: this member was removed from its cluster; restore a new one"
                    + " from its database instead (binnacle restore DATA_DIR/member/kv)");
        }
    }

    /** Changes {@code wal} and returns its new content. Changes nothing if this member already is the only one. */
    public RecoveredLog apply(WriteAheadLog wal) {
        List<Long> others =
                membership.all().stream().filter(other -> other != serverId).toList();
        if (others.isEmpty()) {
            return log;
        }
        int keptCount = entries.size();
        if (membership.isLearner(serverId)) {
            long memberId = log.identity().memberId();
            append(Kind.PROMOTE, serverId, new MemberCommand.PromoteMember(memberId));
        }
        others.forEach(id -> append(Kind.REMOVE, id, new MemberCommand.RemoveMember(ServerIds.find(id, memberIds))));
        HardState hardState = new HardState(term, serverId, lastIndex());
        wal.append(hardState, entries.subList(keptCount, entries.size()));
        wal.force();
        LOG.atWarn()
                .addKeyValue(
                        "removed-members",
                        others.stream().map(Long::toHexString).toList())
                .log("--force-new-cluster: this member continues alone; start it without this flag from now on");
        return new RecoveredLog(hardState, log.snapshot(), entries, log.identity());
    }

    /** Keeps all entries, but none from an uncommitted removal of this member on. */
    private void keepEntries() {
        for (Entry entry : log.entries()) {
            if (entry.kind() == EntryKind.CONFIGURATION) {
                ConfigurationChange change = ConfigurationChange.decode(entry.payload());
                // The first change of a member that the database lacks has its member id.
                memberIds.add(change.memberId());
                Membership next = membership.with(change);
                boolean isRemoval = membership.contains(serverId) && !next.contains(serverId);
                if (isRemoval && entry.index() > log.hardState().commitIndex()) {
                    return;
                }
                membership = next;
            }
            entries.add(entry);
        }
    }

    private void append(Kind kind, long changedId, MemberCommand command) {
        entries.add(InitialState.entryOf(lastIndex() + 1, term, kind, changedId, command));
    }

    private long lastIndex() {
        return log.snapshot().index() + entries.size();
    }
}
