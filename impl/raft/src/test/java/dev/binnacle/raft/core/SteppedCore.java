package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendAccepted;
import static dev.binnacle.raft.core.Messages.voteGranted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Member 1, which starts in term 1 from a snapshot of entry 10. Unlike with a {@link TestNode}, the test gives the
 * results of all requests but those to persist and apply. An election timeout has exactly ten ticks.
 */
final class SteppedCore {
    static final Membership THREE = new Membership(List.of(1L, 2L, 3L), List.of());

    /** Messages to member 3 are left out of the results of a step unless this is set. */
    boolean showsThird;

    boolean isDiskPaused;

    private final Consensus core;
    private long lastPersistId;

    SteppedCore(RaftConfig.Limits limits, Membership membership, boolean usesPreVote) {
        RaftConfig config = new RaftConfig(1, 7, new RaftConfig.Timing(2, 10, 1), limits, usesPreVote, true);
        core = RaftCore.start(config, new HardState(1, 0, 10), new SnapshotMeta(10, 1, membership), List.of(), 10);
    }

    static SteppedCore follower() {
        return new SteppedCore(TestNode.LIMITS, THREE, false);
    }

    /** The leader of term 2, whose entry 11 nobody has acknowledged. */
    static SteppedCore newLeader(RaftConfig.Limits limits, Membership membership) {
        SteppedCore leader = new SteppedCore(limits, membership, false);
        leader.tick(10);
        leader.receive(voteGranted(2, 2));
        assertThat(leader.status().role()).isEqualTo(RoleName.LEADER);
        return leader;
    }

    /** The leader of term 2, whose entry 11 all have acknowledged. */
    static SteppedCore leader(RaftConfig.Limits limits) {
        SteppedCore leader = newLeader(limits, THREE);
        leader.receive(appendAccepted(2, 2, 11));
        leader.receive(appendAccepted(2, 3, 11));
        return leader;
    }

    RaftStatus status() {
        return core.status();
    }

    /** Returns a line for each output that the test has to judge or to answer. */
    List<String> step(Input input) {
        List<String> lines = new ArrayList<>();
        Queue<Input> inputs = new ArrayDeque<>(List.of(input));
        while (!inputs.isEmpty()) {
            core.step(inputs.remove(), output -> onOutput(output, inputs, lines));
        }
        return lines;
    }

    private void onOutput(Output output, Queue<Input> inputs, List<String> lines) {
        if (output instanceof Output.Persist persist) {
            lastPersistId = persist.persistId();
            if (!isDiskPaused) {
                inputs.add(new Input.Persisted(lastPersistId));
            }
        } else if (output instanceof Output.Apply apply) {
            inputs.add(new Input.Applied(
                    apply.entries().get(apply.entries().size() - 1).index()));
        } else if (output instanceof Output.Send send) {
            long to = send.message().to();
            if (to != 3 || showsThird) {
                lines.add(describe(send.message()) + (to == 2 ? "" : " to " + to));
            }
        } else if (!(output instanceof Output.MembershipChanged)) {
            lines.add(describe(output));
        }
    }

    private static String describe(Output output) {
        if (output instanceof Output.Transition transition) {
            return transition.to() + (transition.leaderId() == 0 ? "" : " of " + transition.leaderId());
        } else if (output instanceof Output.ReadEntries read) {
            return "read entries " + read.fromIndex() + ".." + read.throughIndex();
        } else if (output instanceof Output.ReadSnapshotChunk read) {
            return "read chunk " + read.snapshotIndex() + "@" + read.offset();
        } else if (output instanceof Output.StoreSnapshotChunk store) {
            return "store chunk " + store.meta().index() + "@" + store.offset();
        } else if (output instanceof Output.RestoreSnapshot restore) {
            return "restore " + restore.meta().index();
        } else if (output instanceof Output.ProposalsDropped dropped) {
            return dropped.payloads().size() + " dropped: " + dropped.reason();
        } else if (output instanceof Output.ChangeDropped dropped) {
            return "change dropped: " + dropped.reason();
        } else if (output instanceof Output.ServeRead read) {
            return "serve " + read.readId() + " at " + read.index();
        } else if (output instanceof Output.ReadFailed read) {
            return "fail " + read.readId() + ": " + read.reason();
        }
        return output.toString();
    }

    private static String describe(Message message) {
        if (message instanceof Message.AppendRequest request) {
            return "append " + request.previousIndex() + "+" + request.entries().size();
        } else if (message instanceof Message.AppendReply reply) {
            return (reply.isAccepted() ? "accept " : "reject ") + reply.index();
        } else if (message instanceof Message.SnapshotChunk chunk) {
            return "chunk " + chunk.meta().index() + "@" + chunk.offset();
        } else if (message instanceof Message.SnapshotReply reply) {
            return reply.isRestored() ? "restored " + reply.snapshotIndex() : "stored " + reply.nextOffset();
        } else if (message instanceof Message.VoteReply reply) {
            return reply.isGranted() ? "grant" : "refuse";
        } else if (message instanceof Message.ReadIndexReply reply) {
            return "index " + reply.index() + " for " + reply.readId();
        } else if (message instanceof Message.ForwardedProposals forwarded) {
            return "forward " + forwarded.payloads().size();
        }
        return message.getClass().getSimpleName();
    }

    List<String> receive(Message message) {
        return step(new Input.Received(message));
    }

    List<String> tick(int count) {
        return Stream.generate(Input.Tick::new)
                .limit(count)
                .flatMap(tick -> step(tick).stream())
                .toList();
    }

    /** Each entry has 24 bytes beside its payload. */
    List<String> propose(int... payloadBytes) {
        return step(new Input.Proposed(
                Arrays.stream(payloadBytes).mapToObj(byte[]::new).toList()));
    }

    List<String> resumeDisk() {
        isDiskPaused = false;
        return step(new Input.Persisted(lastPersistId));
    }

    void compactThrough(long index) {
        step(new Input.SnapshotTaken(new SnapshotMeta(index, 2, THREE), index));
    }
}
