package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.client.ReadGate;
import dev.binnacle.raft.client.ReadGate.ReadIndex;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads that wait for a read index (Raft thesis §6.4). The {@link ReadGate} decides for which of them
 * the result of a round counts. A lost round needs nothing but a new one. Consensus thread only.
 */
final class ReadQueue {
    /** A round without a result is repeated after this time, as in etcd. */
    private static final long RETRY_NS = 500_000_000L;

    private final WaitingList<Read> waiting;
    private final ReadGate gate = ReadGate.create();
    private long lastRoundNs;
    private boolean needsRound;

    private record Read(long ticket, ReadRequest request) {}

    ReadQueue(Timers timers, int countMax) {
        this.waiting = new WaitingList<>(
                timers, countMax, read -> read.request.callback().fail(RequestFailure.TIMEOUT));
    }

    ReadGate gate() {
        return gate;
    }

    void add(ReadRequest request) {
        if (waiting.add(new Read(gate.onRead(), request), request.deadlineNs()) == WaitingList.FULL) {
            request.callback().fail(RequestFailure.TOO_MANY_REQUESTS);
        } else {
            needsRound = true;
        }
    }

    /** Starts one round for all reads; returns null if no read needs one. */
    Input.@Nullable ReadRequested startRound(long nowNs) {
        if (!needsRound) {
            return null;
        }
        needsRound = false;
        lastRoundNs = nowNs;
        return gate.startRound();
    }

    /** Removes the reads for which the index counts, the oldest first. */
    List<ReadRequest> removeCoveredBy(ReadIndex index) {
        return removeWhile(read -> index.covers(read.ticket));
    }

    /** Looks only at the oldest reads, because each of many open rounds may fail on its own. */
    private List<ReadRequest> removeWhile(Predicate<Read> isServed) {
        List<ReadRequest> requests = new ArrayList<>();
        for (Read read = waiting.pollIf(isServed); read != null; read = waiting.pollIf(isServed)) {
            requests.add(read.request);
        }
        return requests;
    }

    /** Fails the reads that arrived before this round began. */
    void fail(long round, RequestFailure failure) {
        for (ReadRequest request : removeWhile(read -> read.ticket <= round)) {
            request.callback().fail(failure);
        }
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
