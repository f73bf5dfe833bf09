package dev.binnacle.etcd.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.store.StoreError;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs who has changed users, roles or members, who has taken a snapshot, and whose login has failed. Only the member
 * that gets a request logs it. Anyone can send requests that are not admitted, so their lines have a limited rate.
 * Thread-safe.
 */
final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final long INTERVAL_NS = Duration.ofSeconds(10).toNanos();
    private static final int REFUSALS_PER_INTERVAL_MAX = 10;
    private static final int TEXT_CHARS_MAX = 1_000;

    /** Only these fields of a request are logged, so that a new field cannot reveal a secret. */
    private static final Set<String> LOGGED_FIELDS =
            Set.of("name", "user", "role", "options", "perm", "key", "range_end", "ID", "peerURLs", "isLearner");

    /** The methods that are logged, with the names of etcdctl's commands. */
    private static final Map<String, String> ACTIONS = Map.ofEntries(
            action(AuthGrpc.getAuthenticateMethod(), "login"),
            action(AuthGrpc.getAuthEnableMethod(), "auth enable"),
            action(AuthGrpc.getAuthDisableMethod(), "auth disable"),
            action(AuthGrpc.getUserAddMethod(), "user add"),
            action(AuthGrpc.getUserDeleteMethod(), "user delete"),
            action(AuthGrpc.getUserChangePasswordMethod(), "user passwd"),
            action(AuthGrpc.getUserGrantRoleMethod(), "user grant-role"),
            action(AuthGrpc.getUserRevokeRoleMethod(), "user revoke-role"),
            action(AuthGrpc.getRoleAddMethod(), "role add"),
            action(AuthGrpc.getRoleDeleteMethod(), "role delete"),
            action(AuthGrpc.getRoleGrantPermissionMethod(), "role grant-permission"),
            action(AuthGrpc.getRoleRevokePermissionMethod(), "role revoke-permission"),
            action(ClusterGrpc.getMemberAddMethod(), "member add"),
            action(ClusterGrpc.getMemberRemoveMethod(), "member remove"),
            action(ClusterGrpc.getMemberUpdateMethod(), "member update"),
            action(ClusterGrpc.getMemberPromoteMethod(), "member promote"),
            action(MaintenanceGrpc.getSnapshotMethod(), "snapshot save"));

    private final LongSupplier clockNs;

    // guarded by this
    private long intervalStartNs;
    private int refusalCount;
    private long omittedCount;

    AuditLog(LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.intervalStartNs = clockNs.getAsLong();
    }

    private static Map.Entry<String, String> action(MethodDescriptor<?, ?> method, String name) {
        return Map.entry(method.getFullMethodName(), name);
    }

    static boolean covers(MethodDescriptor<?, ?> method) {
        return ACTIONS.containsKey(method.getFullMethodName());
    }

    /** @param isAdmitted whether the caller was allowed to use the method */
    void record(TransportCall<?, ?> call, String user, @Nullable Object request, boolean isAdmitted, Status status) {
        if (request instanceof AuthenticateRequest login) {
            // Clients that have a password log in even while authentication is disabled.
            if (!status.isOk() && !status.equals(EtcdErrors.of(StoreError.AUTH_NOT_ENABLED))) {
                recordRefusal(call, login.getName(), null, status);
            }
        } else if (isAdmitted) {
            write(LOG.atInfo(), call, user, request, status);
        } else {
            recordRefusal(call, user, request, status);
        }
    }

    private synchronized void recordRefusal(
            TransportCall<?, ?> call, String user, @Nullable Object request, Status status) {
        long nowNs = clockNs.getAsLong();
        if (nowNs - intervalStartNs >= INTERVAL_NS) {
            intervalStartNs = nowNs;
            refusalCount = 0;
        }
        if (refusalCount == REFUSALS_PER_INTERVAL_MAX) {
            omittedCount++;
            return;
        }
        refusalCount++;
        write(LOG.atWarn().addKeyValue("refusals-not-logged", omittedCount), call, user, request, status);
        omittedCount = 0;
    }

    private static void write(
            LoggingEventBuilder line, TransportCall<?, ?> call, String user, @Nullable Object request, Status status) {
        line.addKeyValue("user", escaped(user))
                .addKeyValue("remote", call.origin().remote())
                .addKeyValue("request", request instanceof Message message ? describe(message) : "")
                .addKeyValue("result", status.isOk() ? "OK" : escaped(String.valueOf(status.getDescription())))
                .log("audit: {}", ACTIONS.get(call.method().getFullMethodName()));
    }

    /** Each field is shortened by itself, so that a long name cannot hide the role that it gets. */
    private static String describe(Message request) {
        StringJoiner text = new StringJoiner(" ");
        request.getAllFields().forEach((field, value) -> {
            if (LOGGED_FIELDS.contains(field.getName())) {
                text.add(
                        value instanceof Long memberId
                                ? "ID: " + Long.toHexString(memberId)
                                : shortened(TextFormat.printer()
                                        .emittingSingleLine(true)
                                        .printFieldToString(field, value)
                                        .strip()));
            }
        });
        return text.toString();
    }

    /** Only printable ASCII remains, so the text cannot end its field or its line in any format of the log. */
    private static String escaped(String text) {
        return TextFormat.escapeBytes(ByteString.copyFromUtf8(shortened(text)));
    }

    private static String shortened(String text) {
        return text.length() > TEXT_CHARS_MAX ? text.substring(0, TEXT_CHARS_MAX) + "..." : text;
    }
}
