package dev.binnacle.raft.core;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.log.PersistQueue;
import dev.binnacle.raft.log.RaftLog;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The state of a member that outlives its roles: term and vote (Raft figure 2), log, configuration, and the outputs of
 * the current step. Roles change this state through its methods; only this class changes the role.
 */
final class RaftNode {
    /**
     * The newest entries stay in memory even when every follower has them, because the next leader may have to send
     * them. They may take the limit of the log in memory, divided by this number.
     */
    private static final int RECENT_ENTRIES_DIVISOR = 512;

    private final RaftConfig config;
    private final RaftLog log;
    private final ElectionTimer electionTimer;
    private final PersistQueue persistQueue = new PersistQueue();
    private final VoteHandler voteHandler = new VoteHandler(this);
    private final IncomingSnapshot incomingSnapshot = new IncomingSnapshot(this);

    private long term;
    private long votedFor;
    private long leaderId = HardState.NONE;
    private Membership membership;
    private boolean isVoter; // derived from the membership, because every acknowledgement needs it
    private long appliedIndex;
    private RaftRole role;

    // Index of the newest membership change known to be committed.
    private long committedChangeIndex;

    // The hard state of the last Persist that had one, and the id of that Persist.
    private HardState requestedHardState;
    private long hardStatePersistId;
    private long termPersistId; // of the first Persist in the current term

    private boolean isStopped;
    private long nextReadRequestId;
    private Consumer<? super Output> outputs = RaftNode::rejectOutputBetweenSteps;

    RaftNode(RaftConfig config, HardState hardState, RaftLog log, Membership membership) {
        this.config = config;
        this.log = log;
        var random = new SplitMix64(config.seed() ^ config.memberId() * 0x9E3779B97F4A7C15L);
        this.nextReadRequestId = random.next() >>> 1;
        this.electionTimer = new ElectionTimer(config.timing(), random);
        this.term = hardState.term();
        this.votedFor = hardState.votedFor();
        this.requestedHardState = hardState;
        this.membership = membership;
        this.isVoter = membership.isVoter(config.memberId());
        this.appliedIndex = log.applyingIndex();
        log.releaseThrough(appliedIndex, config.limits().logSizeBytesMax());
        this.role = newPassiveRole();
    }

    // ---- state ----

    RaftConfig config() {
        return config;
    }

    RaftLog log() {
        return log;
    }

    ElectionTimer electionTimer() {
        return electionTimer;
    }

    VoteHandler voteHandler() {
        return voteHandler;
    }

    IncomingSnapshot incomingSnapshot() {
        return incomingSnapshot;
    }

    RaftRole role() {
        return role;
    }

    long id() {
        return config.memberId();
    }

    long term() {
        return term;
    }

    long votedFor() {
        return votedFor;
    }

    long leaderId() {
        return leaderId;
    }

    Membership membership() {
        return membership;
    }

    boolean isVoter() {
        return isVoter;
    }

    boolean isSoleVoter() {
        return isVoter && membership.voters().size() == 1;
    }

    /**
     * Whether this member is joining and has no state yet. It must start with a snapshot: no log entry has the initial
     * voters, so even the complete log would not give the membership.
     */
    boolean isUninitialized() {
        return membership.voters().isEmpty() && log.lastIndex() == 0;
    }

    long appliedIndex() {
        return appliedIndex;
    }

    /**
     * An id for a request to the leader. It differs from all earlier ones of this member, also from those before a
     * crash.
     */
    long nextReadRequestId() {
        return nextReadRequestId++;
    }

    /**
     * Whether term and vote are durable. Persist ids are ordered, so the log as of that vote is then durable as well.
     */
    boolean isHardStateDurable() {
        return !hasNewHardState() && persistQueue.durableId() >= hardStatePersistId;
    }

    /**
     * Whether the current term is durable. Until then nothing that was learned in this term may reach the disk by
     * another way, as applied entries or as a snapshot: after a crash the member would know commits of a later term
     * than its own, and the leader of a term in between could still replace these entries.
     */
    boolean isTermDurable() {
        return term == requestedHardState.term() && persistQueue.durableId() >= termPersistId;
    }

    /** Whether this member may tell a leader that it follows it. Only a commit index may still wait for the disk. */
    boolean isVoteDurable() {
        return isTermDurable() && !voteHandler.hasPendingGrant();
    }

    /**
     * Whether an election waits for the disk of this member. It then neither starts nor supports another election,
     * which would have to wait for the same disk.
     */
    boolean isElectionWaitingForDisk() {
        return leaderId == HardState.NONE && !isHardStateDurable();
    }

    /** Passes a tick to the election timer, which stands still while an election waits for the own disk. */
    void countTick() {
        if (isElectionWaitingForDisk()) {
            electionTimer.onTickOfDisk();
        } else {
            electionTimer.onTick();
        }
    }

