package dev.binnacle.etcd.rpc;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.UsualRequest;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the calls of one unary method. All methods run on the event loop of the call's connection. */
public final class UnaryCallHandler<Q, R> implements ServerCallHandler<ReceivedMessage<Q>, R> {
    /** Handles a request and responds at once or later. */
    @FunctionalInterface
    public interface UnaryRequestHandler<Q, R> {
        void handle(Q request, UnaryCall<R> call) throws InvalidRequestException;
    }

    private final CallPreconditions preconditions;
    private final MethodMetrics metrics;
    private final ClientMemory responseMemory;
    private final Predicate<Q> isAllowedOnLearner;
    private final UnaryRequestHandler<Q, R> handler;
    private final boolean isAudited;

    UnaryCallHandler(
            CallPreconditions preconditions,
            MethodMetrics metrics,
            ClientMemory responseMemory,
            Predicate<Q> isAllowedOnLearner,
            UnaryRequestHandler<Q, R> handler,
            boolean isAudited) {
        this.isAudited = isAudited;
        this.preconditions = preconditions;
        this.metrics = metrics;
        this.responseMemory = responseMemory;
        this.isAllowedOnLearner = isAllowedOnLearner;
        this.handler = handler;
    }

    @Override
    public ServerCall.Listener<ReceivedMessage<Q>> startCall(ServerCall<ReceivedMessage<Q>, R> call, Metadata headers) {
        metrics.countStarted();

        call.request(2); // a second message is an error
        return new UnaryRequestListener(
                new UnaryCall<>(
                        (TransportCall<Q, R>) call, metrics, responseMemory, preconditions.authenticator(), headers),
                headers);
    }

    private void handle(ReceivedMessage<Q> received, Metadata headers, UnaryCall<R> call) {
        Q request = received.message();
        if (request == null) {
            call.fail(received.error());
            return;
        }
        call.setRequest(request);
        Status error = preconditions.check(headers, "unary", isAllowedOnLearner.test(request));
        if (error != null) {
            call.fail(error);
        } else {
            call.start(isAudited, () -> serve(request, call));
        }
    }

    private void serve(Q request, UnaryCall<R> call) {
        try {
            UsualRequest usual = call.connection().usualCall();
            if (usual.countRequest()) {
                usual.addSample(call.credentials().login().user(), firstKeyOf(request));
            }
            handler.handle(request, call);
        } catch (InvalidRequestException e) {
            call.fail(e.status());
        } catch (RuntimeException | Error e) {
            call.fail(e);
        }
    }

    private static ByteString firstKeyOf(Object request) {
        return switch (request) {
            case RangeRequest range -> range.getKey();
            case PutRequest put -> put.getKey();
            case DeleteRangeRequest delete -> delete.getKey();
            case TxnRequest txn
            when txn.getSuccessCount() > 0 -> {
                RequestOp first = txn.getSuccess(0); // at most one of these keys is not empty
                yield first.getRequestPut()
                        .getKey()
                        .concat(first.getRequestRange().getKey())
                        .concat(first.getRequestDeleteRange().getKey());
            }
            default -> ByteString.EMPTY;
        };
    }

    private final class UnaryRequestListener extends ServerCall.Listener<ReceivedMessage<Q>> {
        private final UnaryCall<R> call;
        private final Metadata headers;
        private @Nullable ReceivedMessage<Q> received;

        UnaryRequestListener(UnaryCall<R> call, Metadata headers) {
            this.call = call;
            this.headers = headers;
        }

        @Override
        public void onMessage(ReceivedMessage<Q> message) {
            if (received != null) {
                call.fail(EtcdErrors.SECOND_MESSAGE);
                return;
            }
            received = message;
            metrics.countReceived();
            if (message.message() == null) {
                handle(message, headers, call); // fail without waiting for the half-close
            }
        }

        @Override
        public void onHalfClose() {
            if (received == null) {
                call.fail(EtcdErrors.MISSING_MESSAGE);
            } else {
                handle(received, headers, call);
                received = null; // a refused request must not stay in memory until its stream closes
            }
        }

        @Override
        public void onComplete() {
            call.onComplete();
        }

        @Override
        public void onCancel() {
            call.onCancel();
        }
    }
}
