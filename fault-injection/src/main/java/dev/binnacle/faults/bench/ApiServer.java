package dev.binnacle.faults.bench;

import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.SharedCertificate;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A process of Kubernetes' API server that stores its objects in a cluster with TLS, and a client for it. */
final class ApiServer implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
    private static final long POLL_INTERVAL_MS = 200;
    private static final int OK = 200;
    private static final int CREATED = 201;

    private final int port;
    private final String token = UUID.randomUUID().toString();
    private final Path log;
    private final HttpClient client;
    private final ManagedProcess process;

    /** Starts the process without waiting for it. */
    ApiServer(Path program, BenchCluster cluster) throws IOException {
        port = FreePort.next();
        SharedCertificate tls = Objects.requireNonNull(cluster.tls());
        Path tokens = Files.writeString(cluster.directory().resolve("tokens.csv"), token + ",bench,1,system:masters\n");
        String urls = cluster.members().stream().map(BenchMember::clientUrl).collect(Collectors.joining(","));
        log = cluster.directory().resolve("kube-apiserver.log");
        client = HttpClient.newBuilder().sslContext(tls.trustingContext()).build();
        List<String> command = List.of(
                program.toAbsolutePath().toString(),
                "--etcd-servers=" + urls,
                "--etcd-cafile=" + tls.certificate(),
                "--etcd-certfile=" + tls.certificate(),
                "--etcd-keyfile=" + tls.key(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--tls-cert-file=" + tls.certificate(),
                "--tls-private-key-file=" + tls.key(),
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                "--service-account-issuer=bench",
                "--service-account-key-file=" + tls.certificate(),
                "--service-account-signing-key-file=" + tls.key(),
                "--service-cluster-ip-range=10.96.0.0/24",
                "--disable-admission-plugins=ServiceAccount"); // no controller runs that would create the account
        process = ManagedProcess.start(command, Map.of(), log);
    }

    /** Waits until the server is ready and has created its namespace {@code default}. */
    void awaitReady() throws IOException, InterruptedException {
        long endNs = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!(isFound("/readyz") && isFound("/api/v1/namespaces/default"))) {
            if (!process.isAlive() || System.nanoTime() - endNs > 0) {
                List<String> lines = Files.readAllLines(log);
                throw new IOException("the API server did not become ready; its log ends with: "
                        + (lines.isEmpty() ? "" : lines.getLast()));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
        }
    }

    private boolean isFound(String path) throws InterruptedException {
        try {
            return client.send(request(path).build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == OK;
        } catch (IOException e) {
            return false; // it does not listen yet
        }
    }

    /** Fails unless the server creates the object. */
    CompletableFuture<Void> create(String path, String json) {
        HttpRequest post = request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return client.sendAsync(post, HttpResponse.BodyHandlers.ofString()).thenAccept(response -> {
            if (response.statusCode() != CREATED) {
                throw new IllegalStateException(
                        "the API server has answered " + response.statusCode() + ": " + response.body());
            }
        });
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + token)
                .timeout(REQUEST_TIMEOUT);
    }

    @Override
    public void close() {
        process.kill();
    }
}
