package dev.binnacle.node.consensus;

import dev.binnacle.node.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Requests that only the leader serves, on the member that received them. They wait for a leader, and start again when
 * it changes or cannot be reached, until the request timeout ends. So the leader may execute a request twice.
 */
public final class LeaderRequests {
    /** After these failures another attempt can succeed. */
    private static final Set<RequestFailure> TEMPORARY_FAILURES = EnumSet.of(
            RequestFailure.NO_LEADER,
            RequestFailure.NOT_LEADER,
            RequestFailure.LEADER_CHANGED,
            RequestFailure.TIMEOUT_CONNECTION_LOST,
            RequestFailure.TOO_MANY_REQUESTS);

    private final ConsensusState state;
    private final RequestDeadlines deadlines;
    private final AtomicLong nextNumber = new AtomicLong();
    // By number, so that their order does not depend on addresses in memory.
    private final Map<Long, LeaderRequest<?>> pending = new ConcurrentHashMap<>();

    public LeaderRequests(ConsensusState state, RequestDeadlines deadlines) {
        this.state = state;
        this.deadlines = deadlines;
    }

    /** Executes a request if this member is the leader, and sends it to the leader otherwise. */
    public interface Attempt<T> {
        /** @param leadership has a leader */
        void run(LeadershipStatus leadership, ResponseCallback<T> callback);
    }

    /** Any thread. */
    public <T> void run(Attempt<T> attempt, ResponseCallback<T> callback) {
        LeaderRequest<T> request = new LeaderRequest<>(attempt, callback, deadlines.nextNs());
        pending.put(request.id, request);
        request.start();
    }

    /** Starts all requests again: the answers of the old leader may never come. */
    public void onLeaderChange() {
        pending.values().forEach(LeaderRequest::start);
    }

    /** Starts requests again whose last attempt failed, and fails those whose deadline has passed. */
    public void retryAndExpire(long nowNs) {
        for (LeaderRequest<?> request : pending.values()) {
            if (request.deadlineNs - nowNs <= 0) {
                request.complete(
                        null, state.leadership().isLeaderKnown() ? RequestFailure.TIMEOUT : RequestFailure.NO_LEADER);
            } else if (request.hasFailed) {
                request.start();
            }
        }
    }

    private final class LeaderRequest<T> {
        private final long id = nextNumber.getAndIncrement();
        private final Attempt<T> attempt;
        private final ResponseCallback<T> callback;
        private final long deadlineNs;
        private final AtomicInteger attemptCount = new AtomicInteger();
        private volatile boolean hasFailed;

        LeaderRequest(Attempt<T> attempt, ResponseCallback<T> callback, long deadlineNs) {
            this.attempt = attempt;
            this.callback = callback;
            this.deadlineNs = deadlineNs;
        }

        void start() {
            int number = attemptCount.incrementAndGet();
            hasFailed = false;
            LeadershipStatus leadership = state.leadership();
            if (leadership.isLeaderKnown()) {
                attempt.run(leadership, (value, failure) -> onResult(number, value, failure));
            }
        }

        private void onResult(int number, @Nullable T value, @Nullable RequestFailure failure) {
            if (failure == null || !TEMPORARY_FAILURES.contains(failure)) {
                complete(value, failure);
            } else if (number == attemptCount.get()) {
                hasFailed = true;
            }
        }

        void complete(@Nullable T value, @Nullable RequestFailure failure) {
            if (pending.remove(id) != null) {
                callback.accept(value, failure);
            }
        }
    }
}
