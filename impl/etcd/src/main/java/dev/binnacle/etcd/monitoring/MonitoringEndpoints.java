package dev.binnacle.etcd.monitoring;

import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.monitoring.HealthChecks.HealthCheck;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.service.ApiVersion;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP endpoints for health checks, metrics and the version. */
public final class MonitoringEndpoints implements HttpService {
    /**
     * The library gives every counter the suffix _total, which these counters of etcd do not have. A pattern that
     * begins with plain text is searched much more quickly than one that begins with a group.
     */
    private static final Pattern COUNTERS_WITHOUT_SUFFIX =
            Pattern.compile("# TYPE etcd_((?:server_health|server_learner_promote|network_snapshot_(?:send|receive))"
                    + "_(?:success|successes|failures)) gauge");

    public static final PrometheusTextFormatWriter METRICS_FORMAT = PrometheusTextFormatWriter.builder()
            .setIncludeCreatedTimestamps(false)
            .build();

    private static final Logger LOG = LoggerFactory.getLogger(MonitoringEndpoints.class);
    private static final int GZIP_BUFFER_BYTES = 16 << 10;
    private static final String JSON = "application/json";
    private static final List<HealthCheck> LIVENESS_CHECKS = List.of(HealthCheck.SERIALIZABLE_READ);
    private static final List<HealthCheck> READINESS_CHECKS = List.of(
            HealthCheck.DATA_CORRUPTION,
            HealthCheck.SERIALIZABLE_READ,
            HealthCheck.LINEARIZABLE_READ,
            HealthCheck.NON_LEARNER);

    private final MemberApi member;
    private final HealthChecks healthChecks;
    private final EndpointMetrics metrics;
    private final PrometheusRegistry registry;
    private final Executor scrapeExecutor;

    private final Map<String, List<HealthCheck>> checksByPath = new LinkedHashMap<>();
    private final boolean hasVersion;
    private final BooleanSupplier acceptsCalls;

    public MonitoringEndpoints(
            MemberApi member,
            EndpointMetrics metrics,
            PrometheusRegistry registry,
            Executor scrapeExecutor,
            boolean hasVersion,
            BooleanSupplier acceptsCalls) {
        this.member = member;
        this.healthChecks = new HealthChecks(member);
        this.metrics = metrics;
        this.registry = registry;
        this.scrapeExecutor = scrapeExecutor;
        this.hasVersion = hasVersion;
        this.acceptsCalls = acceptsCalls;
        addChecks("/livez", LIVENESS_CHECKS);
        addChecks("/readyz", READINESS_CHECKS);
    }

    private void addChecks(String path, List<HealthCheck> checks) {
        checksByPath.put(path, checks);
        checks.forEach(check -> checksByPath.put(path + "/" + check.path(), List.of(check)));
    }

    @Override
    public void serve(HttpRequest request, HttpExchange exchange) {
        serve(request, exchange::respond);
    }

    private void serve(HttpRequest request, Consumer<HttpResponse> callback) {
        List<HealthCheck> checks = checksByPath.get(request.path());
        boolean isVersion = hasVersion && request.path().equals("/version");
        if (request.path().equals("/metrics")) {
            boolean isCompressed = request.headers().get("accept-encoding").contains("gzip");
            scrapeExecutor.execute(() -> callback.accept(scrape(isCompressed)));
        } else if (checks == null && !isVersion && !request.path().equals("/health")) {
            callback.accept(errorResponse(404, "404 page not found"));
        } else if (!request.method().equals("GET")) {
            callback.accept(errorResponse(405, "Method Not Allowed").with("allow", "GET"));
        } else if (checks != null) {
            new HealthCheckRun(request, checks, callback).runNext();
        } else if (isVersion) {
            callback.accept(jsonResponse(200, version()));
        } else {
            health(request, callback);
        }
    }

    private static HttpResponse errorResponse(int status, String text) {
        return withoutSniffing(HttpResponse.text(status, text + "\n"));
    }

    private static HttpResponse withoutSniffing(HttpResponse response) {
        return response.with("x-content-type-options", "nosniff");
    }

    private static HttpResponse jsonResponse(int status, String body) {
        return HttpResponse.of(status, JSON, body.getBytes(StandardCharsets.UTF_8));
    }

