package dev.binnacle.raft.core;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.log.RaftLog;
import java.util.List;
import java.util.function.Consumer;

/**
 * The core of a member: Raft with pre-vote, check-quorum, ReadIndex, leadership transfer, snapshots and single-step
 * membership changes that take effect when applied. Instances are created by {@link #start}.
 *
 * <p>{@link RaftNode} has the state that outlives a role. A {@link RaftRole} handles the messages of a term: {@link
 * Follower} and {@link Learner} replicate the log, {@link PreCandidate} and {@link Candidate} request votes, {@link
 * Leader} orders the log. {@link RaftLog} has the entries and their progress. This class dispatches inputs and applies
 * the rules on terms that are the same in every role.
 *
 * <p>Three rules make crashes safe. First, a vote, an acknowledgement, a candidate's request and the leader's own copy
 * of an entry count only after their Persist is durable; Persist ids are ordered, so everything before is durable as
 * well. Second, a pending vote or acknowledgement is dropped when its term ends. Third, entries are applied, and
 * snapshots restored, only when the entries and the current term are durable on this member, so that no state machine
 * is ahead of its log or knows commits of a later term.
 */
public final class RaftCore implements Consensus, Input.Handler {
    private final RaftNode node;

    private RaftCore(RaftNode node) {
        this.node = node;
    }

    /**
     * Starts a member from its durable state.
     *
     * @param hardState term, vote and commit index as persisted; {@link HardState#INITIAL} for a new member
     * @param snapshot the position that {@code entries} follow. For a founding member of a new cluster: index 0, term 0
     *     and the initial voters. For a joining member: index 0, term 0 and {@link Membership#EMPTY}; it gets a
     *     snapshot from the leader first, because no log entry has the initial voters
     * @param entries the log after {@code snapshot}, ascending without gaps
     * @param appliedIndex last entry that the state machine has applied; at least {@code snapshot.index()}. {@link
     *     Output.Apply} omits entries up to it, but their membership changes count
     */
    public static Consensus start(
            RaftConfig config, HardState hardState, SnapshotMeta snapshot, List<Entry> entries, long appliedIndex) {
        checkRestart(config, hardState, snapshot, entries, appliedIndex);
        // spec: Raft!Crash, Membership!Restart. A crash may lose the commit index. The log itself proves a lower bound:
        // a leader that appended a membership change had applied the previous one. Without this bound, a member could
        // campaign with a configuration that is two changes old.
        long commitIndex = Math.max(hardState.commitIndex(), appliedIndex);
        RaftLog log = new RaftLog(
                snapshot.index(), snapshot.term(), entries, Math.max(commitIndex, lastChangeButOne(entries)));
        log.markApplyingThrough(appliedIndex);
        return new RaftCore(new RaftNode(config, hardState, log, membershipAt(appliedIndex, snapshot, entries)));
    }

    private static void checkRestart(
            RaftConfig config, HardState hardState, SnapshotMeta snapshot, List<Entry> entries, long appliedIndex) {
        long lastIndex = snapshot.index() + entries.size();
        long lastTerm = entries.isEmpty() ? snapshot.term() : entries.getLast().term();
        if (config.memberId() == HardState.NONE) {
            throw new IllegalArgumentException("a member id is not zero");
        }
        if (appliedIndex < snapshot.index() || appliedIndex > lastIndex) {
            throw new IllegalArgumentException("the state machine has applied entry " + appliedIndex
                    + ", but the log holds entries " + (snapshot.index() + 1) + " to " + lastIndex
                    + ": log and state do not belong together, or one of them lost data");
        }
        if (lastTerm > hardState.term()) {
            throw new IllegalArgumentException("the log holds an entry of term " + lastTerm
                    + ", but the hard state has term " + hardState.term() + ": the hard state lost data");
        }
    }

    /** spec: Membership!LastChangeButOne. */
    private static long lastChangeButOne(List<Entry> entries) {
        long previous = 0;
        long newest = 0;
        for (Entry entry : entries) {
            if (entry.kind() == EntryKind.CONFIGURATION) {
                previous = newest;
                newest = entry.index();
            }
        }
        return previous;
    }

    private static Membership membershipAt(long index, SnapshotMeta snapshot, List<Entry> entries) {
        Membership membership = snapshot.membership();
        for (Entry entry : entries) {
            if (entry.index() <= index && entry.kind() == EntryKind.CONFIGURATION) {
                membership = membership.with(ConfigurationChange.decode(entry.payload()));
            }
        }
        return membership;
    }

    @Override
    public void step(Input input, Consumer<? super Output> outputs) {
        if (node.isStopped()) {
            return;
        }
        node.beginStep(outputs);
        input.deliver(this);
        node.endStep();
    }

    @Override
    public RaftStatus status() {
        return node.status();
    }

    @Override
    public long readIndexFor(long followerId, long term) {
        boolean isConfirmed =
                term == node.term() && node.role() instanceof Leader leader && leader.isConfirmedBy(followerId);
        return isConfirmed ? node.log().commitIndex() : NOT_CONFIRMED;
    }

