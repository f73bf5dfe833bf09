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
        switch (output) {
            case Output.Persist persist -> {
                lastPersistId = persist.persistId();
                if (!isDiskPaused) {
                    inputs.add(new Input.Persisted(lastPersistId));
                }
            }
            case Output.Apply(var entries) ->
                inputs.add(new Input.Applied(entries.getLast().index()));
            case Output.Send(var message) -> {
                long to = message.to();
                if (to != 3 || showsThird) {
                    lines.add(describe(message) + (to == 2 ? "" : " to " + to));
                }
            }
            case Output.MembershipChanged _ -> {}
            case Output.ServeRead _,
                    Output.ReadFailed _,
                    Output.ProposalsDropped _,
                    Output.ChangeDropped _,
                    Output.Transition _,
                    Output.ReadEntries _,
                    Output.ReadSnapshotChunk _,
                    Output.StoreSnapshotChunk _,
                    Output.RestoreSnapshot _,
                    Output.LogLost _,
                    Output.ImpossibleMessage _ -> lines.add(describe(output));
        }
    }

    private static String describe(Output output) {
        return switch (output) {
            case Output.Transition transition ->
                transition.to() + (transition.leaderId() == 0 ? "" : " of " + transition.leaderId());
            case Output.ReadEntries read -> "read entries " + read.fromIndex() + ".." + read.throughIndex();
            case Output.ReadSnapshotChunk read -> "read chunk " + read.snapshotIndex() + "@" + read.offset();
            case Output.StoreSnapshotChunk store ->
                "store chunk " + store.meta().index() + "@" + store.offset();
            case Output.RestoreSnapshot restore -> "restore " + restore.meta().index();
            case Output.ProposalsDropped dropped -> dropped.payloads().size() + " dropped: " + dropped.reason();
            case Output.ChangeDropped dropped -> "change dropped: " + dropped.reason();
            case Output.ServeRead read -> "serve " + read.readId() + " at " + read.index();
            case Output.ReadFailed read -> "fail " + read.readId() + ": " + read.reason();
            case Output.Persist _,
                    Output.Send _,
                    Output.Apply _,
                    Output.MembershipChanged _,
                    Output.LogLost _,
                    Output.ImpossibleMessage _ -> output.toString();
        };
    }

    private static String describe(Message message) {
        return switch (message) {
            case Message.AppendRequest request ->
                "append " + request.previousIndex() + "+" + request.entries().size();
            case Message.AppendReply reply -> (reply.isAccepted() ? "accept " : "reject ") + reply.index();
            case Message.SnapshotChunk chunk -> "chunk " + chunk.meta().index() + "@" + chunk.offset();
            case Message.SnapshotReply reply ->
                reply.isRestored() ? "restored " + reply.snapshotIndex() : "stored " + reply.nextOffset();
            case Message.VoteReply reply -> reply.isGranted() ? "grant" : "refuse";
            case Message.ReadIndexReply reply -> "index " + reply.index() + " for " + reply.readId();
            case Message.ForwardedProposals forwarded ->
                "forward " + forwarded.payloads().size();
            case Message.VoteRequest _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _ -> message.getClass().getSimpleName();
        };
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
