package dev.binnacle.replication.consensus;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;

/**
 * A linearizable read: {@code callback} succeeds once the published state includes every write acknowledged before the
 * request.
 *
 * @param deadlineNs on the member's clock
 */
public record ReadRequest(ResponseCallback<AppliedState> callback, long deadlineNs) {}
