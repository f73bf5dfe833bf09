package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.CallMetadata;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The checks before every call, in etcd's order. */
public final class CallPreconditions {

    private static final String UNKNOWN_VERSION = "unknown";

    private final MemberApi member;
    private final RpcMetrics metrics;
    private final LeaderMonitor leaderMonitor;
    private final Authenticator authenticator;

    public CallPreconditions(
            MemberApi member, RpcMetrics metrics, Authenticator authenticator, LeaderMonitor leaderMonitor) {
        this.leaderMonitor = leaderMonitor;
        this.member = member;
        this.metrics = metrics;
        this.authenticator = authenticator;
    }

    /** Authentication is the last precondition. */
    Authenticator authenticator() {
        return authenticator;
    }

    /** Returns the error of the first failed check, or null. {@code type} is "unary" or "stream". */
    public @Nullable Status check(Metadata headers, String type, boolean isAllowedOnLearner) {
        if (!isAllowedOnLearner && member.isLearner()) {
            return EtcdErrors.NOT_SUPPORTED_FOR_LEARNER;
        }
        byte[] version = headers.get(CallMetadata.CLIENT_API_VERSION);
        String versionName = version == null ? UNKNOWN_VERSION : utf8(version);
        if (versionName == null) {
            return EtcdErrors.INVALID_CLIENT_API_VERSION;
        }
        metrics.countClientRequest(type, versionName);
        boolean hasLeader = type.equals("stream") ? leaderMonitor.expectsLeader() : leaderMonitor.hasLeader();
        return !hasLeader && requiresLeader(headers) ? EtcdErrors.NO_LEADER : null;
    }

    static boolean requiresLeader(Metadata headers) {
        return "true".equals(headers.get(CallMetadata.HAS_LEADER));
    }

    private static @Nullable String utf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
