package dev.binnacle.raft.core;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.log.RaftLog;
import dev.binnacle.raft.quorum.Quorum;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The member that orders the log of its term (Raft §5.3). Its log only grows while it leads. */
final class Leader extends RaftRole {
    private final RaftLog log;
    private final RaftConfig.Timing timing;
    private final Replicator replicator;
    private final LeaderReads reads;
    private final LeadershipTransfer transfer;
    private final CommitTimer commitTimer;
    private FollowerProgress[] peers = {};
    private long[] voterPositions = {};

    // The first entry of this term.
    // Until it is committed, the leader does not know what is committed (Raft §8, thesis §6.4).
    private final long firstIndexOfTerm;
    private long newestChangeIndex;
    private long removalRound;
    private int heartbeatElapsedTicks;
    private int quorumElapsedTicks;

    Leader(RaftNode node) {
        super(node);
        this.log = node.log();
        this.timing = node.config().timing();
        this.replicator = new Replicator(node);
        this.reads = new LeaderReads(node);
        this.transfer = new LeadershipTransfer(node);
        this.firstIndexOfTerm = log.lastIndex() + 1;
        this.commitTimer = new CommitTimer(node, firstIndexOfTerm);
        this.newestChangeIndex = log.lastChangeIn(log.applyingIndex(), log.lastIndex());
    }

    @Override
    RoleName name() {
        return RoleName.LEADER;
    }

    /**
     * spec: Raft!BecomeLeader. The empty entry of the new term commits the entries of earlier terms (Raft §5.4.2, §8).
     */
    @Override
    void enter() {
        updatePeers();
        append(EntryKind.NOOP, node.config().firstPayload());
        replicateAll();
    }

    @Override
    void leave() {
        reads.failAll(Output.RejectionReason.LEADER_CHANGED);
    }

    Map<Long, Long> matchIndexes() {
        Map<Long, Long> matches = new TreeMap<>();
        for (FollowerProgress peer : peers) {
            matches.put(peer.memberId, peer.matchIndex());
        }
        return matches;
    }

    @Override
    long replicatedIndex() {
        long index = log.lastIndex();
        for (FollowerProgress peer : peers) {
            index = Math.min(index, peer.matchIndex());
        }
        return index;
    }

    // ---- ticks ----

    @Override
    void onTick() {
        transfer.onTick();
        commitTimer.onTick(peers);
        for (FollowerProgress peer : peers) {
            replicator.onTick(peer);
        }
        heartbeatElapsedTicks++;
        if (heartbeatElapsedTicks >= timing.heartbeatTicks()) {
            heartbeatElapsedTicks = 0;
            for (FollowerProgress peer : peers) {
                replicator.sendHeartbeat(peer, reads.newestRound());
            }
        }
        quorumElapsedTicks++;
        if (quorumElapsedTicks >= timing.electionTicks()) {
            quorumElapsedTicks = 0;
            checkQuorum();
        }
    }

    /**
     * A leader that does not hear from a majority steps down, so that its clients try other members (thesis §6.2). So
     * does one that hears a majority but cannot commit.
     */
    private void checkQuorum() {
        boolean isStalled = commitTimer.check(peers);
        int activeCount = node.isVoter() ? 1 : 0;
        for (FollowerProgress peer : peers) {
            activeCount += peer.isRecentlyActive && peer.isVoter ? 1 : 0;
            peer.hasWaitingProposals &= peer.isRecentlyActive;
            peer.isRecentlyActive = false;
        }
        int majority = Quorum.majorityOf(node.membership().voters().size());
        if (node.config().usesCheckQuorum() && activeCount < majority) {
            node.becomeFollower(node.term(), HardState.NONE, "no majority heard in time");
        } else if (node.config().usesCheckQuorum() && isStalled) {
            node.electionTimer().onStall();
            node.becomeFollower(node.term(), HardState.NONE, "no entry committed in time");
        }
    }

    @Override
    boolean isInLease() {
        return node.config().usesCheckQuorum();
    }

    // ---- proposals ----

