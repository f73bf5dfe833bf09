package dev.binnacle.distribution;

import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs a member of a cluster of three under load, as follower and as leader, and stores its loaded classes and profiles
 * in an AOT cache, so that packaged members start and warm up faster.
 */
final class TrainingRun {
    static final String CACHE = "lib/binnacle.aot";
    private static final int PORT_MIN = 9400;
    private static final int PORT_MAX = 9999;
    private static final int START_TIMEOUT_S = 90;
    private static final int STOP_TIMEOUT_S = 180;

    private final ApplicationFolder application;
    private final Path directory;
    private final List<MemberPorts> cluster = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private int nextPort = PORT_MIN;

    private record MemberPorts(String name, int client, int clientTls, int peer) {
        String peerUrl() {
            return "http://127.0.0.1:" + peer;
        }
    }

    private TrainingRun(ApplicationFolder application) throws IOException {
        this.application = application;
        this.directory = Files.createTempDirectory("binnacle-training");
        for (String name : List.of("trained", "second", "third")) {
            cluster.add(new MemberPorts(name, freePort(), freePort(), freePort()));
        }
    }

    static void createCache(ApplicationFolder application) throws IOException, InterruptedException {
        TrainingRun run = new TrainingRun(application);
        try {
            run.train();
        } finally {
            for (Process process : run.processes) {
                process.destroyForcibly().waitFor();
            }
            ApplicationFolder.deleteTree(run.directory);
        }
    }

    private void train() throws IOException, InterruptedException {
        Path cache = application.root().resolve(CACHE);
        MemberPorts trained = cluster.get(0);
        // The others create a certificate: every member would load the classes for that, if they were in the cache.
        List<MemberPorts> others = cluster.subList(1, cluster.size());
        for (MemberPorts member : others) {
            start(member, "-XX:TieredStopAtLevel=1", "--auto-tls");
        }
        for (int member = 0; member < others.size(); member++) {
            awaitReady(processes.get(member), log(others.get(member)));
        }
        Path certificates = directory.resolve(others.get(0).name()).resolve("fixtures/client");
        String[] tlsFlags = {
            "--cert-file=" + certificates.resolve("cert.pem"), "--key-file=" + certificates.resolve("key.pem")
        };
        Process process = start(trained, "-XX:AOTCacheOutput=" + cache, tlsFlags);
        awaitReady(process, log(trained));
        try (TrainingRequests requests =
                new TrainingRequests(cluster.stream().map(MemberPorts::client).toList(), trained.clientTls())) {
            requests.send();
        } catch (ExecutionException | StatusException | StatusRuntimeException e) {
            throw new IOException("a request of the training run failed: " + Files.readString(log(trained)), e);
        }
        process.destroy(); // the JVM writes the cache when it ends
        if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS) || !Files.exists(cache)) {
            throw new IOException("the training run created no AOT cache: " + Files.readString(log(trained)));
        }
    }

    private Process start(MemberPorts member, String javaOptions, String... tlsFlags) throws IOException {
        String clientUrls = "http://127.0.0.1:" + member.client() + ",https://127.0.0.1:" + member.clientTls();
        ProcessBuilder command = new ProcessBuilder(
                application.launcher().toString(),
                "server",
                "--name=" + member.name(),
                "--data-dir=" + directory.resolve(member.name()),
                "--election-timeout=5000", // no election on a busy machine
                "--listen-client-urls=" + clientUrls,
                "--advertise-client-urls=" + clientUrls,
                "--listen-peer-urls=" + member.peerUrl(),
                "--initial-advertise-peer-urls=" + member.peerUrl(),
                "--initial-cluster="
                        + cluster.stream()
                                .map(each -> each.name() + "=" + each.peerUrl())
                                .collect(Collectors.joining(",")));
        command.environment().put("BINNACLE_JAVA_OPTS", javaOptions);
        command.command().addAll(List.of(tlsFlags));
        Process process = command.redirectErrorStream(true)
                .redirectOutput(log(member).toFile())
                .start();
        processes.add(process);
        return process;
    }

    private Path log(MemberPorts member) {
        return directory.resolve(member.name() + ".log");
    }

    /** Ports lie below the range of outgoing connections, which could take them before the member does. */
    private int freePort() throws IOException {
        while (true) {
            try (ServerSocket socket = new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                if (nextPort > PORT_MAX) {
                    throw e;
                }
            }
        }
    }

    private static void awaitReady(Process member, Path log) throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_S);
        while (member.isAlive() && System.nanoTime() < deadlineNs) {
            String lines = Files.readString(log);
            if (lines.contains("published local member") && lines.contains("ready to serve client requests")) {
                return;
            }
            Thread.sleep(50);
        }
        throw new IOException("the member of the training run did not start: " + Files.readString(log));
    }
}
