package dev.binnacle.cluster;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;

/** Adds the token of a user to each call. Thread-safe. */
final class TokenHeader implements ClientInterceptor {
    private static final Metadata.Key<String> KEY = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private volatile String token = "";

    /** @param newToken empty for none */
    void set(String newToken) {
        token = newToken;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        String current = token;
        if (current.isEmpty()) {
            return next.newCall(method, options);
        }
        Metadata headers = new Metadata();
        headers.put(KEY, current);
        return MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method, options, next);
    }
}
