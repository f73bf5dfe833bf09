package dev.binnacle.raft.trace;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;

/**
 * The format of a trace line. The terms of entries are run-length encoded: {@code 3x2,1x4} is three entries of term 2
 * and one of term 4, {@code -} is none. Payloads are omitted. Inputs and outputs that the specification does not model
 * have a name but no fields. Names and fields must stay as they are, because existing traces use them.
 */
final class TraceFormat implements Input.Handler, Output.Handler, Message.Handler {
    private static final String NONE = "-";

    private final StringBuilder line = new StringBuilder();

    TraceFormat(long memberId) {
        line.append(memberId);
    }

    /** Adds the member's state and returns the line. */
    String finish(RaftStatus status) {
        HardState hardState = status.hardState();
        add("=", status.role(), hardState.term(), hardState.votedFor(), hardState.commitIndex());
        add(status.positions().lastIndex(), status.leaderId());
        return line.toString();
    }

    private void add(Object... words) {
        for (Object word : words) {
            line.append(' ').append(word);
        }
    }

    private static String termRunsOf(List<Entry> entries) {
        StringBuilder runs = new StringBuilder();
        int start = 0;
        for (int i = 1; i <= entries.size(); i++) {
            boolean ends = i == entries.size()
                    || entries.get(i).term() != entries.get(start).term();
            if (ends) {
                runs.append(start == 0 ? "" : ",").append(i - start).append('x');
                runs.append(entries.get(start).term());
                start = i;
            }
        }
        return entries.isEmpty() ? NONE : runs.toString();
    }

    private static String idsOf(List<Long> ids) {
        return ids.isEmpty() ? NONE : ids.toString().replaceAll("[\\[\\] ]", "");
    }

    /**
     * The durable state at the start. The fields after {@code applied} are the applied index and the voters as of that
     * index.
     */
    TraceFormat start(HardState hardState, SnapshotMeta base, List<Entry> entries, RaftStatus status) {
        add("start", hardState.term(), hardState.votedFor(), base.index(), base.term(), termRunsOf(entries));
        add(idsOf(base.membership().voters()), idsOf(base.membership().learners()));
        add("applied", status.positions().appliedIndex());
        add(idsOf(status.membership().voters()));
        return this;
    }

    // ---- inputs

    @Override
    public void onTick(Input.Tick input) {
        add("tick");
    }

    @Override
    public void onReceived(Input.Received input) {
        add("receive");
        input.message().deliver(this);
    }

    @Override
    public void onProposed(Input.Proposed input) {
        add("propose", input.payloads().size());
    }

    @Override
    public void onChangeProposed(Input.ChangeProposed input) {
        add("propose-change", input.change().kind(), input.change().memberId());
    }

    @Override
    public void onReadRequested(Input.ReadRequested input) {
        add("read", input.readId());
    }

    @Override
    public void onPersisted(Input.Persisted input) {
        add("persisted", input.persistId());
    }

    @Override
    public void onApplied(Input.Applied input) {
        add("applied", input.index());
    }

    @Override
    public void onSnapshotTaken(Input.SnapshotTaken input) {
        add("snapshot-taken", input.meta().index(), input.compactThroughIndex());
    }

    @Override
    public void onEntriesRead(Input.EntriesRead input) {
        add("entries-read");
    }

    @Override
    public void onTransferRequested(Input.TransferRequested input) {
        add("transfer", input.transfereeId());
    }

    @Override
    public void onSnapshotChunkRead(Input.SnapshotChunkRead input) {
        add("chunk-read");
    }

    @Override
    public void onSnapshotUnavailable(Input.SnapshotUnavailable input) {
        add("snapshot-unavailable");
    }

    @Override
    public void onSnapshotChunkStored(Input.SnapshotChunkStored input) {
        add("chunk-stored");
    }

    @Override
    public void onSnapshotStoreFailed(Input.SnapshotStoreFailed input) {
        add("store-failed");
    }

    @Override
    public void onSnapshotRestored(Input.SnapshotRestored input) {
        add("restored", input.meta().index(), input.meta().term());
    }

    @Override
    public void onSnapshotRestoreFailed(Input.SnapshotRestoreFailed input) {
        add("restore-failed", input.meta().index());
    }

    @Override
    public void onPeerUnreachable(Input.PeerUnreachable input) {
        add("unreachable", input.memberId());
    }

    @Override
    public void onPeerReceiving(Input.PeerReceiving input) {
        add("receiving", input.memberId());
    }

    // ---- outputs

