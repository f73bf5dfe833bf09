package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * A received request message.
 *
 * @param message null if it is malformed or exceeds the size limit
 * @param error OK if there is a message
 */
public record ReceivedMessage<Q>(@Nullable Q message, Status error) {
    static <Q> ReceivedMessage<Q> malformed(String reason) {
        return new ReceivedMessage<>(null, Refusal.INVALID_REQUEST.status(Status.Code.INTERNAL, reason));
    }

    static <Q> ReceivedMessage<Q> tooLarge(String reason) {
        return new ReceivedMessage<>(null, Refusal.REQUEST_TOO_LARGE.status(Status.Code.RESOURCE_EXHAUSTED, reason));
    }
}
