package dev.binnacle.inspect.diagnose;

import com.google.protobuf.Empty;
import com.google.protobuf.Struct;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.DiagnosedMetric;
import dev.binnacle.diagnosis.Figures;
import dev.binnacle.diagnosis.MetricSamples;
import dev.binnacle.diagnosis.MetricSamples.Series;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.monitoring.ClientUsage;
import dev.binnacle.inspect.source.ClusterClient;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TlsProtocols;
import dev.binnacle.tls.TrustPolicy;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads one endpoint. It asks for the metrics and makes the gRPC calls side by side, because either may fail alone: the
 * calls may need a login, which needs a leader, and etcd can serve its metrics on another port.
 */
final class EndpointReader implements AutoCloseable {
    private static final Pattern ALARM = Pattern.compile("(?:memberID: *(\\d{1,20}) +)?alarm: *(\\w+)");

    private final ClientEndpoint endpoint;
    private final EventLoopGroup loops;
    private final Executor threads;
    private final @Nullable SslContext tls;
    private final ManagedChannel channel;
    private final CompletableFuture<Channel> loggedIn;

    /** @param members null if the member has not listed them; a learner does not */
    record Calls(StatusResponse status, @Nullable MemberListResponse members) {}

    private record Timed<T>(@Nullable T value, @Nullable Throwable failure, long timeMs) {}

    EndpointReader(ClientEndpoint endpoint, ClusterClient given, EventLoopGroup loops, Executor threads)
            throws IOException {
        // A cluster may advertise https although the first endpoint has no TLS.
        TlsFiles files = Objects.requireNonNullElseGet(
                given.tls(), () -> new TlsFiles(null, null, TrustPolicy.SYSTEM_AUTHORITIES, TlsProtocols.DEFAULT));
        ClusterClient client = new ClusterClient(
                List.of(endpoint.url()), files, given.user(), given.password(), given.token(), given.timeoutMs());
        this.endpoint = endpoint;
        this.loops = loops;
        this.threads = threads;
        this.tls = endpoint.usesTls() ? files.clientContext(List.of("http/1.1")) : null;
        this.channel = client.connect(endpoint.url());
        this.loggedIn = CompletableFuture.supplyAsync(() -> client.withCredentials(channel), threads);
    }

    /** The channel for calls as the given user. */
    CompletableFuture<Channel> loggedIn() {
        return loggedIn;
    }

    /** Status and list of members. Neither call needs a leader. */
    CompletableFuture<Calls> call(int timeoutMs) {
        return loggedIn.thenApplyAsync(
                        calls -> new Calls(
                                MaintenanceGrpc.newBlockingStub(calls).status(StatusRequest.getDefaultInstance()),
                                listMembers(calls)),
                        threads)
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
    }

    private static @Nullable MemberListResponse listMembers(Channel calls) {
        try {
            return ClusterGrpc.newBlockingStub(calls).memberList(MemberListRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            return null;
        }
    }

    /** Never fails, and completes within the timeout. */
    CompletableFuture<Reading> read(CompletableFuture<Calls> calls, int timeoutMs) {
        CompletableFuture<MetricsPage> page = CompletableFuture.completedFuture(timeoutMs)
                .thenComposeAsync(this::fetch, threads)
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
        return timed(page)
                .thenCombine(timed(calls), (metrics, status) -> readingOf(metrics, status, timeoutMs))
                .thenCombine(TrialClient.run(loggedIn, calls, timeoutMs), Reading::with)
                .thenCombine(holderNames(timeoutMs), EndpointReader::withSeries);
    }

    /** Empty for etcd, and without the role root. */
    private CompletableFuture<List<Series>> holderNames(int timeoutMs) {
        return loggedIn.thenCompose(calls -> TrialClient.firstResponse(
                        calls, ClientUsage.HOLDERS_METHOD, Empty.getDefaultInstance(), timeoutMs))
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> Struct.getDefaultInstance())
                .thenApply(holders -> holders.getFieldsMap().entrySet().stream()
                        .map(holder ->
                                namesOf(holder.getKey(), holder.getValue().getStructValue()))
                        .toList());
    }

    private static Series namesOf(String resource, Struct holder) {
        Map<String, String> labels = new HashMap<>(Map.of("resource", resource));
        holder.getFieldsMap().forEach((name, text) -> labels.put(name, text.getStringValue()));
        return new Series(DiagnosedMetric.HOLDER_NAMES, labels, 1);
    }

    private static Reading withSeries(Reading reading, List<Series> more) {
        return new Reading(
                reading.endpoint(),
                reading.timeMs(),
                reading.contact(),
                reading.failure(),
                reading.samples().orElse(more),
                reading.trial());
    }