    /** Why a proposal fails on this member while it knows no leader. */
    Output.RejectionReason rejectionWithoutLeader() {
        boolean isRemoved = !membership.contains(id()) && !membership.voters().isEmpty();
        return isRemoved ? Output.RejectionReason.NOT_A_MEMBER : Output.RejectionReason.NO_LEADER;
    }

    // ---- outputs ----

    void emit(Output output) {
        outputs.accept(output);
    }

    void send(Message message) {
        emit(new Output.Send(message));
    }

    Message.Header headerTo(long receiverId) {
        return new Message.Header(term, id(), receiverId);
    }

    /**
     * Stops this member permanently, because its disk lost entries that it had acknowledged to the leader of this term.
     */
    void stopForLostLog(long ackedIndex) {
        emit(new Output.LogLost(ackedIndex, log.lastIndex()));
        isStopped = true;
    }

    void reportImpossible(Message.Header header, Output.Contradiction contradiction) {
        emit(new Output.ImpossibleMessage(header, contradiction));
    }

    boolean isStopped() {
        return isStopped;
    }

    void rejectRead(Message.ReadIndexRequest request) {
        send(new Message.ReadIndexReply(headerTo(request.from()), request.readId(), Message.ReadIndexReply.NO_INDEX));
    }

    // ---- steps ----

    void beginStep(Consumer<? super Output> stepOutputs) {
        outputs = stepOutputs;
        applyCommitted(); // after a restart, entries known to be committed may be waiting
    }

    void endStep() {
        applyCommitted();
        persist();
        outputs = RaftNode::rejectOutputBetweenSteps;
    }

    /**
     * spec: Raft!Persist. One request for everything new in this step. A new commit index alone needs no request,
     * unless it covers a membership change: otherwise a majority could fall back to a configuration whose removed
     * leader has already left.
     */
    private void persist() {
        boolean hasNewHardState = hasNewHardState();
        if (!hasNewHardState && !log.hasEntriesToPersist()) {
            return;
        }
        long persistId = persistQueue.add(log.lastIndex());
        HardState hardState = new HardState(term, votedFor, log.commitIndex());
        boolean isChanged = !hardState.equals(requestedHardState);
        if (hasNewHardState) {
            hardStatePersistId = persistId;
        }
        if (term != requestedHardState.term()) {
            termPersistId = persistId;
        }
        requestedHardState = hardState;
        emit(new Output.Persist(persistId, isChanged ? hardState : null, log.takeEntriesToPersist()));
    }

    private boolean hasNewHardState() {
        return term != requestedHardState.term()
                || votedFor != requestedHardState.votedFor()
                || committedChangeIndex > requestedHardState.commitIndex();
    }

    /** spec: Membership!Apply. Membership changes take effect here, at the same index on every member. */
    private void applyCommitted() {
        while (log.applyingIndex() < log.maxAppliableIndex() && mayApply()) {
            List<Entry> entries = log.entriesBetween(log.applyingIndex() + 1, log.maxAppliableIndex());
            log.markApplyingThrough(log.maxAppliableIndex());
            emit(new Output.Apply(entries));
            for (Entry entry : entries) {
                applyToMembership(entry);
            }
        }
    }

    private void applyToMembership(Entry entry) {
        if (entry.kind() == EntryKind.CONFIGURATION) {
            changeMembership(membership.with(ConfigurationChange.decode(entry.payload())), entry.index());
        }
    }

    /**
     * One of two voters applies a change only when its commit index is durable. If the change removes the other voter,
     * that one then stops, and nobody could tell this member again that the change is committed.
     */
    private boolean mayApply() {
        boolean awaitsCommitIndex = committedChangeIndex > log.applyingIndex()
                && membership.voters().size() == 2
                && !isHardStateDurable();
        return !awaitsCommitIndex && isTermDurable() && !incomingSnapshot.isRestoring();
    }

    private void changeMembership(Membership next, long index) {
        membership = next;
        isVoter = next.isVoter(id());
        emit(new Output.MembershipChanged(next, index));
        role.onMembershipChanged();
    }

    /** spec: Raft!Write. Votes and acknowledgements that waited for this write can now be sent. */
    void onPersisted(long persistId) {
        long durableIndex = persistQueue.complete(persistId);
        if (durableIndex > log.durableIndex()) {
            log.markDurableThrough(durableIndex);
        }
        voteHandler.onPersisted();
        role.onPersisted();
        incomingSnapshot.onPersisted();
    }

