package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.RequestParser;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.memory.ClientMemory;
import io.grpc.MethodDescriptor;
import java.util.function.Predicate;

/**
 * Combines the generated method descriptors with their handlers.
 *
 * @param responseMemory unary methods use it by themselves
 */
public record MethodFactory(
        CallPreconditions preconditions,
        RpcMetrics metrics,
        StreamingCallRegistry streamingCalls,
        int messageBytesMax,
        ClientMemory responseMemory) {
    /** A method that learners reject. */
    public <Q, R> ServedMethod<Q, R> unary(
            MethodDescriptor<Q, R> method, UnaryCallHandler.UnaryRequestHandler<Q, R> handler) {
        return unary(method, _ -> false, handler);
    }

    public <Q, R> ServedMethod<Q, R> unary(
            MethodDescriptor<Q, R> method,
            Predicate<Q> isAllowedOnLearner,
            UnaryCallHandler.UnaryRequestHandler<Q, R> handler) {
        return served(
                method,
                new UnaryCallHandler<>(
                        preconditions, metrics.forMethod(method), responseMemory, isAllowedOnLearner, handler));
    }

    /** A method that learners reject. */
    public <Q, R> ServedMethod<Q, R> stream(MethodDescriptor<Q, R> method, StreamingCall.StreamHandler<Q, R> handler) {
        return stream(method, false, handler);
    }

    public <Q, R> ServedMethod<Q, R> stream(
            MethodDescriptor<Q, R> method, boolean isAllowedOnLearner, StreamingCall.StreamHandler<Q, R> handler) {
        return served(
                method,
                new StreamingCallHandler<>(
                        preconditions, metrics.forMethod(method), isAllowedOnLearner, streamingCalls, handler));
    }

    private <Q, R> ServedMethod<Q, R> served(MethodDescriptor<Q, R> method, ServedMethod.Handler<Q, R> handler) {
        return new ServedMethod<>(method, new RequestParser<>(method, messageBytesMax), handler);
    }
}
