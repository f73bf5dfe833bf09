package dev.binnacle.etcd.grpc;

import io.netty.util.AsciiString;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that any method reads.
 *
 * @param isFromGateway whether etcd's JSON gateway calls. The client certificate is then the gateway's, not the user's
 * @param clientVersion the header {@code client-api-version}
 */
public record CallMetadata(
        @Nullable String token,
        boolean requiresLeader,
        boolean isFromGateway,
        @Nullable AsciiString clientVersion) {
    private static final String BEARER_PREFIX = "Bearer ";

    /** Of several values, the first one counts, as in etcd. */
    public static <T extends CharSequence> CallMetadata of(Iterable<Map.Entry<T, T>> headers) {
        String token = null;
        String authorization = null;
        CharSequence hasLeader = null;
        boolean isFromGateway = false;
        AsciiString version = null;
        for (Map.Entry<T, T> header : headers) {
            CharSequence value = header.getValue();
            switch (header.getKey().toString()) {
                case "token" -> token = token == null ? value.toString() : token;
                case "authorization" -> authorization = authorization == null ? value.toString() : authorization;
                case "hasleader" -> hasLeader = hasLeader == null ? value : hasLeader;
                case "grpcgateway-accept" -> isFromGateway = true;
                case "client-api-version" -> version = version == null ? AsciiString.of(value) : version;
                default -> {}
            }
        }
        String shown = token == null ? authorization : token;
        if (shown != null && shown.startsWith(BEARER_PREFIX)) {
            shown = shown.substring(BEARER_PREFIX.length());
        }
        return new CallMetadata(shown, hasLeader != null && "true".contentEquals(hasLeader), isFromGateway, version);
    }

    /** The memory of its texts. */
    int sizeBytes() {
        return (token == null ? 0 : token.length()) + (clientVersion == null ? 0 : clientVersion.length());
    }
}