    void onApplied(long index) {
        Invariant.check(
                index <= log.applyingIndex(),
                "only entries passed to the state machine are applied: %d, passed %d",
                index,
                log.applyingIndex());
        if (index > appliedIndex) {
            appliedIndex = index;
            log.releaseThrough(appliedIndex, config.limits().logSizeBytesMax());
            log.releaseThrough(
                    Math.min(appliedIndex, role.replicatedIndex()),
                    config.limits().logSizeBytesMax() / RECENT_ENTRIES_DIVISOR);
        }
    }

    // ---- changes that concern the log and other state ----

    void truncateFrom(long index) {
        log.truncateFrom(index);
        persistQueue.truncateTo(index - 1);
    }

    void commitThrough(long index) {
        long previousIndex = log.commitIndex();
        log.commitThrough(index);
        if (log.commitIndex() > previousIndex) {
            electionTimer.onCommit();
        }
        committedChangeIndex = Math.max(committedChangeIndex, log.lastChangeIn(previousIndex, log.commitIndex()));
    }

    /** spec: Raft!RestoreSnapshot. */
    void resetToSnapshot(SnapshotMeta restored) {
        log.resetToSnapshot(restored.index(), restored.term());
        persistQueue.truncateTo(restored.index());
        appliedIndex = restored.index();
        changeMembership(restored.membership(), restored.index());
        role.onRestored(restored.index());
    }

    // ---- roles ----

    void voteFor(long candidateId) {
        Invariant.check(
                votedFor == HardState.NONE || votedFor == candidateId,
                "one vote per term, already given to %d",
                votedFor);
        votedFor = candidateId;
    }

    /** spec: Raft!UpdateTerm, Raft!StepDown. {@code nextLeaderId} may be {@link HardState#NONE}. */
    void becomeFollower(long nextTerm, long nextLeaderId, String reason) {
        advanceTerm(nextTerm);
        if (nextLeaderId != HardState.NONE) {
            electionTimer.restart();
        }
        changeRole(newPassiveRole(), nextLeaderId, reason);
    }

    private RaftRole newPassiveRole() {
        return isVoter() ? new Follower(this) : new Learner(this);
    }

    /**
     * spec: Raft!Timeout. Starts an election if this member may campaign, with a pre-vote if configured (thesis §9.6).
     */
    void campaign(String reason) {
        electionTimer.restart();
        if (!mayCampaign()) {
            becomeFollower(term, HardState.NONE, reason + ", but this member must not campaign now");
        } else if (config.usesPreVote()) {
            changeRole(new PreCandidate(this), HardState.NONE, reason);
        } else {
            becomeCandidate(false, reason);
        }
    }

    /**
     * spec: Membership!MayCampaign. Whether this member may start an election. Because configurations take effect when
     * applied, a member must not count votes with a configuration that it knows to be outdated: the majorities of two
     * configurations that are two changes apart may be disjoint.
     */
    boolean mayCampaign() {
        return isVoter()
                && !incomingSnapshot.isRestoring()
                && log.lastChangeIn(log.applyingIndex(), log.commitIndex()) == 0;
    }

    /** spec: Raft!BecomeCandidate. */
    void becomeCandidate(boolean isTransfer, String reason) {
        advanceTerm(term + 1);
        electionTimer.restart();
        voteFor(id());
        changeRole(new Candidate(this, isTransfer), HardState.NONE, reason);
    }

    void becomeLeader() {
        electionTimer.restart(); // not used until leadership ends
        changeRole(new Leader(this), id(), "a majority voted for this member");
    }

    private void advanceTerm(long nextTerm) {
        Invariant.check(nextTerm >= term, "terms never decrease: %d after %d", nextTerm, term);
        if (nextTerm > term) {
            term = nextTerm;
            votedFor = HardState.NONE;
            voteHandler.onTermChanged();
        }
    }

    /** The only method that changes the role. It also emits the transition. */
    private void changeRole(RaftRole next, long nextLeaderId, String reason) {
        RoleName from = role.name();
        Invariant.check(
                RoleTransitions.isAllowed(from, next.name()), "the transition table allows this change of role");
        role.leave();
        role = next;
        leaderId = nextLeaderId;
        emit(new Output.Transition(from, next.name(), term, leaderId, reason));
        role.enter();
    }

    RaftStatus status() {
        Map<Long, Long> matches = role instanceof Leader leader ? leader.matchIndexes() : Map.of();
        var positions = new RaftStatus.Positions(log.baseIndex() + 1, log.lastIndex(), log.commitIndex(), appliedIndex);
        var hardState = new HardState(term, votedFor, log.commitIndex());
        return new RaftStatus(role.name(), hardState, leaderId, positions, membership, matches);
    }

    private static void rejectOutputBetweenSteps(Output output) {
        throw new AssertionError("outputs are emitted only during a step: " + output);
    }
}
