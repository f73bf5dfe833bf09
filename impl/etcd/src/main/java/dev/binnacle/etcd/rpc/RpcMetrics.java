package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.GrpcServices;
import dev.binnacle.etcd.rpc.MethodMetrics.SlowCalls;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestWaits;
import io.grpc.MethodDescriptor;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;

/** Metrics of gRPC calls. They have etcd's names, so etcd's dashboards and alerts work unchanged. */
public final class RpcMetrics {
    /** Bounds the number of label values, because clients choose their version string. */
    private static final int CLIENT_VERSIONS_MAX = 100;

    private static final String[] METHOD_LABELS = {"grpc_type", "grpc_service", "grpc_method"};

    private final Counter started;
    private final HandledCalls handled = new HandledCalls();
    private final Counter received;
    private final Counter sent;
    private final Counter clientRequests;
    private final Histogram handlingSeconds;
    private final boolean measuresStreams;
    private final SlowCalls slowCalls;
    private final List<MethodMetrics> methods = new CopyOnWriteArrayList<>();
    private final CounterDataPoint receivedBytes;
    private final CounterDataPoint sentBytes;
    private final Map<String, CounterDataPoint> clientRequestsByKind = new ConcurrentHashMap<>();

    /**
     * @param measuresStreams whether the duration of streams is measured, too
     * @param slowCallMin single calls that take longer are logged
     * @param waits as {@link MemberApi#waitsDuring}
     */
    public RpcMetrics(
            PrometheusRegistry registry,
            boolean measuresStreams,
            Duration slowCallMin,
            LongFunction<RequestWaits> waits) {
        this.measuresStreams = measuresStreams;
        this.slowCalls = new SlowCalls(slowCallMin.toNanos(), waits);
        handlingSeconds = Histogram.builder()
                .name("grpc_server_handling_seconds")
                .help("Time from the start of an RPC to its completion on the server.")
                .labelNames(METHOD_LABELS)
                .classicOnly()
                .classicUpperBounds(.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10)
                .withoutExemplars()
                .register(registry);
        MetricFactory factory = new MetricFactory(registry);
        started = factory.counter("grpc_server_started_total", "RPCs started on the server.", METHOD_LABELS);
        received = factory.counter("grpc_server_msg_received_total", "Messages received.", METHOD_LABELS);
        sent = factory.counter("grpc_server_msg_sent_total", "Messages sent.", METHOD_LABELS);
        registry.register(handled);
        clientRequests = factory.counter(
                "etcd_server_client_requests_total",
                "Client requests per client API version.",
                "type",
                "client_api_version");
        receivedBytes = factory.counter("etcd_network_client_grpc_received_bytes_total", "Bytes from gRPC clients.");
        sentBytes = factory.counter("etcd_network_client_grpc_sent_bytes_total", "Bytes to gRPC clients.");
    }

    /** The counters of a method. All of them exist from the start, with the value 0. */
    MethodMetrics forMethod(MethodDescriptor<?, ?> method) {
        String type = typeLabel(method.getType());
        String service = String.valueOf(method.getServiceName());
        String name = String.valueOf(method.getBareMethodName());
        MethodMetrics metrics = new MethodMetrics(
                started.labelValues(type, service, name),
                received.labelValues(type, service, name),
                sent.labelValues(type, service, name),
                handled.add(Labels.of(METHOD_LABELS, new String[] {type, service, name})),
                method.getType() == MethodDescriptor.MethodType.UNARY || measuresStreams
                        ? handlingSeconds.labelValues(type, service, name)
                        : null,
                slowCalls,
                new RefusalLog());
        methods.add(metrics);
        return metrics;
    }

    /** How many calls were refused because the member had too much to do or to send. */
    public long overloadCount() {
        return methods.stream()
                .mapToLong(method -> method.refusals().overloadCount())
                .sum();
    }

    private static String typeLabel(MethodDescriptor.MethodType type) {
        return switch (type) {
            case UNARY, UNKNOWN -> "unary";
            case CLIENT_STREAMING -> "client_stream";
            case SERVER_STREAMING -> "server_stream";
            case BIDI_STREAMING -> "bidi_stream";
        };
    }

    void countClientRequest(String type, String version) {
        CounterDataPoint existing = clientRequestsByKind.get(version + type);
        (existing != null ? existing : registerClientRequestCounter(type, version)).inc();
    }

    private CounterDataPoint registerClientRequestCounter(String type, String version) {
        String label = clientRequestsByKind.size() < CLIENT_VERSIONS_MAX ? version : "unknown";
        return clientRequestsByKind.computeIfAbsent(label + type, kind -> clientRequests.labelValues(type, label));
    }

    public GrpcServices.ByteCounters byteCounters() {
        return new GrpcServices.ByteCounters(receivedBytes::inc, sentBytes::inc);
    }
}
