package dev.binnacle.etcd;

import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.monitoring.MonitoringEndpoints;
import dev.binnacle.etcd.rpc.RpcMetrics;
import dev.binnacle.statemachine.request.RequestWaits;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The client port of a member that has no data yet. It is alive, not ready, and says why; it accepts no calls. */
public final class WaitingServer implements AutoCloseable {
    private final Listeners listeners;

    private WaitingServer(Listeners listeners) {
        this.listeners = listeners;
    }

    /** @param reason one line without quotation marks; any thread */
    public static WaitingServer start(ServerConfig config, Supplier<String> reason, PrometheusRegistry registry)
            throws IOException {
        RpcMetrics metrics = new RpcMetrics(registry, false, Duration.ZERO, _ -> RequestWaits.NONE);
        Listeners listeners = new Listeners(config, metrics.byteCounters(), () -> 0);
        HttpService endpoints = new StartingGateway(
                (request, exchange) -> exchange.respond(responseTo(request.path(), reason.get(), registry)));
        try {
            listeners.listen(List.of(), new HttpAccessFilter(config.httpAccess(), endpoints), endpoints, () -> false);
        } catch (IOException e) {
            listeners.stop(Duration.ZERO);
            throw e;
        }
        return new WaitingServer(listeners);
    }

    private static HttpResponse responseTo(String path, String reason, PrometheusRegistry registry) {
        if (path.startsWith("/livez")) {
            return HttpResponse.text(200, "ok\n");
        } else if (path.startsWith("/readyz")) {
            return HttpResponse.text(503, "[-]linearizable_read failed: " + reason + "\n");
        } else if (path.equals("/health")) {
            return HttpResponse.text(503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}\n");
        }
        return path.equals("/metrics") ? metrics(registry) : HttpResponse.text(404, "404 page not found\n");
    }

    private static HttpResponse metrics(PrometheusRegistry registry) {
        PrometheusTextFormatWriter writer = MonitoringEndpoints.METRICS_FORMAT;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible: the stream is in memory
        }
        return HttpResponse.of(200, writer.getContentType(), text.toByteArray());
    }

    @Override
    public void close() {
        listeners.stop(Duration.ZERO);
    }
}
