package dev.binnacle.node.apply;

import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Linearizable reads whose read index is not applied yet. Store thread only. */
final class WaitingReads {
    private final PriorityQueue<Round> rounds = new PriorityQueue<>(Comparator.comparingLong(Round::index));

    /** The reads that share a read index. */
    private record Round(long index, List<ReadRequest> requests) {}

    void add(long index, List<ReadRequest> requests) {
        rounds.add(new Round(index, requests));
    }

    /**
     * Completes the reads up to {@code appliedIndex} with {@code view}, and fails the following ones whose deadline has
     * passed.
     */
    void serve(long appliedIndex, View view, long nowNs) {
        Round next;
        while ((next = rounds.peek()) != null && next.index <= appliedIndex) {
            rounds.remove();
            next.requests.forEach(request -> request.callback().succeed(view));
        }
        while (next != null && next.requests.get(0).deadlineNs() - nowNs <= 0) {
            rounds.remove();
            next.requests.forEach(request -> request.callback().fail(RequestFailure.TIMEOUT));
            next = rounds.peek();
        }
    }

    void failAll(RequestFailure failure) {
        rounds.forEach(
                round -> round.requests.forEach(request -> request.callback().fail(failure)));
    }
}
