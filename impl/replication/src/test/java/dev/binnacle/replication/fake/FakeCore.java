package dev.binnacle.replication.fake;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.FollowerTerm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Stands for the Raft core: it keeps its inputs, and has the outputs that a test gives it. */
public final class FakeCore implements Consensus {
    public final List<Input> inputs = new ArrayList<>();

    /** The random number with which the core was started. */
    public long seed;

    /** The outputs of the next step. */
    public final Deque<Output> outputs = new ArrayDeque<>();

    /** The read index for the requests of these followers. */
    public final Map<FollowerTerm, Long> confirmedIndexes = new HashMap<>();

    public RaftStatus status = new RaftStatus(
            RoleName.FOLLOWER,
            HardState.INITIAL,
            HardState.NONE,
            new RaftStatus.Positions(1, 0, 0, 0),
            Membership.EMPTY,
            Map.of());

    public <T extends Input> List<T> inputsOf(Class<T> type) {
        return inputs.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void step(Input input, Consumer<? super Output> receiver) {
        inputs.add(input);
        while (!outputs.isEmpty()) {
            receiver.accept(outputs.remove());
        }
    }

    @Override
    public RaftStatus status() {
        return status;
    }

    @Override
    public long readIndexFor(long followerId, long term) {
        return confirmedIndexes.getOrDefault(new FollowerTerm(followerId, term), NOT_CONFIRMED);
    }
}
