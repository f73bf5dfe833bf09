package dev.binnacle.etcd.rpc;

import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.io.OutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Answers a call with gzip if its requests use gzip, as etcd does. */
public final class GzipResponses implements ServerInterceptor {
    /** Other calls share the threads that compress, and the default level takes three times as long. */
    public static final int LEVEL = Deflater.BEST_SPEED;

    private static final String GZIP = "gzip";
    private static final int BUFFER_BYTES = 4 << 10;
    private static final Metadata.Key<String> ENCODING =
            Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> ACCEPTED =
            Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER);

    public static CompressorRegistry registry() {
        CompressorRegistry registry = CompressorRegistry.newEmptyInstance();
        registry.register(new QuickGzip());
        return registry;
    }

    /** gRPC compresses only for a client that says that it can decompress, and large responses must agree with it. */
    static boolean areAskedFor(Metadata headers) {
        String accepted = GZIP.equals(headers.get(ENCODING)) ? headers.get(ACCEPTED) : null;
        return accepted != null
                && Stream.of(accepted.split(",", -1)).map(String::trim).anyMatch(GZIP::equals);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (areAskedFor(headers)) {
            call.setCompression(GZIP);
        }
        return next.startCall(call, headers);
    }

    private static final class QuickGzip implements Compressor {
        @Override
        public String getMessageEncoding() {
            return GZIP;
        }

        @Override
        public OutputStream compress(OutputStream target) throws IOException {
            return new GZIPOutputStream(target, BUFFER_BYTES) {
                {
                    def.setLevel(LEVEL);
                }
            };
        }
    }
}
