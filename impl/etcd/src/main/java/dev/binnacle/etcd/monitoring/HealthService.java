package dev.binnacle.etcd.monitoring;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;

/**
 * gRPC's standard health service. Only the server as a whole, named by the empty string, has a status, which is always
 * SERVING.
 */
public final class HealthService {
    /**
     * The generated classes lack this method. Its request has no fields. The response has a map from service names to
     * {@link HealthCheckResponse}, which is built from unknown fields here.
     */
    public static final MethodDescriptor<Empty, Empty> LIST_METHOD = MethodDescriptor.<Empty, Empty>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(HealthGrpc.SERVICE_NAME, "List"))
            .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .build();

    private static final int STATUSES_FIELD = 1;
    private static final int MAP_KEY_FIELD = 1;
    private static final int MAP_VALUE_FIELD = 2;

    private HealthService() {}

    public static List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.unary(HealthGrpc.getCheckMethod(), HealthService::check),
                methods.unary(LIST_METHOD, (request, call) -> call.send(list())),
                methods.stream(HealthGrpc.getWatchMethod(), stream -> request -> watch(request, stream)));
    }

    private static void check(HealthCheckRequest request, UnaryCall<HealthCheckResponse> call) {
        if (request.getService().isEmpty()) {
            call.send(response(ServingStatus.SERVING));
        } else {
            call.fail(Refusal.INVALID_REQUEST.status(Status.Code.NOT_FOUND, "unknown service"));
        }
    }

    private static Empty list() {
        UnknownFieldSet entry = UnknownFieldSet.newBuilder()
                .addField(MAP_KEY_FIELD, field(ByteString.EMPTY))
                .addField(MAP_VALUE_FIELD, field(response(ServingStatus.SERVING).toByteString()))
                .build();
        return Empty.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(STATUSES_FIELD, field(entry.toByteString()))
                        .build())
                .build();
    }

    private static UnknownFieldSet.Field field(ByteString bytes) {
        return UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build();
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    /** Sends the status once, because it never changes, and keeps the stream open. */
    private static void watch(HealthCheckRequest request, StreamingCall<HealthCheckResponse> stream) {
        boolean isServer = request.getService().isEmpty();
        stream.send(response(isServer ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN));
        stream.requestNext(); // delivers the half-close
    }
}
