package dev.binnacle.replication.counter;

import dev.binnacle.replication.Application;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.Replica;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves a counter. A request is a line {@code ID VERB [ARGUMENT]}, and its reply is {@code ID VALUE-OR-FAILURE}. */
final class CounterApplication implements Application<CounterDatabase> {
    private final Consumer<String> replies;
    private volatile @Nullable Calls accepting;

    private record Calls(CounterMachine machine, Replica<Long> replica) {
        void serve(String verb, String argument, ResponseCallback<Long> reply) {
            ResponseCallback<List<ClusterMember>> countVoters = (members, failure) -> reply.accept(
                    members == null
                            ? null
                            : members.stream()
                                    .filter(member -> !member.isLearner())
                                    .count(),
                    failure);
            ConsensusClient<Long> consensus = replica.context().consensus();
            switch (verb) {
                case "increment" -> consensus.replicate(new byte[] {'+'}, reply);
                case "read" ->
                    consensus.read(
                            (applied, failure) -> reply.accept(failure == null ? machine.value() : null, failure));
                case "snapshots" -> reply.succeed(machine.installedCount());
                case "id" -> reply.succeed(replica.context().memberId());
                case "leader" ->
                    reply.succeed(replica.context().state().leadership().leaderId());
                case "generation" ->
                    reply.succeed((long) replica.dataDir().get().generation());
                case "add" ->
                    replica.membership()
                            .addMember(
                                    List.of(argument),
                                    false,
                                    (added, failure) ->
                                            countVoters.accept(added == null ? null : added.members(), failure));
                case "remove" -> replica.membership().removeMember(Long.parseLong(argument), countVoters);
                default -> throw new IllegalArgumentException("unknown request: " + verb);
            }
        }
    }

    CounterApplication(Consumer<String> replies) {
        this.replies = replies;
    }

    @Override
    public Instance<Long> open(CounterDatabase database, MetricFactory metrics) {
        CounterMachine machine = new CounterMachine(database);
        return new Instance<>(machine, replica -> () -> portFor(new Calls(machine, replica)));
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason) {
        return portFor(null);
    }

    private ClientPort portFor(@Nullable Calls calls) {
        return new ClientPort() {
            @Override
            public void acceptCalls() {
                accepting = calls;
            }

            @Override
            public CompletionStage<Void> stop(Duration gracePeriod) {
                accepting = null;
                return CompletableFuture.completedFuture(null);
            }
        };
    }

    void onRequest(String line) {
        String[] words = line.split(" ", 3);
        ResponseCallback<Long> reply =
                (value, failure) -> replies.accept(words[0] + " " + (failure == null ? value : failure));
        Calls calls = accepting;
        if (calls == null) {
            reply.fail(RequestFailure.STOPPED);
        } else {
            calls.serve(words[1], words[words.length - 1], reply);
        }
    }
}
