package dev.binnacle.replication.fake;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Stands for the Raft core: it keeps its inputs, and has the outputs that a test gives it. */
public final class FakeCore implements Consensus {
    public final List<Input> inputs = new ArrayList<>();

    /** The outputs of the next step. */
    public final Deque<Output> outputs = new ArrayDeque<>();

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
}
