package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Linearizable reads that wait for a read index (Raft thesis §6.4). The result of a round counts for every read that
 * arrived before the round began, so a lost round needs nothing but a new one. Consensus thread only.
 */
final class ReadQueue {
    /** Returned by {@link #startRound} when no read needs a round. */
    static final long NO_ROUND = 0;

    /** A round without a result is repeated after this time, as in etcd. */
    private static final long RETRY_NS = 500_000_000L;

    private final WaitingList<Read> waiting;
    private long nextReadId = NO_ROUND + 1;
    private long lastRoundNs;
    private boolean needsRound;

    /** @param firstReadId of the first round that begins after the request has arrived */
    private record Read(long firstReadId, ReadRequest request) {}

    ReadQueue(Timers timers, int countMax) {
        this.waiting = new WaitingList<>(
                timers, countMax, read -> read.request.callback().fail(RequestFailure.TIMEOUT));
    }

    void add(ReadRequest request) {
        if (waiting.add(new Read(nextReadId, request), request.deadlineNs()) == WaitingList.FULL) {
            request.callback().fail(RequestFailure.TOO_MANY_REQUESTS);
        } else {
            needsRound = true;
        }
    }

    /** Starts one round for all reads; returns its id. */
    long startRound(long nowNs) {
        if (!needsRound) {
            return NO_ROUND;
        }
        needsRound = false;
        lastRoundNs = nowNs;
        return nextReadId++;
    }

    /** Removes the reads that arrived before a round began, the oldest first. */
    List<ReadRequest> remove(long readId) {
        Invariant.check(readId < nextReadId, "only a round that has begun has a result");
        List<ReadRequest> requests = new ArrayList<>();
        Predicate<Read> isServed = read -> read.firstReadId <= readId;
        for (Read read = waiting.pollIf(isServed); read != null; read = waiting.pollIf(isServed)) {
            requests.add(read.request);
        }
        return requests;
    }

    void fail(long readId, RequestFailure failure) {
        remove(readId).forEach(request -> request.callback().fail(failure));
    }

    /** The last round may have been lost with its leader or in the network, or may have found no leader. */
    void retryStale(long nowNs) {
        if (nowNs - lastRoundNs >= RETRY_NS) {
            retry();
        }
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    void retry() {
        needsRound = !waiting.isEmpty();
    }

    void failAll(RequestFailure failure) {
        waiting.removeAll(read -> read.request.callback().fail(failure));
    }
}
