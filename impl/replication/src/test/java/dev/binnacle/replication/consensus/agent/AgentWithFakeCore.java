package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.fake.FakeCore;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.snapshot.SnapshotWorker;
import dev.binnacle.replication.storage.ProposalHeader;
import java.util.List;

/** The consensus agent of member 1, among three voters. A tick takes 50 ms, and an election timeout 20 ticks. */
final class AgentWithFakeCore {
    final BareReplica node = new BareReplica();
    final FakeCore core = node.core;
    final ConsensusClient<Long> client = node.context.consensus();
    final ConsensusAgent agent = new ConsensusAgent(
            node.context,
            core,
            node.pendingProposals(),
            new SnapshotWorker(node.context, node.context.newWorker("snapshot"), node.log.recovered(), () -> true));

    AgentWithFakeCore() {
        node.start(agent);
        node.addMembers(Members.voters(1, 2, 3));
        node.context.peers().setMembers(Members.voters(1, 2, 3), id -> false);
        node.transport.connect(2, 3);
    }

    void offer(Input input) {
        node.context.inbox().offerInput(input);
        node.clock.settle();
    }

    /** The core has these outputs now. */
    void emit(Output... outputs) {
        core.outputs.addAll(List.of(outputs));
        offer(new Input.SnapshotUnavailable(0));
    }

    /** @param leaderId 0 for none */
    void elect(long leaderId) {
        RoleName role = leaderId == 1 ? RoleName.LEADER : RoleName.FOLLOWER;
        long term = node.context.state().leadership().term() + 1;
        emit(new Output.Transition(RoleName.CANDIDATE, role, term, leaderId, "test"));
    }

    /** The entry that follows those of the members. */
    static Entry fourthEntry(int sizeBytes) {
        byte[] command = new byte[sizeBytes];
        return new Entry(4, 1, EntryKind.COMMAND, ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, command));
    }
}
