package dev.binnacle.replication.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstElectionTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "2, 16"})
    void the_election_timer_advances_only_with_connections_to_the_others(int connectedCount, int tickCount) {
        ConsensusInbox inbox = new ConsensusInbox(1 << 10, new WakeupSignal());
        ConsensusState state = new ConsensusState(
                new RaftStatus(
                        RoleName.FOLLOWER,
                        HardState.INITIAL,
                        HardState.NONE,
                        new RaftStatus.Positions(1, 3, 3, 3),
                        new Membership(List.of(1L, 2L, 3L), List.of()),
                        Map.of()),
                new ManualClock(),
                id -> id);
        FirstElection election = new FirstElection(inbox, state, () -> connectedCount, 40, 16);
        TickCounter counter = new TickCounter();

        assertThat(election.check(0)).as("must be checked again").isEqualTo(tickCount == 0);
        inbox.drain(counter, 100);

        assertThat(counter.count).isEqualTo(tickCount);
    }

    private static final class TickCounter implements ConsensusInbox.Handler {
        private int count;

        @Override
        public void onInput(Input input) {
            count += input instanceof Input.Tick ? 1 : 0;
        }

        @Override
        public void onProposal(byte[] payload) {}

        @Override
        public void onProposalInTerm(long term, byte[] payload) {}

        @Override
        public void onStatusRequest(Runnable whenPublished) {}

        @Override
        public void onRead(ReadRequest request) {}

        @Override
        public void onMembershipChange(ConfigurationChange change) {}
    }
}
