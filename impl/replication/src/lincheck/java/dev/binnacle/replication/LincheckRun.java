package dev.binnacle.replication;

import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.runtime.AgentQueue;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.statemachine.request.RequestFailure;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;

/**
 * Checks with Lincheck that the data structures shared by the threads of a member are linearizable, in every
 * interleaving of small programs.
 */
public final class LincheckRun {
    private static final int SCENARIOS = 20;
    private static final int SCHEDULES = 300;

    private LincheckRun() {}

    public static void main(String[] arguments) {
        check(SharedQueue.class);
        check(SharedPendingProposals.class);
        System.out.println("Lincheck: agent queues and pending proposals are linearizable");
    }

    /** Throws an exception with the program and its schedule if the structure is not linearizable. */
    private static void check(Class<?> structure) {
        new ModelCheckingOptions()
                .iterations(SCENARIOS)
                .invocationsPerIteration(SCHEDULES)
                .threads(2)
                .actorsPerThread(3)
                .check(structure);
    }

    /** Many producers, one consumer. */
    public static final class SharedQueue {
        private final AgentQueue<Integer> queue = new AgentQueue<>(2, new WakeupSignal());

        @Operation
        public boolean offer(int item) {
            return queue.offer(item);
        }

        @Operation(nonParallelGroup = "consumer")
        public int drainOne() {
            int[] seen = {0};
            queue.drain(item -> seen[0] = item, 1);
            return seen[0];
        }
    }

    /**
     * Proposals are registered by any thread and removed once. Two are registered from the start; the sequence number
     * of another is known only to the thread that registered it, so {@code take} does not use it.
     */
    public static final class SharedPendingProposals {
        private static final int INITIAL_COUNT = 2;

        private final PendingProposals<?> pendingProposals = new PendingProposals<>(1, 0, 1 << 16);

        public SharedPendingProposals() {
            for (int i = 0; i < INITIAL_COUNT; i++) {
                register();
            }
        }

        @Operation
        public long register() {
            return pendingProposals.register((response, failure) -> {}, 0);
        }

        @Operation
        public boolean take(int sequence) {
            return pendingProposals.fail(Math.floorMod(sequence, INITIAL_COUNT), RequestFailure.TIMEOUT);
        }

        @Operation
        public boolean registerAndTake() {
            return pendingProposals.fail(register(), RequestFailure.TIMEOUT);
        }
    }
}
