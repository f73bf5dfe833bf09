package dev.binnacle.etcd.rpc;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.UsualRequest;
import io.grpc.Status;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the calls of one unary method. All methods run on the event loop of the call's connection. */
public record UnaryCallHandler<Q, R>(
        CallPreconditions preconditions,
        MethodMetrics metrics,
        ClientMemory responseMemory,
        Predicate<Q> isAllowedOnLearner,
        UnaryRequestHandler<Q, R> handler)
        implements ServedMethod.Handler<Q, R> {
    /** Handles a request and responds at once or later. */
    @FunctionalInterface
    public interface UnaryRequestHandler<Q, R> {
        void handle(Q request, UnaryCall<R> call) throws InvalidRequestException;
    }

    @Override
    public TransportCall.Listener<Q> start(TransportCall<Q, R> transport) {
        transport.request(2); // a second message is an error
        return new UnaryRequestListener(
                new UnaryCall<>(transport, metrics, responseMemory, preconditions.authenticator()));
    }

    private void handle(ReceivedMessage<Q> received, UnaryCall<R> call) {
        Q request = received.message();
        if (request == null) {
            call.fail(received.error());
            return;
        }
        call.setRequest(request);
        Status error = preconditions.check(call.transport.metadata(), "unary", isAllowedOnLearner.test(request));
        if (error != null) {
            call.fail(error);
        } else {
            call.start(() -> serve(request, call));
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

    private final class UnaryRequestListener implements TransportCall.Listener<Q> {
        private final UnaryCall<R> call;

        private @Nullable ReceivedMessage<Q> received;

        UnaryRequestListener(UnaryCall<R> call) {
            this.call = call;
        }

        @Override
        public void onMessage(ReceivedMessage<Q> message) {
            if (received != null) {
                call.fail(EtcdErrors.SECOND_MESSAGE);
                return;
            }
            received = message;
            metrics.received().inc();
            if (message.message() == null) {
                handle(message, call); // fail without waiting for the half-close
            }
        }

        @Override
        public void onHalfClose() {
            if (received == null) {
                call.fail(EtcdErrors.MISSING_MESSAGE);
            } else {
                handle(received, call);
                received = null; // a refused request must not stay in memory until its stream closes
            }
        }

        @Override
        public void onEnd(boolean isCancelled) {
            call.onEnd(isCancelled);
        }
    }
}
