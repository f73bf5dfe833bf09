package dev.binnacle.system.e2e.clients;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A request of etcd's API, with its fields in protobuf's text format. */
record Request<R>(MethodDescriptor<? extends Message, R> method, String fields) {
    private static final Map<String, String> JSON_PATHS = Map.of(
            "Range",
            "/kv/range",
            "Put",
            "/kv/put",
            "Txn",
            "/kv/txn",
            "Authenticate",
            "/auth/authenticate",
            "Hash",
            "/maintenance/hash",
            "UserAdd",
            "/auth/user/add",
            "UserList",
            "/auth/user/list",
            "RoleDelete",
            "/auth/role/delete");

    static Request<PutResponse> put(String key, int valueBytes) {
        return new Request<>(KVGrpc.getPutMethod(), "key: '" + key + "' value: '" + "v".repeat(valueBytes) + "'");
    }

    static Request<WatchResponse> watch(String key, long revision) {
        return new Request<>(
                WatchGrpc.getWatchMethod(), "create_request { key: '" + key + "' start_revision: " + revision + " }");
    }

    Message message() throws IOException {
        var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
        Message.Builder message =
                ((Message) Objects.requireNonNull(marshaller.getMessagePrototype())).newBuilderForType();
        TextFormat.merge(fields, message);
        return message.build();
    }

    /** The arguments of a driver's command {@code call}. */
    List<String> arguments() throws IOException {
        Message message = message();
        return List.of(
                method.getFullMethodName(),
                Base64.getEncoder().encodeToString(message.toByteArray()),
                Objects.requireNonNull(JSON_PATHS.get(method.getBareMethodName())),
                JsonFormat.printer()
                        .preservingProtoFieldNames()
                        .omittingInsignificantWhitespace()
                        .print(message));
    }
}
