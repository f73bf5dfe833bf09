package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.RequestParser;
import dev.binnacle.etcd.memory.ClientMemory;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import java.util.function.Predicate;

/** Combines the generated method descriptors with their handlers. */
public final class MethodFactory {
    private final CallPreconditions preconditions;
    private final RpcMetrics metrics;
    private final StreamingCallRegistry streamingCalls;

    private final ClientMemory responseMemory;
    private final int messageBytesMax;

    public MethodFactory(
            CallPreconditions preconditions,
            RpcMetrics metrics,
            StreamingCallRegistry streamingCalls,
            int messageBytesMax,
            ClientMemory responseMemory) {
        this.responseMemory = responseMemory;
        this.preconditions = preconditions;
        this.metrics = metrics;
        this.streamingCalls = streamingCalls;

        this.messageBytesMax = messageBytesMax;
    }

    /** Unary methods use it by themselves. */
    public ClientMemory responseMemory() {
        return responseMemory;
    }

    /** A method that learners reject. */
    public <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> unary(
            MethodDescriptor<Q, R> method, UnaryCallHandler.UnaryRequestHandler<Q, R> handler) {
        return unary(method, request -> false, handler);
    }

    public <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> unary(
            MethodDescriptor<Q, R> method,
            Predicate<Q> isAllowedOnLearner,
            UnaryCallHandler.UnaryRequestHandler<Q, R> handler) {
        return ServerMethodDefinition.create(
                withSizeLimit(method),
                new UnaryCallHandler<>(
                        preconditions,
                        metrics.forMethod(method),
                        responseMemory,
                        isAllowedOnLearner,
                        handler,
                        AuditLog.covers(method)));
    }

    /** A method that learners reject. */
    public <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> stream(
            MethodDescriptor<Q, R> method, StreamingCall.StreamHandler<Q, R> handler) {
        return stream(method, false, handler);
    }

    /** A method that learners also serve. */
    public <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> streamAllowedOnLearner(
            MethodDescriptor<Q, R> method, StreamingCall.StreamHandler<Q, R> handler) {
        return stream(method, true, handler);
    }

    private <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> stream(
            MethodDescriptor<Q, R> method, boolean isAllowedOnLearner, StreamingCall.StreamHandler<Q, R> handler) {
        return ServerMethodDefinition.create(
                withSizeLimit(method),
                new StreamingCallHandler<>(
                        preconditions, metrics.forMethod(method), isAllowedOnLearner, streamingCalls, handler));
    }

    private <Q, R> MethodDescriptor<ReceivedMessage<Q>, R> withSizeLimit(MethodDescriptor<Q, R> method) {
        return method.toBuilder(new RequestParser<>(method, messageBytesMax), method.getResponseMarshaller())
                .build();
    }
}
