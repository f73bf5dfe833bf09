package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.TransportCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;

/**
 * Serves the calls of one method that is streaming or may take long. All methods run on the event loop of the call's
 * connection.
 */
final class StreamingCallHandler<Q, R> implements ServerCallHandler<ReceivedMessage<Q>, R> {
    private final CallPreconditions preconditions;
    private final MethodMetrics metrics;
    private final boolean isAllowedOnLearner;
    private final StreamingCallRegistry streamingCalls;

    private final StreamingCall.StreamHandler<Q, R> handler;

    StreamingCallHandler(
            CallPreconditions preconditions,
            MethodMetrics metrics,
            boolean isAllowedOnLearner,
            StreamingCallRegistry streamingCalls,
            StreamingCall.StreamHandler<Q, R> handler) {
        this.preconditions = preconditions;
        this.metrics = metrics;
        this.isAllowedOnLearner = isAllowedOnLearner;
        this.streamingCalls = streamingCalls;

        this.handler = handler;
    }

    @Override
    public ServerCall.Listener<ReceivedMessage<Q>> startCall(
            ServerCall<ReceivedMessage<Q>, R> serverCall, Metadata headers) {
        metrics.countStarted();
        StreamingCall<R> stream =
                new StreamingCall<>((TransportCall<Q, R>) serverCall, metrics, preconditions.authenticator(), headers);
        boolean isUnary = serverCall.getMethodDescriptor().getType() == MethodType.UNARY; // one that may take long
        Status error = preconditions.check(headers, isUnary ? "unary" : "stream", isAllowedOnLearner);
        if (error != null) {
            stream.close(error);
            return new ServerCall.Listener<>() {};
        }
        streamingCalls.add(stream);
        stream.requestNext();
        return new StreamRequestListener(
                stream,
                handler.open(stream),
                serverCall.getMethodDescriptor().getType().clientSendsOneMessage());
    }

    private final class StreamRequestListener extends ServerCall.Listener<ReceivedMessage<Q>> {
        private final StreamingCall<R> stream;
        private final StreamingCall.RequestListener<Q> requests;
        private final boolean takesOneMessage;
        private boolean hasReceived;

        StreamRequestListener(
                StreamingCall<R> stream, StreamingCall.RequestListener<Q> requests, boolean takesOneMessage) {
            this.takesOneMessage = takesOneMessage;
            this.stream = stream;
            this.requests = requests;
        }

        @Override
        public void onMessage(ReceivedMessage<Q> received) {
            metrics.countReceived();
            Q message = received.message();
            if (message == null) {
                stream.close(received.error());
            } else if (takesOneMessage && hasReceived) {
                stream.close(EtcdErrors.SECOND_MESSAGE);
            } else if (!stream.isClosed()) {
                hasReceived = true;
                stream.runGuarded(() -> requests.onMessage(message));
            }
        }

        @Override
        public void onHalfClose() {
            if (!stream.isClosed()) {
                stream.runGuarded(requests::onHalfClose);
            }
        }

        @Override
        public void onReady() {
            stream.runGuarded(requests::onReady);
        }

        @Override
        public void onCancel() {
            stream.onCancel();
            requests.onEnd();
        }

        @Override
        public void onComplete() {
            requests.onEnd();
        }
    }
}