    private HttpResponse scrape(boolean isCompressed) {
        metrics.scrapeStarted();
        ByteArrayOutputStream text = new ByteArrayOutputStream(256 * 1024);
        ByteArrayOutputStream body = new ByteArrayOutputStream(64 * 1024);
        try (OutputStream out = isCompressed ? new QuickGzip(body) : body) {
            METRICS_FORMAT.write(text, registry.scrape());
            out.write(COUNTERS_WITHOUT_SUFFIX
                    .matcher(text.toString(StandardCharsets.UTF_8))
                    .replaceAll("# TYPE etcd_$1 counter")
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible: the stream is in memory
        } catch (RuntimeException e) {
            LOG.error("cannot collect the metrics", e);
            return errorResponse(500, "cannot collect the metrics; the log of the member has the cause");
        } finally {
            metrics.scrapeEnded();
        }
        HttpResponse response = HttpResponse.of(200, METRICS_FORMAT.getContentType(), body.toByteArray());
        return isCompressed ? response.with("content-encoding", "gzip") : response;
    }

    /** The default level takes several times as long, for a few kilobytes less. */
    private static final class QuickGzip extends GZIPOutputStream {
        QuickGzip(OutputStream target) throws IOException {
            super(target, GZIP_BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private String version() {
        String cluster = member.view().clusterVersion();
        return "{\"etcdserver\":\"" + ApiVersion.CURRENT + "\",\"etcdcluster\":\""
                + (cluster.isEmpty() ? "not_decided" : cluster) + "\",\"storage\":\""
                + (cluster.isEmpty() ? "unknown" : cluster) + "\"}";
    }

    private void health(HttpRequest request, Consumer<HttpResponse> callback) {
        boolean isSerializable = request.parameters("serializable").contains("true");
        healthChecks.runOverall(request.parameters("exclude"), isSerializable, failure -> {
            // Probes of liveness use the serializable form, and must not restart a member that waits for its cluster.
            String reason = failure.isEmpty() && !isSerializable ? reasonToWait() : failure;
            boolean isHealthy = reason.isEmpty();
            metrics.countHealth(isHealthy);
            String body = "{\"health\":\"" + isHealthy + "\",\"reason\":\"" + reason + "\"}";
            // As in etcd, the content type is text, not JSON.
            callback.accept(isHealthy ? HttpResponse.text(200, body) : errorResponse(503, body));
        });
    }

    /** A member that passes all checks may still be starting. Empty if it serves the next call. */
    private String reasonToWait() {
        return acceptsCalls.getAsBoolean() ? "" : String.valueOf(Refusal.NOT_JOINED.getDescription());
    }

    /** Runs the checks of one request one after the other and collects the results. */
    private final class HealthCheckRun {
        private final String type;
        private final boolean isVerbose;
        private final Queue<HealthCheck> remaining;
        private final Consumer<HttpResponse> callback;
        private final List<String> lines = new ArrayList<>();
        private boolean isHealthy = true;

        HealthCheckRun(HttpRequest request, List<HealthCheck> checks, Consumer<HttpResponse> callback) {
            this.type = Arrays.asList(request.path().split("/")).get(1);
            this.isVerbose = request.query().containsKey("verbose");
            List<String> excluded = request.parameters("exclude");
            this.remaining = new ArrayDeque<>(checks.stream()
                    .filter(check -> !excluded.contains(check.path()))
                    .toList());
            this.callback = callback;
        }

        void runNext() {
            HealthCheck check = remaining.poll();
            if (check == null) {
                String reason = isHealthy && type.equals("readyz") ? reasonToWait() : "";
                if (!reason.isEmpty()) {
                    isHealthy = false;
                    lines.add("[-]started failed: " + reason + "\n");
                }
                callback.accept(response());
            } else {
                healthChecks.run(check, reason -> {
                    record(check, reason);
                    runNext();
                });
            }
        }

        private void record(HealthCheck check, String reason) {
            boolean passed = reason.isEmpty();
            metrics.countHealthCheck(type, check.path(), passed);
            isHealthy &= passed;
            lines.add(passed ? "[+]" + check.path() + " ok\n" : "[-]" + check.path() + " failed: " + reason + "\n");
        }

        private HttpResponse response() {
            String details = isVerbose || !isHealthy ? String.join("", lines) : "";
            return isHealthy ? withoutSniffing(HttpResponse.text(200, details + "ok\n")) : errorResponse(503, details);
        }
    }
}
