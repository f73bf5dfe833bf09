package dev.binnacle.replication.consensus;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.runtime.Clock;
import java.util.Map;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.JJ_Result;

/** A reader always sees role, term and leader of the same moment. */
@JCStressTest
@Outcome(
        id = {"1, 0", "2, 9"},
        expect = Expect.ACCEPTABLE,
        desc = "before or after the change")
@Outcome(expect = Expect.FORBIDDEN, desc = "the term of one moment and the leader of another")
@State
public class ConsensusStateStress {
    private static final Clock STOPPED_CLOCK = new Clock() {
        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long wallTimeMs() {
            return 0;
        }
    };

    private final ConsensusState state = new ConsensusState(new RaftStatus(
            RoleName.FOLLOWER,
            new HardState(1, HardState.NONE, 0),
            HardState.NONE,
            new RaftStatus.Positions(1, 0, 0, 0),
            Membership.EMPTY,
            Map.of()), STOPPED_CLOCK, id -> id);

    @Actor
    public void consensus() {
        state.setLeadership(new Output.Transition(RoleName.FOLLOWER, RoleName.FOLLOWER, 2, 9, "message from a leader"));
    }

    @Actor
    public void reader(JJ_Result result) {
        LeadershipStatus leadership = state.leadership();
        result.r1 = leadership.term();
        result.r2 = leadership.leaderId();
    }
}
