package dev.binnacle.etcd.grpc;

import io.grpc.MethodDescriptor;

/** A method of the API with its handler. Thread-safe. */
public record ServedMethod<Q, R>(MethodDescriptor<Q, R> descriptor, RequestParser<Q> parser, Handler<Q, R> handler) {
    @FunctionalInterface
    public interface Handler<Q, R> {
        /** Runs on the event loop of the call, and so does the listener. */
        TransportCall.Listener<Q> start(TransportCall<Q, R> call);
    }
}
