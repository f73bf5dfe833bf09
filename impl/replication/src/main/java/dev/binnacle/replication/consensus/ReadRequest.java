package dev.binnacle.replication.consensus;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable read: {@code callback} succeeds once the published state includes every write acknowledged before the
 * request.
 *
 * @param deadlineNs on the member's clock
 * @param asker the follower for which this member reads; null for a client of its own
 */
public record ReadRequest(
        ResponseCallback<AppliedState> callback,
        long deadlineNs,
        @Nullable FollowerTerm asker) {
    public ReadRequest(ResponseCallback<AppliedState> callback, long deadlineNs) {
        this(callback, deadlineNs, null);
    }
}
