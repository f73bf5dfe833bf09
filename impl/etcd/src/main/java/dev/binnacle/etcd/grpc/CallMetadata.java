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

    /** Of several values, the last one counts. */
    public static <T extends CharSequence> CallMetadata of(Iterable<Map.Entry<T, T>> headers) {
        String token = null;
        String authorization = null;
        boolean requiresLeader = false;
        boolean isFromGateway = false;
        AsciiString version = null;
        for (Map.Entry<T, T> header : headers) {
            switch (header.getKey().toString()) {
                case "token" -> token = header.getValue().toString();
                case "authorization" -> authorization = header.getValue().toString();
                case "hasleader" -> requiresLeader = "true".contentEquals(header.getValue());
                case "grpcgateway-accept" -> isFromGateway = true;
                case "client-api-version" -> version = AsciiString.of(header.getValue());
                default -> {}
            }
        }
        String shown = token == null ? authorization : token;
        if (shown != null && shown.startsWith(BEARER_PREFIX)) {
            shown = shown.substring(BEARER_PREFIX.length());
        }
        return new CallMetadata(shown, requiresLeader, isFromGateway, version);
    }
}