    private CompletableFuture<MetricsPage> fetch(int timeoutMs) {
        try {
            return MetricsPage.fetch(endpoint, tls, loops, timeoutMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> CompletableFuture<Timed<T>> timed(CompletableFuture<T> result) {
        return result.handle((value, failure) -> new Timed<>(value, failure, System.currentTimeMillis()));
    }

    private Reading readingOf(Timed<MetricsPage> metrics, Timed<Calls> calls, int timeoutMs) {
        MetricsPage page = metrics.value;
        MetricSamples samples =
                page == null || page.status() != 200 ? MetricSamples.NONE : MetricSamples.parse(page.text());
        boolean hasMetrics = !samples.series().isEmpty();
        String failure = page == null
                ? describe(metrics.failure, timeoutMs)
                : "/metrics has the status " + page.status() + " and no metrics of etcd";
        if (!hasMetrics && calls.value == null) {
            return new Reading(endpoint.url(), metrics.timeMs, contactOf(metrics.failure), failure, samples);
        }
        List<Series> more = calls.value == null ? new ArrayList<>() : seriesOf(calls.value.status);
        if (page != null) {
            page.certificateExpirySeconds()
                    .ifPresent(seconds -> more.add(new Series(
                            DiagnosedMetric.CERTIFICATE_EXPIRY, Map.of("flag", "cert-file"), (double) seconds)));
        }
        if (hasMetrics) {
            failure = calls.value == null ? describe(calls.failure, timeoutMs) : "";
        }
        return new Reading(
                endpoint.url(),
                hasMetrics ? metrics.timeMs : calls.timeMs,
                Contact.ANSWERED,
                failure,
                samples.orElse(more));
    }

    /** The status under the names of the metrics that say the same. */
    private static List<Series> seriesOf(StatusResponse status) {
        long id = status.getHeader().getMemberId();
        List<Series> series = new ArrayList<>(List.of(
                new Series(DiagnosedMetric.SERVER_ID, Map.of("server_id", Long.toHexString(id)), 1),
                new Series(DiagnosedMetric.HAS_LEADER, Map.of(), status.getLeader() == 0 ? 0 : 1),
                new Series(DiagnosedMetric.IS_LEADER, Map.of(), status.getLeader() == id ? 1 : 0),
                new Series(DiagnosedMetric.COMMITTED, Map.of(), (double) status.getRaftIndex()),
                new Series(DiagnosedMetric.APPLIED, Map.of(), (double) status.getRaftAppliedIndex()),
                new Series(DiagnosedMetric.DATABASE_SIZE, Map.of(), (double) status.getDbSize()),
                new Series(DiagnosedMetric.DATABASE_USED, Map.of(), (double) status.getDbSizeInUse()),
                new Series(DiagnosedMetric.QUOTA, Map.of(), (double) status.getDbSizeQuota())));
        for (String error : status.getErrorsList()) {
            Matcher alarm = ALARM.matcher(error);
            if (alarm.find()) {
                String member = new BigInteger(Objects.requireNonNullElse(alarm.group(1), "0")).toString(16);
                series.add(new Series(
                        DiagnosedMetric.ALARMS, Map.of("server_id", member, "alarm_type", alarm.group(2)), 1));
            }
        }
        return series;
    }

    static Contact contactOf(@Nullable Throwable failure) {
        Throwable cause = unwrap(failure);
        if (isTimeout(cause) || cause instanceof NoRouteToHostException) {
            return Contact.SILENT;
        }
        return cause instanceof ConnectException
                        && String.valueOf(cause.getMessage()).contains("refused")
                ? Contact.NOT_LISTENING
                : Contact.FAILED;
    }

    private static boolean isTimeout(@Nullable Throwable cause) {
        return cause instanceof TimeoutException || cause instanceof ConnectTimeoutException;
    }

    /** A failure of a call or a connection, in one line. */
    static String describe(@Nullable Throwable failure, int timeoutMs) {
        Throwable cause = unwrap(failure);
        if (cause == null || isTimeout(cause)) {
            return "no answer within " + Figures.duration(timeoutMs / 1e3);
        } else if (cause instanceof UnknownHostException) {
            return "the name of the host is unknown";
        } else if (contactOf(cause) == Contact.NOT_LISTENING) {
            return "the connection is refused";
        } else if (cause instanceof StatusRuntimeException call
                && call.getStatus().getDescription() != null) {
            return call.getStatus().getDescription().lines().findFirst().orElse("");
        }
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text =
                Optional.ofNullable(cause.getMessage()).orElse(cause.getClass().getSimpleName());
        return text.startsWith("not an SSL/TLS record")
                ? "the port has no TLS"
                : text.lines().findFirst().orElse("");
    }

    private static @Nullable Throwable unwrap(@Nullable Throwable failure) {
        return failure instanceof CompletionException || failure instanceof UncheckedIOException
                ? unwrap(failure.getCause())
                : failure;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
