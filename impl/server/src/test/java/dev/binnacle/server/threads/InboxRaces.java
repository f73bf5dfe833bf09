package dev.binnacle.server.threads;

import static dev.binnacle.server.threads.Clients.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.replication.consensus.AppliedProposal;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.ProposalResult;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.EventLoopAgentRunner;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/** The hand-off from client threads to the consensus thread. The test takes the place of the Raft core. */
final class InboxRaces {
    private static final int CAPACITY = 2;

    private final WakeupSignal signal = new WakeupSignal();
    private final ConsensusInbox inbox = new ConsensusInbox(CAPACITY, signal);
    private final PendingProposals<StoreResponse> pending = new PendingProposals<>(1, 0, 2 * CAPACITY);
    private final ConsensusClient<StoreResponse> client =
            new ConsensusClient<>(pending, inbox, () -> false, new SystemClock(), 0);
    private final List<Integer> proposed = new ArrayList<>(); // owned by the consensus thread

    void each_write_is_either_proposed_once_and_answered_or_refused_and_never_proposed() {
        ScheduledExecutorService loop = new ThreadScheduler().newExecutor("peers");
        ConsensusInbox.Handler core = new AnsweringCore();
        AgentRunner runner =
                new EventLoopAgentRunner(loop, new SystemClock(), signal, e -> {}, () -> inbox.drain(core, CAPACITY));
        runner.start();

        List<CompletableFuture<StoreResponse>> answers = List.of(write(0), write(1), write(2));

        List<Integer> acknowledged = new ArrayList<>();
        for (int number = 0; number < answers.size(); number++) {
            Object answer =
                    await("the answer", answers.get(number).handle((value, e) -> e == null ? value : e.getMessage()));
            if (answer instanceof StoreResponse response) {
                assertThat(response.revision())
                        .as("the answer belongs to this write")
                        .isEqualTo(number);
                acknowledged.add(number);
            } else {
                assertThat(answer).isEqualTo(RequestFailure.TOO_MANY_REQUESTS.toString());
            }
        }
        // No later write wakes the consensus thread for one of these, and each comes while that thread goes to sleep.
        for (int number = answers.size(); number < 2 * answers.size(); number++) {
            CompletableFuture<StoreResponse> answer = new CompletableFuture<>();
            client.replicate(new byte[] {(byte) number}, Clients.callbackOf(answer));
            acknowledged.add((int) await("the answer", answer).revision());
        }
        await("the stop", runner.stop());
        loop.shutdown();
        assertThat(proposed).containsExactlyInAnyOrderElementsOf(acknowledged).hasSizeGreaterThanOrEqualTo(CAPACITY);
    }

    void a_write_that_is_applied_as_it_times_out_is_answered_once() {
        CompletableFuture<StoreResponse> answer = new CompletableFuture<>();
        client.replicate(new byte[] {0}, Clients.callbackOf(answer));

        var timer = Clients.onNewThread(
                () -> pending.expire(new SystemClock().nowNs(), (ns, was) -> RequestFailure.TIMEOUT));
        inbox.drain(new AnsweringCore(), 1);

        await("the timer", timer);
        assertThat(answer).isDone();
    }

    private CompletableFuture<StoreResponse> write(int number) {
        CompletableFuture<StoreResponse> answer = new CompletableFuture<>();
        new Thread(() -> client.replicate(new byte[] {(byte) number}, Clients.callbackOf(answer))).start();
        return answer;
    }

    /** Answers each proposal with its number as the revision. */
    private final class AnsweringCore implements ConsensusInbox.Handler {
        @Override
        public void onProposal(byte[] payload) {
            int number = payload[ProposalHeader.SIZE_BYTES];
            proposed.add(number);
            var result = new ProposalResult<>(new StoreResponse(number, new Result.Done()), List.of(), null);
            pending.answer(new AppliedProposal<>(1, pending.memberId(), ProposalHeader.sequence(payload), result), 1);
        }

        @Override
        public void onProposalInTerm(long term, byte[] payload) {}

        @Override
        public void onRead(ReadRequest request) {}

        @Override
        public void onMembershipChange(ConfigurationChange change) {}

        @Override
        public void onInput(Input input) {}

        @Override
        public void onStatusRequest(Runnable whenPublished) {}
    }
}