    /** spec: Raft!ClientRequest. */
    @Override
    void propose(List<byte[]> payloads) {
        if (transfer.isInProgress()) {
            node.emit(new Output.ProposalsDropped(payloads, Output.RejectionReason.TRANSFERRING));
            return;
        }
        int acceptedCount = 0;
        while (acceptedCount < payloads.size() && hasRoomFor(payloads.get(acceptedCount))) {
            append(EntryKind.COMMAND, payloads.get(acceptedCount));
            acceptedCount++;
        }
        if (acceptedCount < payloads.size()) {
            List<byte[]> dropped = List.copyOf(payloads.subList(acceptedCount, payloads.size()));
            node.emit(new Output.ProposalsDropped(dropped, Output.RejectionReason.OVERLOADED));
        }
        replicateAll();
    }

    /** A command larger than the limit is accepted when no other entry is pending; otherwise it never could be. */
    private boolean hasRoomFor(byte[] payload) {
        long unappliedSizeBytes = log.sizeBytesBetween(node.appliedIndex(), log.lastIndex());
        return unappliedSizeBytes == 0
                || unappliedSizeBytes + payload.length + Entry.OVERHEAD_BYTES
                        <= node.config().limits().unappliedSizeBytesMax();
    }

    /**
     * spec: Membership!ProposeChange. Only one change at a time (thesis §4.1). Because configurations take effect when
     * applied, the newest change in the log must be applied on this member first. An entry of this term must be
     * committed as well: without that rule, published after the thesis, two leaders could each use a configuration that
     * the other does not know.
     */
    @Override
    void propose(ConfigurationChange change) {
        if (transfer.isInProgress()) {
            node.emit(new Output.ChangeDropped(change, Output.RejectionReason.TRANSFERRING));
        } else if (newestChangeIndex > log.applyingIndex() || !hasCommittedInTerm()) {
            node.emit(new Output.ChangeDropped(change, Output.RejectionReason.CHANGE_IN_FLIGHT));
        } else if (!node.membership().allows(change)) {
            node.emit(new Output.ChangeDropped(change, Output.RejectionReason.INVALID_CHANGE));
        } else {
            newestChangeIndex = append(EntryKind.CONFIGURATION, change.encode());
            replicator.pauseAfter(newestChangeIndex);
            replicateAll();
        }
    }

    @Override
    public void onForwardedProposals(Message.ForwardedProposals message) {
        propose(message.payloads());
    }

    @Override
    public void onForwardedChange(Message.ForwardedChange message) {
        propose(message.change());
    }

    private long append(EntryKind kind, byte[] payload) {
        Entry entry = new Entry(log.lastIndex() + 1, node.term(), kind, payload);
        log.append(entry);
        return entry.index();
    }

    // ---- replication and commit ----

    @Override
    void onPersisted() {
        maybeCommit();
    }

    @Override
    public void onAppendReply(Message.AppendReply reply) {
        FollowerProgress peer = peer(reply.from());
        if (peer == null) {
            return; // not, or no longer, a member
        }
        if (reply.isAccepted() && refusesAcknowledgement(reply.header(), reply.index())) {
            return;
        }
        peer.isRecentlyActive = true;
        peer.isWaitingForDisk = reply.isWaitingForDisk();

        peer.ackedRound = Math.max(peer.ackedRound, reply.readRound());
        if (!reply.isAccepted()) {
            replicator.onRejected(peer, reply);
            replicator.replicate(peer, reads.newestRound());
        } else {
            noteProgress(peer, reply.index() > peer.matchIndex());
            boolean hasAdvanced = peer.onAccepted(reply.index(), log.baseIndex());
            if (!hasAdvanced || !maybeCommit()) {
                replicator.replicate(peer, reads.newestRound());
            }
            transfer.maybeSendTimeoutNow(peer);
            peer.hasWaitingProposals = reply.hasWaitingProposals(); // a rejection cannot say this
        }
        confirmReads();
        maybeStepDownAfterRemoval();
    }

    private boolean refusesAcknowledgement(Message.Header header, long index) {
        boolean isBeyondLog = index > log.lastIndex();
        if (isBeyondLog) {
            node.reportImpossible(header, Output.Contradiction.ACKNOWLEDGEMENT_BEYOND_LOG);
        }
        return isBeyondLog;
    }