    @Override
    public void onPersist(Output.Persist persist) {
        HardState hardState = persist.hardState();
        List<Entry> entries = persist.entries();
        add(";", "persist", persist.persistId());
        add(hardState == null ? NONE : hardState.term(), hardState == null ? NONE : hardState.votedFor());
        add(entries.isEmpty() ? 0 : entries.get(0).index(), termRunsOf(entries));
    }

    @Override
    public void onSend(Output.Send send) {
        add(";", "send");
        send.message().deliver(this);
    }

    @Override
    public void onApply(Output.Apply apply) {
        List<Entry> entries = apply.entries();
        add(";", "apply", entries.get(0).index(), termRunsOf(entries));
    }

    @Override
    public void onServeRead(Output.ServeRead serveRead) {
        add(";", "serve-read", serveRead.readId(), serveRead.index());
    }

    @Override
    public void onReadFailed(Output.ReadFailed readFailed) {
        add(";", "read-failed", readFailed.readId());
    }

    @Override
    public void onProposalsDropped(Output.ProposalsDropped proposalsDropped) {
        add(";", "proposals-dropped");
    }

    @Override
    public void onChangeDropped(Output.ChangeDropped changeDropped) {
        add(";", "change-dropped");
    }

    @Override
    public void onTransition(Output.Transition transition) {
        add(";", "role", transition.to(), transition.term(), transition.leaderId());
    }

    @Override
    public void onMembershipChanged(Output.MembershipChanged changed) {
        add(";", "membership", changed.index());
        add(idsOf(changed.membership().voters()), idsOf(changed.membership().learners()));
    }

    @Override
    public void onReadEntries(Output.ReadEntries readEntries) {
        add(";", "read-entries");
    }

    @Override
    public void onReadSnapshotChunk(Output.ReadSnapshotChunk readSnapshotChunk) {
        add(";", "read-chunk");
    }

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk storeSnapshotChunk) {
        add(";", "store-chunk");
    }

    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot restoreSnapshot) {
        add(
                ";",
                "restore",
                restoreSnapshot.meta().index(),
                restoreSnapshot.meta().term());
    }

    /** The line has the message itself, for which the model has no step. */
    @Override
    public void onImpossibleMessage(Output.ImpossibleMessage impossible) {}

    @Override
    public void onLogLost(Output.LogLost logLost) {
        add(";", "log-lost", logLost.ackedIndex(), logLost.lastIndex());
    }

    // ---- messages

    private void addHeader(String name, Message message) {
        add(name, message.term(), message.from(), message.to());
    }

    @Override
    public void onVoteRequest(Message.VoteRequest message) {
        addHeader("vote-request", message);
        add(message.lastIndex(), message.lastTerm(), message.isPreVote(), message.isTransfer());
    }

    @Override
    public void onVoteReply(Message.VoteReply message) {
        addHeader("vote-reply", message);
        add(message.isGranted(), message.isPreVote(), message.commitIndex(), message.commitTerm());
    }

    @Override
    public void onAppendRequest(Message.AppendRequest message) {
        addHeader("append-request", message);
        add(message.previousIndex(), message.previousTerm(), termRunsOf(message.entries()));
        add(message.commitIndex(), message.readRound());
    }

    @Override
    public void onAppendReply(Message.AppendReply message) {
        addHeader("append-reply", message);
        add(message.isAccepted(), message.index(), message.hintIndex(), message.hintTerm(), message.readRound());
    }

    @Override
    public void onSnapshotChunk(Message.SnapshotChunk message) {
        addHeader("snapshot-chunk", message);
        add(message.meta().index(), message.meta().term(), message.offset(), message.bytes().length, message.isLast());
    }

    @Override
    public void onSnapshotReply(Message.SnapshotReply message) {
        addHeader("snapshot-reply", message);
        add(message.snapshotIndex(), message.nextOffset(), message.isRestored());
    }

    @Override
    public void onAckedIndexNotice(Message.AckedIndexNotice message) {
        addHeader("acknowledged-reminder", message);
        add(message.ackedIndex());
    }

    @Override
    public void onTimeoutNow(Message.TimeoutNow message) {
        addHeader("timeout-now", message);
    }

    @Override
    public void onForwardedProposals(Message.ForwardedProposals message) {
        addHeader("forwarded-proposals", message);
        add(message.payloads().size());
    }

    @Override
    public void onForwardedChange(Message.ForwardedChange message) {
        addHeader("forwarded-change", message);
        add(message.change().kind(), message.change().memberId());
    }

    @Override
    public void onReadIndexRequest(Message.ReadIndexRequest message) {
        addHeader("read-index-request", message);
        add(message.readId());
    }

    @Override
    public void onReadIndexReply(Message.ReadIndexReply message) {
        addHeader("read-index-reply", message);
        add(message.readId(), message.index());
    }
}
