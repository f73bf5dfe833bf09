package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.CallMetadata;
import io.grpc.Status;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The checks before every call, in etcd's order. Authentication is the last one. */
public record CallPreconditions(
        MemberApi member, RpcMetrics metrics, Authenticator authenticator, LeaderMonitor leaderMonitor) {

    private static final String UNKNOWN_VERSION = "unknown";

    /** Returns the error of the first failed check, or null. {@code type} is "unary" or "stream". */
    public @Nullable Status check(CallMetadata metadata, String type, boolean isAllowedOnLearner) {
        if (!isAllowedOnLearner && member.isLearner()) {
            return EtcdErrors.NOT_SUPPORTED_FOR_LEARNER;
        }
        AsciiString version = metadata.clientVersion();
        if (version != null
                && !ByteBufUtil.isText(Unpooled.wrappedBuffer(version.toByteArray()), StandardCharsets.UTF_8)) {
            return EtcdErrors.INVALID_CLIENT_API_VERSION;
        }
        metrics.countClientRequest(
                type, version == null ? UNKNOWN_VERSION : new String(version.toByteArray(), StandardCharsets.UTF_8));
        boolean hasLeader = type.equals("stream") ? leaderMonitor.expectsLeader() : leaderMonitor.hasLeader();
        return !hasLeader && metadata.requiresLeader() ? EtcdErrors.NO_LEADER : null;
    }
}
