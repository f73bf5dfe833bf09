package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Inputs that arrive after the member's state has moved on in a way that their sender could not know. */
class LateInputTest {
    private static final Membership VOTERS = new Membership(List.of(1L, 2L, 3L), List.of());
    private static final List<Entry> LOG = Messages.log(1, 1, 1);

    private final List<Output> outputs = new ArrayList<>();

    /** It keeps no applied entry in memory. */
    private Consensus preCandidate(long appliedIndex) {
        var config =
                new RaftConfig(1, 1, TestNode.TIMING, new RaftConfig.Limits(200, 4, 1_000, 4, 4_000, 0), true, true);
        Consensus core = RaftCore.start(
                config,
                new HardState(1, HardState.NONE, appliedIndex),
                new SnapshotMeta(0, 0, VOTERS),
                LOG,
                appliedIndex);
        while (core.status().role() != RoleName.PRE_CANDIDATE) {
            core.step(new Input.Tick(), outputs::add);
        }
        return core;
    }

    private void receive(Consensus core, Message message) {
        core.step(new Input.Received(message), outputs::add);
    }

    @Test
    void a_pre_vote_from_before_a_restart_brings_no_commits_of_a_later_term() {
        Consensus core = preCandidate(0);

        receive(core, new Message.VoteReply(new Message.Header(6, 2, 1), true, true, 3, 1));

        assertThat(core.status().hardState()).isEqualTo(new HardState(1, HardState.NONE, 0));
    }

    @Test
    void entries_from_the_disk_are_not_sent_if_the_entry_before_them_was_compacted_during_the_read() {
        Consensus core = preCandidate(3);
        receive(core, new Message.VoteReply(new Message.Header(2, 2, 1), true, true, 0, 0));
        core.step(new Input.Persisted(1), outputs::add);
        receive(core, new Message.VoteReply(new Message.Header(2, 2, 1), true, false, 0, 0));
        receive(core, new Message.AppendReply(new Message.Header(2, 2, 1), false, 3, 1, 1, 0));
        assertThat(outputs).contains(new Output.ReadEntries(2, 2, 3, 200));
        core.step(new Input.SnapshotTaken(new SnapshotMeta(3, 1, VOTERS), 2), outputs::add);
        outputs.clear();

        core.step(new Input.EntriesRead(2, 2, LOG.subList(1, 3)), outputs::add);

        assertThat(outputs).singleElement().isInstanceOf(Output.ReadSnapshotChunk.class);
    }
}
