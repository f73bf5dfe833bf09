package dev.binnacle.replication.consensus;

import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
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
    private final Timers timers;
    private final long requestTimeoutNs;
    private final WaitingList<LeaderRequest<?>> pending;

    /** @param countMax further requests are refused */
    public LeaderRequests(ConsensusState state, Timers timers, long requestTimeoutNs, int countMax) {
        this.state = state;
        this.timers = timers;
        this.requestTimeoutNs = requestTimeoutNs;
        this.pending = new WaitingList<>(
                timers,
                countMax,
                request -> request.callback.fail(
                        state.leadership().isLeaderKnown() ? RequestFailure.TIMEOUT : RequestFailure.NO_LEADER));
        // The answers of the old leader may never come. The consensus thread has no time to start all requests again.
        state.addListener((before, now) -> timers.after(Duration.ZERO, () -> pending.forEach(LeaderRequest::start)));
    }

    /** Executes a request if this member is the leader, and sends it to the leader otherwise. */
    public interface Attempt<T> {
        /** @param leadership has a leader */
        void run(LeadershipStatus leadership, ResponseCallback<T> callback);
    }

    /** Any thread. */
    public <T> void run(Attempt<T> attempt, ResponseCallback<T> callback) {
        LeaderRequest<T> request = new LeaderRequest<>(attempt, callback);
        request.ticket = pending.add(request, timers.nowNs() + requestTimeoutNs);
        if (request.ticket == WaitingList.FULL) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
        } else {
            request.start();
        }
    }

    /** Starts the requests again whose last attempt has failed. */
    public void retryFailed() {
        pending.forEach(request -> {
            if (request.hasFailed) {
                request.start();
            }
        });
    }

    private final class LeaderRequest<T> {

        private final Attempt<T> attempt;
        private final ResponseCallback<T> callback;

        private final AtomicInteger attemptCount = new AtomicInteger();
        private volatile boolean hasFailed;
        private volatile long ticket = WaitingList.FULL;

        LeaderRequest(Attempt<T> attempt, ResponseCallback<T> callback) {
            this.attempt = attempt;
            this.callback = callback;
        }

        void start() {
            int number = attemptCount.incrementAndGet();
            hasFailed = false;
            LeadershipStatus leadership = state.leadership();
            if (leadership.isLeaderKnown() && ticket != WaitingList.FULL) {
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
            if (pending.remove(ticket)) {
                callback.accept(value, failure);
            }
        }
    }
}
