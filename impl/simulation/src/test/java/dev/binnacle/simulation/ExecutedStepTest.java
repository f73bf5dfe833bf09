package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.seeds.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The executor with which the core is proved agrees with the JVM on whole steps of simulated members. A step is
 * compared if no earlier one had the same kind of input, the same role, and the same kinds of output.
 */
@Tag("full")
class ExecutedStepTest {
    private static final int SEED_COUNT_MAX = 300;

    private final Set<List<Object>> comparedCases = new HashSet<>();
    private final Set<String> comparedKinds = new TreeSet<>();

    @Test
    void the_steps_of_one_run_agree() {
        compareRun(1);

        assertThat(comparedKinds)
                .contains("Tick", "VoteReply", "Proposed", "AppendRequest", "AppendReply", "Persisted");
    }

    @Test
    void every_kind_of_step_agrees() {
        List<String> kinds = Stream.of(Input.class, Message.class)
                .flatMap(type -> Arrays.stream(type.getPermittedSubclasses()))
                .filter(kind -> kind != Input.Received.class)
                .map(Class::getSimpleName)
                .toList();

        compareStepsThatFewRunsHave();
        for (int run = 1; run <= SEED_COUNT_MAX && !comparedKinds.containsAll(kinds); run++) {
            compareRun(Seeds.of(run));
        }

        assertThat(comparedKinds).containsAll(kinds);
    }

    @Test
    void a_field_that_differs_is_named() {
        Consensus core = newCore(List.of(1L, 2L));

        var step = new ExecutedStep(core, new Input.Tick());

        assertThatThrownBy(() -> step.assertSameAs(core, List.of()))
                .hasMessage("core.node.electionTimer.elapsedTicks is 0 in the JVM, and 1 in the executor");
    }

    private static Consensus newCore(List<Long> voters) {
        var config = new RaftConfig(1, 1, new RaftConfig.Timing(1, 10, 10), RaftConfig.Limits.DEFAULT, true, true);
        var snapshot = new SnapshotMeta(0, 0, new Membership(voters, List.of()));
        return RaftCore.start(config, HardState.INITIAL, snapshot, List.of(), 0);
    }

    /** A leader gets a forwarded change, and a follower cannot store or restore a snapshot. */
    private void compareStepsThatFewRunsHave() {
        var header = new Message.Header(1, 2, 1);
        var change = new ConfigurationChange(ConfigurationChange.Kind.ADD_LEARNER, 2, new byte[0]);
        Stream.of(
                        new Input.Tick(),
                        new Input.Persisted(1),
                        new Input.Persisted(2),
                        new Input.Received(new Message.ForwardedChange(header, change)))
                .forEach(comparing(() -> newCore(List.of(1L))));
        var meta = new SnapshotMeta(5, 1, new Membership(List.of(1L, 2L), List.of()));
        Stream.of(
                        new Input.Received(new Message.SnapshotChunk(header, meta, 0, new byte[3], true)),
                        new Input.Persisted(1),
                        new Input.SnapshotChunkStored(meta, 3),
                        new Input.SnapshotRestoreFailed(meta))
                .forEach(comparing(() -> newCore(List.of(1L, 2L))));
        Stream.of(
                        new Input.Received(new Message.SnapshotChunk(header, meta, 0, new byte[3], false)),
                        new Input.Persisted(1),
                        new Input.SnapshotStoreFailed(meta))
                .forEach(comparing(() -> newCore(List.of(1L, 2L))));
    }

    private void compareRun(long seed) {
        SimulationResult result = Simulation.runWithShadows(
                seed,
                (config, log, appliedIndex) -> comparing(
                        () -> RaftCore.start(config, log.hardState(), log.snapshot(), log.entries(), appliedIndex)));
        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    /** One core takes each step first. The other still has the state before the step, for the executor. */
    private Consumer<Input> comparing(Supplier<Consensus> cores) {
        Consensus ahead = cores.get();
        Consensus behind = cores.get();
        return input -> {
            List<Output> outputs = new ArrayList<>();
            ahead.step(input, outputs::add);
            String kind = kindOf(input instanceof Input.Received received ? received.message() : input);
            List<String> outputKinds = outputs.stream()
                    .map(output -> kindOf(output instanceof Output.Send send ? send.message() : output))
                    .distinct()
                    .toList();
            if (comparedCases.add(List.of(kind, behind.status().role(), outputKinds))) {
                new ExecutedStep(behind, input).assertSameAs(ahead, outputs);
                comparedKinds.add(kind);
            }
            behind.step(input, output -> {});
        };
    }

    private static String kindOf(Object object) {
        return object.getClass().getSimpleName();
    }
}