    // ---- messages ----

    @Override
    public void onReceived(Input.Received input) {
        Message message = input.message();
        if (message.to() != node.id()) {
            return; // misdelivered
        }
        if (message.term() > node.term()) {
            onNewerTerm(message);
        } else if (message.term() < node.term()) {
            onOlderTerm(message);
        } else {
            message.deliver(node.role());
        }
    }

    /**
     * Raft §5.1: a newer term ends every role, except for a pre-vote or an election that would disrupt an active
     * leader.
     */
    private void onNewerTerm(Message message) {
        boolean isPreVote = false;
        if (message instanceof Message.VoteRequest request) {
            if (node.role().isInLease() && !request.isTransfer()) {
                return; // thesis §4.2.3: grant no vote and keep the term
            }
            isPreVote = request.isPreVote();
        } else if (message instanceof Message.VoteReply reply) {
            isPreVote = reply.isPreVote() && reply.isGranted();
        }
        if (!isPreVote) {
            node.becomeFollower(message.term(), leaderOf(message), "a newer term");
        }
        message.deliver(node.role());
    }

    /** These messages come only from the leader of their term. */
    private static long leaderOf(Message message) {
        return switch (message) {
            case Message.AppendRequest _, Message.SnapshotChunk _, Message.AckedIndexNotice _, Message.TimeoutNow _ ->
                message.from();
            case Message.VoteRequest _,
                    Message.VoteReply _,
                    Message.AppendReply _,
                    Message.SnapshotReply _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> HardState.NONE;
        };
    }

    /**
     * Raft §5.1: replies to requests of older terms with the current term. This includes requests from a leader: its
     * followers may have moved to a term that it would otherwise never see, because pre-votes and leases keep elections
     * away from it. Committed entries stay committed in every term, so the commit index in a late vote reply is still
     * used.
     */
    private void onOlderTerm(Message message) {
        switch (message) {
            case Message.VoteRequest request -> node.voteHandler().reject(request);
            case Message.AppendRequest _, Message.SnapshotChunk _ ->
                node.send(new Message.AppendReply(node.headerTo(message.from()), false, 0, 0, 0, 0));
            // A former leader passes them on. Each further message has a higher term, so they cannot circulate.
            case Message.ForwardedProposals forwarded -> node.role().propose(forwarded.payloads());
            case Message.ForwardedChange _, Message.VoteReply _ -> message.deliver(node.role());
            case Message.AppendReply _,
                    Message.SnapshotReply _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> {}
        }
    }

    // ---- other inputs ----

    @Override
    public void onTick(Input.Tick input) {
        node.role().onTick();
    }

    @Override
    public void onProposed(Input.Proposed input) {
        node.role().propose(input.payloads());
    }

    @Override
    public void onChangeProposed(Input.ChangeProposed input) {
        node.role().propose(input.change());
    }

    @Override
    public void onReadRequested(Input.ReadRequested input) {
        node.role().requestRead(input.readId());
    }

    @Override
    public void onPersisted(Input.Persisted input) {
        node.onPersisted(input.persistId());
    }

    @Override
    public void onApplied(Input.Applied input) {
        node.onApplied(input.index());
    }

    @Override
    public void onSnapshotTaken(Input.SnapshotTaken input) {
        Invariant.check(
                input.compactThroughIndex() <= input.meta().index(),
                "only entries covered by the snapshot are compacted: %d, snapshot %d",
                input.compactThroughIndex(),
                input.meta().index());
        node.onApplied(input.meta().index());
        node.log().compactThrough(input.compactThroughIndex());
    }

    @Override
    public void onEntriesRead(Input.EntriesRead input) {
        node.role().onEntriesRead(input);
    }

    @Override
    public void onTransferRequested(Input.TransferRequested input) {
        node.role().transferLeadershipTo(input.transfereeId());
    }

    @Override
    public void onSnapshotChunkRead(Input.SnapshotChunkRead input) {
        node.role().onSnapshotChunkRead(input);
    }

    @Override
    public void onSnapshotUnavailable(Input.SnapshotUnavailable input) {
        node.role().onSnapshotUnavailable(input.followerId());
    }

    @Override
    public void onSnapshotChunkStored(Input.SnapshotChunkStored input) {
        node.incomingSnapshot().onChunkStored(input);
    }

    @Override
    public void onSnapshotStoreFailed(Input.SnapshotStoreFailed input) {
        node.incomingSnapshot().onStoreFailed(input.meta());
    }

    @Override
    public void onSnapshotRestored(Input.SnapshotRestored input) {
        node.incomingSnapshot().onRestored(input.meta());
    }

    @Override
    public void onSnapshotRestoreFailed(Input.SnapshotRestoreFailed input) {
        node.incomingSnapshot().onRestoreFailed(input.meta());
    }

    @Override
    public void onPeerUnreachable(Input.PeerUnreachable input) {
        node.role().onUnreachable(input.memberId());
    }

    @Override
    public void onPeerReceiving(Input.PeerReceiving input) {
        node.role().onReceiving(input.memberId());
    }
}
