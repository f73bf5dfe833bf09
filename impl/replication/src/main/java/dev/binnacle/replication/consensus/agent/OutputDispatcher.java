package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.Output.RejectionReason;
import dev.binnacle.raft.client.ReadGate.ReadIndex;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.snapshot.SnapshotWorker;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each output of the core to the agent that executes it. Nothing here waits. Consensus thread only. */
final class OutputDispatcher implements Output.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(OutputDispatcher.class);

    private final WalAgent wal;
    private final ApplyAgent<?> applier;
    private final SnapshotWorker snapshotWorker;
    private final Consumer<Message> transport;
    private final ConsensusState state;
    private final RequestQueues requests;

    OutputDispatcher(
            WalAgent wal,
            ApplyAgent<?> applier,
            SnapshotWorker snapshotWorker,
            Consumer<Message> transport,
            ConsensusState state,
            RequestQueues requests) {
        this.wal = wal;
        this.applier = applier;
        this.snapshotWorker = snapshotWorker;
        this.transport = transport;
        this.state = state;
        this.requests = requests;
    }

    @Override
    public void onPersist(Output.Persist persist) {
        wal.persist(persist);
    }

    @Override
    public void onSend(Output.Send send) {
        transport.accept(send.message());
    }

    @Override
    public void onApply(Output.Apply apply) {
        List<Entry> entries = apply.entries();
        state.advanceCommitIndex(entries.getLast().index());
        applier.enqueueEntries(entries);
    }

    @Override
    public void onServeRead(Output.ServeRead serveRead) {
        ReadIndex index = requests.reads().gate().onResult(serveRead);
        List<ReadRequest> reads = requests.reads().removeCoveredBy(index);
        if (!reads.isEmpty()) {
            applier.enqueueReads(index, reads);
        }
    }

    @Override
    public void onReadFailed(Output.ReadFailed readFailed) {
        if (readFailed.reason() == RejectionReason.LEADER_CHANGED) {
            requests.reads().fail(readFailed.readId(), RequestFailure.LEADER_CHANGED);
        } // otherwise the reads wait for a leader
    }

    @Override
    public void onProposalsDropped(Output.ProposalsDropped dropped) {
        if (dropped.reason() == RejectionReason.OVERLOADED) {
            requests.proposals().refuse(dropped.payloads());
        } else {
            requests.proposals().awaitLeader(dropped.payloads());
        }
    }

    @Override
    public void onChangeDropped(Output.ChangeDropped dropped) {
        if (dropped.reason() == RejectionReason.INVALID_CHANGE) {
            requests.changes().fail(dropped.change(), RequestFailure.MEMBER_NOT_FOUND);
        } else {
            requests.changes().retry(dropped.change());
        }
    }

    @Override
    public void onTransition(Output.Transition transition) {
        LOG.atInfo()
                .addKeyValue("from", transition.from())
                .addKeyValue("to", transition.to())
                .addKeyValue("term", transition.term())
                .addKeyValue("leader", Long.toHexString(transition.leaderId()))
                .addKeyValue("reason", transition.reason())
                .log("raft role or leader changed");
        state.setLeadership(transition);
        if (state.leadership().isLeaderKnown()) {
            requests.onLeaderKnown();
        }
    }

    @Override
    public void onMembershipChanged(Output.MembershipChanged changed) {
        requests.changes().awaitApplied(changed.index());
        state.setMembership(changed.membership());
        LOG.atInfo()
                .addKeyValue("voters", hex(changed.membership().voters()))
                .addKeyValue("learners", hex(changed.membership().learners()))
                .addKeyValue("index", changed.index())
                .log("membership changed");
    }

    private static List<String> hex(List<Long> memberIds) {
        return memberIds.stream().map(Long::toHexString).toList();
    }

    @Override
    public void onReadEntries(Output.ReadEntries readEntries) {
        snapshotWorker.readEntries(readEntries);
    }

    @Override
    public void onReadSnapshotChunk(Output.ReadSnapshotChunk readSnapshotChunk) {
        snapshotWorker.readChunk(readSnapshotChunk);
    }

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk storeSnapshotChunk) {
        snapshotWorker.storeChunk(storeSnapshotChunk);
    }

    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot restoreSnapshot) {
        snapshotWorker.install(restoreSnapshot.meta());
    }

    @Override
    public void onLogLost(Output.LogLost lost) {
        throw new DataLostException("this member acknowledged the log up to entry " + lost.ackedIndex()
                + " but its log ends at entry " + lost.lastIndex() + ": the disk lost what it had confirmed");
    }

    @Override
    public void onImpossibleMessage(Output.ImpossibleMessage impossible) {
        LOG.error(
                "refused an impossible message ({}), and ignoring its sender for this term. A disk has gone back in"
                        + " time. Start the member that does not belong to the serving majority with an empty data dir",
                impossible.describe());
    }
}
