package dev.binnacle.etcd.grpc;

import io.grpc.Metadata;
import io.netty.util.AsciiString;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metadata that any method reads. Transports pass on no other, and of several values the last one counts. */
public final class CallMetadata {
    public static final Metadata.Key<String> TOKEN = text("token");
    public static final Metadata.Key<String> AUTHORIZATION = text("authorization");
    public static final Metadata.Key<String> HAS_LEADER = text("hasleader");

    /** Present in calls from etcd's JSON gateway. The client certificate is then the gateway's, not the user's. */
    public static final Metadata.Key<String> GATEWAY = text("grpcgateway-accept");

    /** The bytes of the header {@code client-api-version}. A key for text would replace all that are not ASCII. */
    public static final Metadata.Key<byte[]> CLIENT_API_VERSION =
            Metadata.Key.of("client-api-version-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final AsciiString CLIENT_API_VERSION_HEADER = AsciiString.of("client-api-version");

    private static final Map<AsciiString, Metadata.Key<String>> TEXT_BY_HEADER = Stream.of(
                    TOKEN, AUTHORIZATION, HAS_LEADER, GATEWAY)
            .collect(Collectors.toUnmodifiableMap(key -> AsciiString.of(key.name()), key -> key));

    private CallMetadata() {}

    private static Metadata.Key<String> text(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /** Adds a header if a method reads it. */
    public static void add(Metadata metadata, AsciiString name, CharSequence value) {
        Metadata.Key<String> key = TEXT_BY_HEADER.get(name);
        if (key != null) {
            metadata.put(key, value.toString());
        } else if (name.equals(CLIENT_API_VERSION_HEADER)) {
            metadata.put(CLIENT_API_VERSION, AsciiString.of(value).toByteArray());
        }
    }
}
