package dev.binnacle.replication.peer;

import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.Responder;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One kind of request between members. A feature defines it as a constant, answers it with {@link PeerNetwork#serve}
 * and sends it with {@link PeerNetwork#request}. A failure travels as the name of its {@link RequestFailure}.
 *
 * @param method the number on the wire; no two kinds share one, and no release gives a number another meaning
 * @param <Q> the request
 * @param <R> the reply
 */
public record PeerRequest<Q, R>(int method, Codec<Q> request, Codec<R> reply) {
    /** @param decoder throws a runtime exception if the bytes are malformed */
    public record Codec<T>(Function<T, byte[]> encoder, Function<byte[], T> decoder) {}

    /** Serves a request. It is called on a thread of the transport, so it must return at once. */
    public interface Handler<Q, R> {
        void handle(Q request, ResponseCallback<R> callback);
    }

    void serve(byte[] body, Handler<Q, R> handler, Responder responder) {
        handler.handle(request.decoder.apply(body), (value, failure) -> {
            if (value != null) {
                responder.succeed(reply.encoder.apply(value));
            } else {
                responder.refuse((failure == null ? RequestFailure.STOPPED : failure).name());
            }
        });
    }

    /** Passes the outcome of a request that was sent to {@code callback}. */
    public void complete(CompletionStage<byte[]> sent, ResponseCallback<R> callback) {
        var _ = sent.thenApply(reply.decoder)
                .whenComplete(
                        (value, exception) -> callback.accept(value, exception == null ? null : failureOf(exception)));
    }

    private static RequestFailure failureOf(Throwable exception) {
        Throwable cause = exception.getCause() == null ? exception : exception.getCause();
        if (cause instanceof PeerException peer) {
            return switch (peer.kind()) {
                case UNREACHABLE -> RequestFailure.TIMEOUT_CONNECTION_LOST;
                case TIMEOUT -> RequestFailure.TIMEOUT;
                case REFUSED -> decodeFailure(peer.refusal());
            };
        }
        return RequestFailure.STOPPED;
    }

    /** After a refusal that this release does not know, the outcome is as unknown as after a timeout. */
    public static RequestFailure decodeFailure(String name) {
        return Stream.of(RequestFailure.values())
                .filter(failure -> failure.name().equals(name))
                .findFirst()
                .orElse(RequestFailure.TIMEOUT);
    }
}