    private void noteProgress(FollowerProgress peer, boolean isProgress) {
        if (isProgress && commitTimer.awaits(peer)) {
            commitTimer.restart();
        }
    }

    /**
     * spec: Raft!AdvanceCommit. An entry of this term that is durable on a majority of voters is committed, and so are
     * all entries before it (Raft §5.3, §5.4.2). The leader's own copy counts once its disk has it (thesis §10.2.1).
     */
    private boolean maybeCommit() {
        long majorityIndex = reachedByMajority(true);
        if (majorityIndex <= log.commitIndex() || log.termAt(majorityIndex) != node.term()) {
            return false;
        }
        node.commitThrough(majorityIndex);
        commitTimer.restart();
        reads.maybeStartRound(hasCommittedInTerm());
        replicateAll();
        confirmReads();
        return true;
    }

    /** The highest match index, or read round, that a majority of voters has reached. */
    private long reachedByMajority(boolean byMatchIndex) {
        int voterCount = 0;
        for (FollowerProgress peer : peers) {
            if (peer.isVoter) {
                voterPositions[voterCount++] = byMatchIndex ? peer.matchIndex() : peer.ackedRound;
            }
        }
        if (node.isVoter()) {
            voterPositions[voterCount++] = byMatchIndex ? log.durableIndex() : reads.newestRound();
        }
        return Quorum.reachedByMajority(voterPositions, voterCount);
    }

    private boolean hasCommittedInTerm() {
        return log.commitIndex() >= firstIndexOfTerm;
    }

    private void replicateAll() {
        for (FollowerProgress peer : peers) {
            replicator.replicate(peer, reads.newestRound());
        }
    }

    @Override
    void onUnreachable(long memberId) {
        FollowerProgress peer = peer(memberId);
        if (peer != null && peer.phase() == FollowerProgress.Phase.REPLICATE) {
            peer.probeFrom(peer.matchIndex() + 1);
        }
    }

    @Override
    void onReceiving(long memberId) {
        FollowerProgress peer = peer(memberId);
        if (peer != null) {
            peer.idleTicks = 0;
            commitTimer.onUnderWay(peer);
        }
    }

    @Override
    void onEntriesRead(Input.EntriesRead input) {
        FollowerProgress peer = peer(input.followerId());
        if (peer != null) {
            replicator.onEntriesRead(peer, input, reads.newestRound());
        }
    }

    // ---- reads ----

    @Override
    void requestRead(long readId) {
        addRead(node.id(), readId);
    }

    @Override
    public void onReadIndexRequest(Message.ReadIndexRequest request) {
        if (isConfirmedBy(request.from())) {
            reads.answerWithoutRound(request);
        } else {
            addRead(request.from(), request.readId());
        }
    }

    /** Whether a request of this term from that member needs no round, so that the commit index is its read index. */
    boolean isConfirmedBy(long memberId) {
        return hasCommittedInTerm() && isMajorityWith(memberId);
    }

    private boolean isMajorityWith(long memberId) {
        FollowerProgress peer = peer(memberId);
        int voterCount = (node.isVoter() ? 1 : 0) + (peer != null && peer.isVoter ? 1 : 0);
        return voterCount >= Quorum.majorityOf(node.membership().voters().size());
    }

    private void addRead(long requesterId, long readId) {
        reads.add(requesterId, readId);
        maybeStartReadRound();
        confirmReads();
    }

    private void maybeStartReadRound() {
        if (reads.maybeStartRound(hasCommittedInTerm())) {
            replicateAll();
        }
    }

    private void confirmReads() {
        if (reads.isRoundPending()) {
            reads.onConfirmed(reachedByMajority(false));
            maybeStartReadRound();
        }
    }

    // ---- snapshots ----

    @Override
    void onSnapshotChunkRead(Input.SnapshotChunkRead input) {
        FollowerProgress peer = peer(input.followerId());
        if (peer != null) {
            replicator.onChunkRead(peer, input);
        }
    }

    @Override
    void onSnapshotUnavailable(long followerId) {
        FollowerProgress peer = peer(followerId);
        if (peer != null) {
            peer.isReadingChunk = false; // the replicator repeats the request after an election timeout
            peer.idleTicks = 0;
        }
    }

