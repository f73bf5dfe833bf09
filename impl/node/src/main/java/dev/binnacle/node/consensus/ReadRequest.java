package dev.binnacle.node.consensus;

import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.ResponseCallback;

/**
 * A linearizable read: {@code callback} gets a view that includes every write acknowledged before the request.
 *
 * @param deadlineNs on the member's clock
 */
public record ReadRequest(ResponseCallback<View> callback, long deadlineNs) {}
