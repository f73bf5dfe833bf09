package dev.binnacle.replication.consensus;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongUnaryOperator;

/**
 * What the consensus agent publishes for the other threads. Only that agent calls the methods that change it. The core
 * knows server ids; all ids that this class returns are those of their members.
 */
public final class ConsensusState {
    /**
     * Role, term and leader of one moment.
     *
     * @param leaderId {@link HardState#NONE} when no leader is known
     * @param sinceNs on the {@link Clock}
     */
    public record LeadershipStatus(RoleName role, long term, long leaderId, long sinceNs) {
        public boolean isLeaderKnown() {
            return leaderId != HardState.NONE;
        }
    }

    private final Clock clock;
    private final LongUnaryOperator memberIdOf;
    private Membership servers; // owned by the consensus agent
    private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();
    private volatile LeadershipStatus leadership;
    private volatile long commitIndex;
    private volatile Membership membership = Membership.EMPTY;
    private volatile RaftStatus raftStatus;

    /**
     * @param initialStatus of the core before its first step
     * @param memberIdOf maps a server id
     */
    public ConsensusState(RaftStatus initialStatus, Clock clock, LongUnaryOperator memberIdOf) {
        this.memberIdOf = memberIdOf;
        this.servers = initialStatus.membership();
        this.clock = clock;
        this.raftStatus = initialStatus;
        this.leadership = new LeadershipStatus(
                initialStatus.role(), initialStatus.hardState().term(), HardState.NONE, clock.nowNs());
        this.commitIndex = initialStatus.positions().appliedIndex();
    }

    /** Called on the consensus thread after each change of role, term or leader; must return quickly. */
    public interface LeadershipListener {
        void leadershipChanged(LeadershipStatus before, LeadershipStatus now);
    }

    public void addListener(LeadershipListener listener) {
        listeners.add(listener);
    }

    public void setLeadership(Output.Transition transition) {
        LeadershipStatus before = leadership;
        Invariant.check(transition.term() >= before.term(), "the term of a member never decreases");
        LeadershipStatus now = new LeadershipStatus(
                transition.to(), transition.term(), memberIdOf.applyAsLong(transition.leaderId()), clock.nowNs());
        leadership = now;
        for (LeadershipListener listener : listeners) {
            listener.leadershipChanged(before, now);
        }
    }

    public void advanceCommitIndex(long index) {
        commitIndex = Math.max(commitIndex, index);
    }

    public void setMembership(Membership newMembership) {
        servers = newMembership;
        membership = membersOf(newMembership);
    }

    private Membership membersOf(Membership ofServers) {
        return new Membership(
                ofServers.voters().stream().map(memberIdOf::applyAsLong).toList(),
                ofServers.learners().stream().map(memberIdOf::applyAsLong).toList());
    }

    /** The id under which the core knows a member. Consensus agent only. */
    public long serverIdOf(long memberId) {
        return ServerIds.find(memberId, servers.all());
    }

    public void setRaftStatus(RaftStatus status) {
        if (membership.equals(Membership.EMPTY)) {
            membership = membersOf(status.membership()); // the core reports only changes
        }
        Map<Long, Long> matchIndexes = new TreeMap<>();
        status.matchIndexes().forEach((serverId, index) -> matchIndexes.put(memberIdOf.applyAsLong(serverId), index));
        raftStatus = new RaftStatus(
                status.role(), status.hardState(), leadership.leaderId(), status.positions(), membership, matchIndexes);
    }

    public LeadershipStatus leadership() {
        return leadership;
    }

    public boolean isLeader() {
        return leadership.role == RoleName.LEADER;
    }

    /** Whether this member is the leader, and still in {@code term}. */
    public boolean isLeaderIn(long term) {
        LeadershipStatus now = leadership;
        return now.role == RoleName.LEADER && now.term == term;
    }

    /** Highest index that the consensus agent passed to the state machine, as an entry or within a snapshot. */
    public long commitIndex() {
        return commitIndex;
    }

    public Membership membership() {
        return membership;
    }

    /** The status of the core after the last tick or change of leadership. */
    public RaftStatus raftStatus() {
        return raftStatus;
    }
}
