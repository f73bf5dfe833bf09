package dev.binnacle.replication.peer;

import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.Responder;
import java.util.concurrent.CompletableFuture;

/** The request of another member, with the encoding of the wire in both directions. */
public record IncomingRequest(CompletableFuture<byte[]> response) implements Responder {
    public static <Q, R> Outcome<R> send(PeerNetwork receiver, PeerRequest<Q, R> type, Q request) {
        IncomingRequest incoming = new IncomingRequest(new CompletableFuture<>());
        receiver.onRequest(type.method(), type.request().encoder().apply(request), incoming);
        return Outcome.of(callback -> type.complete(incoming.response, callback));
    }

    @Override
    public void succeed(byte[] body) {
        response.complete(body);
    }

    @Override
    public void refuse(String text) {
        response.completeExceptionally(new PeerException(PeerException.Kind.REFUSED, text));
    }
}
