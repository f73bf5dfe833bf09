package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.grpc.TransportCall;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;

/**
 * Serves the calls of one method that is streaming or may take long. All methods run on the event loop of the call's
 * connection.
 */
record StreamingCallHandler<Q, R>(
        CallPreconditions preconditions,
        MethodMetrics metrics,
        boolean isAllowedOnLearner,
        StreamingCallRegistry streamingCalls,
        StreamingCall.StreamHandler<Q, R> handler)
        implements ServedMethod.Handler<Q, R> {
    @Override
    public TransportCall.Listener<Q> start(TransportCall<Q, R> transport) {
        StreamingCall<R> stream = new StreamingCall<>(transport, metrics, preconditions.authenticator());
        boolean isUnary = transport.method().getType() == MethodType.UNARY; // one that may take long
        Status error = preconditions.check(transport.metadata(), isUnary ? "unary" : "stream", isAllowedOnLearner);
        if (error != null) {
            stream.close(error);
            return new TransportCall.Listener<>() {};
        }
        streamingCalls.add(stream);
        stream.requestNext();
        return new StreamRequestListener(stream, handler.open(stream));
    }

    private final class StreamRequestListener implements TransportCall.Listener<Q> {
        private final StreamingCall<R> stream;
        private final StreamingCall.RequestListener<Q> requests;

        private boolean hasReceived;

        StreamRequestListener(StreamingCall<R> stream, StreamingCall.RequestListener<Q> requests) {
            this.stream = stream;
            this.requests = requests;
        }

        private boolean takesOneMessage() {
            return stream.transport.method().getType().clientSendsOneMessage();
        }

        @Override
        public void onMessage(ReceivedMessage<Q> received) {
            metrics.received().inc();
            Q message = received.message();
            if (message == null) {
                stream.close(received.error());
            } else if (hasReceived && takesOneMessage()) {
                stream.close(EtcdErrors.SECOND_MESSAGE);
            } else if (!stream.isClosed()) {
                hasReceived = true;
                stream.runGuarded(() -> requests.onMessage(message));
            }
        }

        @Override
        public void onHalfClose() {
            if (!hasReceived && takesOneMessage()) {
                stream.close(EtcdErrors.MISSING_MESSAGE);
            } else if (!stream.isClosed()) {
                stream.runGuarded(requests::onHalfClose);
            }
        }

        @Override
        public void onReady() {
            stream.runGuarded(requests::onReady);
        }

        @Override
        public void onEnd(boolean isCancelled) {
            if (isCancelled) {
                stream.onCancel();
            }
            requests.onEnd();
        }
    }
}
