package dev.binnacle.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputTest {
    @Test
    void every_kind_of_output_reaches_the_handler_once() {
        SnapshotMeta meta = new SnapshotMeta(1, 1, Membership.EMPTY);
        Output.RejectionReason reason = Output.RejectionReason.NO_LEADER;
        List<Output> outputs = List.of(
                new Output.Persist(1, null, List.of()),
                new Output.Send(new Message.TimeoutNow(new Message.Header(1, 2, 3))),
                new Output.Apply(List.of()),
                new Output.ServeRead(1, 2),
                new Output.ReadFailed(1, reason),
                new Output.ProposalsDropped(List.of(), reason),
                new Output.ChangeDropped(
                        new ConfigurationChange(ConfigurationChange.Kind.UPDATE, 1, new byte[0]), reason),
                new Output.Transition(RoleName.FOLLOWER, RoleName.CANDIDATE, 1, 0, ""),
                new Output.MembershipChanged(Membership.EMPTY, 1),
                new Output.ReadEntries(2, 1, 1, 1),
                new Output.ReadSnapshotChunk(2, 1, 0, 1),
                new Output.StoreSnapshotChunk(meta, 0, new byte[0], true),
                new Output.RestoreSnapshot(meta),
                new Output.LogLost(2, 1));
        List<Output> handled = new ArrayList<>();

        outputs.forEach(output -> output.deliver(new Collector(handled)));

        assertThat(handled).isEqualTo(outputs);
    }

    private record Collector(List<Output> handled) implements Output.Handler {
        @Override
        public void onPersist(Output.Persist output) {
            handled.add(output);
        }

        @Override
        public void onSend(Output.Send output) {
            handled.add(output);
        }

        @Override
        public void onApply(Output.Apply output) {
            handled.add(output);
        }

        @Override
        public void onServeRead(Output.ServeRead output) {
            handled.add(output);
        }

        @Override
        public void onReadFailed(Output.ReadFailed output) {
            handled.add(output);
        }

        @Override
        public void onProposalsDropped(Output.ProposalsDropped output) {
            handled.add(output);
        }

        @Override
        public void onChangeDropped(Output.ChangeDropped output) {
            handled.add(output);
        }

        @Override
        public void onTransition(Output.Transition output) {
            handled.add(output);
        }

        @Override
        public void onMembershipChanged(Output.MembershipChanged output) {
            handled.add(output);
        }

        @Override
        public void onReadEntries(Output.ReadEntries output) {
            handled.add(output);
        }

        @Override
        public void onReadSnapshotChunk(Output.ReadSnapshotChunk output) {
            handled.add(output);
        }

        @Override
        public void onStoreSnapshotChunk(Output.StoreSnapshotChunk output) {
            handled.add(output);
        }

        @Override
        public void onRestoreSnapshot(Output.RestoreSnapshot output) {
            handled.add(output);
        }

        @Override
        public void onLogLost(Output.LogLost output) {
            handled.add(output);
        }
    }
}
