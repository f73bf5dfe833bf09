package dev.binnacle.etcd.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.grpc.CallMetadata;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Serves {@code POST /v3/...} with the handlers of the gRPC methods. Passes other requests to another service. */
public final class JsonGateway implements HttpService {
    private static final String V3_PREFIX = "/v3/";
    /** The prefix in etcd 3.3. */
    private static final String V3BETA_PREFIX = "/v3beta/";

    private static final HttpResponse COMMON_NAME_IGNORED = HttpResponse.text(
            400, "CommonName of client sending a request against gateway will be ignored and not used as expected\n");

    /** Browser scripts cannot set headers on a websocket, so they send their token as a second subprotocol. */
    private static final String TOKEN_PROTOCOL = "Bearer,";

    /** The gateway of etcd forwards a header with this prefix without it. */
    private static final String METADATA_PREFIX = "grpc-metadata-";

    private static final List<String> FORWARDED = List.of("authorization", "token", "hasleader", "client-api-version");

    private final Map<String, ServedMethod<?, ?>> methods = new HashMap<>();
    private final Executor executor;
    private final long responseBytesMax;
    private final BooleanSupplier authenticatesByCertificate;
    private final HttpService fallback;

    /**
     * @param executor runs long tasks outside the event loop
     * @param authenticatesByCertificate whether gRPC clients are currently authenticated by their certificate. The
     *     gateway ignores certificates, so it then rejects requests that come with one
     * @param fallback handles all requests outside of {@code /v3/}
     */
    public JsonGateway(
            List<ServedMethod<?, ?>> served,
            Executor executor,
            long heapBytes,
            BooleanSupplier authenticatesByCertificate,
            HttpService fallback) {
        served.forEach(method -> methods.put(method.descriptor().getFullMethodName(), method));
        this.executor = executor;
        this.responseBytesMax = heapBytes / 20; // the conversion takes about five times the size of a message
        this.authenticatesByCertificate = authenticatesByCertificate;
        this.fallback = fallback;
    }

    /** Converts one request and one response, so that no client waits while protobuf builds its descriptors. */
    public static void warmUp() {
        byte[] request = "{\"success\":[{\"request_range\":{\"key\":\"YQ==\"}},{\"request_put\":{\"key\":\"YQ==\"}}]}"
                .getBytes(StandardCharsets.UTF_8);
        try {
            new JsonRequestReader(true, request, false).next(TxnRequest.newBuilder());
            var _ = JsonFormat.printer()
                    .print(RangeResponse.newBuilder()
                            .setHeader(ResponseHeader.newBuilder().setMemberId(-1))
                            .addKvs(KeyValue.newBuilder().setKey(ByteString.copyFrom(request)))
                            .build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void serve(HttpRequest request, HttpExchange exchange) {
        String path = request.path().startsWith(V3BETA_PREFIX)
                ? V3_PREFIX + request.path().substring(V3BETA_PREFIX.length())
                : request.path();
        if (!path.startsWith(V3_PREFIX)) {
            fallback.serve(request, exchange);
            return;
        }
        if (request.client().commonName().isPresent() && authenticatesByCertificate.getAsBoolean()) {
            exchange.respond(COMMON_NAME_IGNORED);
            return;
        }
        boolean isWebSocket = exchange.upgrade();
        MethodDescriptor<?, ?> method = Routes.METHODS.get(path);
        if (method == null) {
            reject(exchange, Refusal.INVALID_REQUEST.status(Status.Code.NOT_FOUND, "Not Found"));
        } else if (!isWebSocket && !request.method().equals("POST")) {
            reject(exchange, Refusal.INVALID_REQUEST.status(Status.Code.UNIMPLEMENTED, "Method Not Allowed"));
        } else {
            boolean isStream = !method.getType().serverSendsOneMessage();
            ServedMethod<?, ?> served = Objects.requireNonNull(methods.get(method.getFullMethodName()));
            JsonResponseWriter responses = new JsonResponseWriter(exchange, isStream, executor);
            new JsonCall<>(served, request, metadata(request, isWebSocket), exchange, responses, responseBytesMax)
                    .start();
        }
    }

    private void reject(HttpExchange exchange, Status status) {
        new JsonResponseWriter(exchange, false, executor).close(status);
    }

    private static CallMetadata metadata(HttpRequest request, boolean isWebSocket) {
        Map<String, String> headers = new HashMap<>();
        BiConsumer<String, String> replace =
                (name, value) -> headers.compute(name, (_, old) -> value.isEmpty() ? old : value);
        replace.accept("authorization", isWebSocket ? TokenCookie.of(request).orElse("") : "");
        FORWARDED.forEach(name -> replace.accept(name, request.headers().get(METADATA_PREFIX + name)));
        replace.accept("authorization", request.headers().get("authorization"));
        String protocols = request.headers().get("sec-websocket-protocol");
        if (protocols.startsWith(TOKEN_PROTOCOL)) {
            headers.put(
                    "authorization",
                    protocols.substring(TOKEN_PROTOCOL.length()).trim());
        }
        return CallMetadata.of(headers.entrySet());
    }
}