    @Override
    public void onSnapshotReply(Message.SnapshotReply reply) {
        FollowerProgress peer = peer(reply.from());
        if (peer == null || (reply.isRestored() && refusesAcknowledgement(reply.header(), reply.snapshotIndex()))) {
            return;
        }
        peer.isRecentlyActive = true;
        peer.isWaitingForDisk = false;
        if (reply.isRestored()) {
            noteProgress(peer, reply.snapshotIndex() > peer.matchIndex());
            peer.onAccepted(reply.snapshotIndex(), log.baseIndex());
            replicator.replicate(peer, reads.newestRound());
            maybeCommit();
        } else {
            noteProgress(peer, peer.onSnapshotStored(reply.nextOffset()));
            replicator.onSnapshotReply(peer, reply);
        }
    }

    // ---- membership and leadership transfer ----

    @Override
    void transferLeadershipTo(long transfereeId) {
        FollowerProgress peer = peer(transfereeId);
        if (peer != null && peer.isVoter) {
            transfer.start(transfereeId);
            transfer.maybeSendTimeoutNow(peer);
        }
    }

    @Override
    void onMembershipChanged() {
        updatePeers();
        transfer.onMembershipChanged();
        replicateAll();
        maybeCommit();
        confirmReads();
        maybeStepDownAfterRemoval();
    }

    /**
     * A removed leader keeps leading, without counting itself, until a majority of the new configuration has applied
     * its removal (thesis §4.2.2). That is proved by a round of requests with the new commit index: members reply only
     * when the configuration is durable. If the leader left earlier, members could remain that still need its vote.
     */
    private void maybeStepDownAfterRemoval() {
        // A round can overtake entries, so it starts only when a majority has the change.
        if (node.isVoter() || reachedByMajority(true) < newestChangeIndex) {
            return;
        }
        if (removalRound == 0) {
            removalRound = reads.startRoundWithoutReads();
            replicateAll();
        }
        if (reachedByMajority(false) >= removalRound) {
            transfer.transferToMostUpToDateVoter(peers);
            node.becomeFollower(node.term(), HardState.NONE, "removed, and a majority knows of it");
        }
    }

    private void updatePeers() {
        Membership membership = node.membership();
        FollowerProgress[] rebuilt = new FollowerProgress
                [membership.voters().size() + membership.learners().size()];
        int count = 0;
        for (List<Long> group : List.of(membership.voters(), membership.learners())) {
            for (long memberId : group) {
                if (memberId != node.id()) {
                    FollowerProgress existing = peer(memberId);
                    FollowerProgress progress = existing != null ? existing : newProgress(memberId);
                    progress.isVoter = membership.isVoter(memberId);
                    rebuilt[count++] = progress;
                }
            }
        }
        peers = Arrays.copyOf(rebuilt, count);
        voterPositions = new long[count + 1];
    }

    private FollowerProgress newProgress(long memberId) {
        return new FollowerProgress(
                memberId, log.lastIndex() + 1, node.config().limits().inflightCountMax());
    }

    private @Nullable FollowerProgress peer(long memberId) {
        for (FollowerProgress peer : peers) {
            if (peer.memberId == memberId) {
                return peer;
            }
        }
        return null;
    }

    // ---- messages that a leader ignores or must not get ----

    @Override
    void onRestored(long snapshotIndex) {
        throw new AssertionError("a leader restores no snapshot");
    }

    @Override
    public void onAppendRequest(Message.AppendRequest request) {
        node.reportImpossible(request.header(), Output.Contradiction.SECOND_LEADER);
    }

    @Override
    public void onSnapshotChunk(Message.SnapshotChunk chunk) {
        node.reportImpossible(chunk.header(), Output.Contradiction.SECOND_LEADER);
    }

    @Override
    public void onVoteReply(Message.VoteReply reply) {}

    @Override
    public void onAckedIndexNotice(Message.AckedIndexNotice message) {}

    @Override
    public void onTimeoutNow(Message.TimeoutNow message) {}

    @Override
    public void onReadIndexReply(Message.ReadIndexReply reply) {}
}
