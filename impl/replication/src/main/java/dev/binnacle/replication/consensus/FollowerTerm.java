package dev.binnacle.replication.consensus;

import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import java.util.List;

/**
 * The term in which a server was when it passed a client's request to its leader. It had not voted in a later term
 * then, so it has already confirmed that leader for this request. Proof: AskForReadIndex.
 */
public record FollowerTerm(long serverId, long term) {
    /**
     * Whether the commit index of {@code leader} is a read index for the request, without a round. The core answers
     * the reads of followers by the same rule. Proof: FinishAskedRead.
     *
     * @param leader the current status of the core, with the ids of servers
     * @param appliedTerm of the last entry that the leader has applied
     */
    public boolean confirms(RaftStatus leader, long appliedTerm) {
        List<Long> voters = leader.membership().voters();
        long confirmedCount = voters.stream()
                .filter(id -> id == serverId || id == leader.leaderId())
                .count();
        return leader.role() == RoleName.LEADER
                && leader.hardState().term() == term
                && appliedTerm == term
                && 2 * confirmedCount > voters.size();
    }
}
