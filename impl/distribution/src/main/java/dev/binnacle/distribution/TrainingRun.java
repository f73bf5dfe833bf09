package dev.binnacle.distribution;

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
 * Runs a member of a cluster of three under load, as follower and as leader, and stores its loaded classes and profiles in an AOT cache, so that packaged members start
 * and warm up faster.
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
        for (MemberPorts member : cluster) {
            start(member, member.equals(trained) ? "-XX:AOTCacheOutput=" + cache : "-XX:TieredStopAtLevel=1");
        }
        for (int member = 0; member < cluster.size(); member++) {
            awaitReady(processes.get(member), log(cluster.get(member)));
        }
        try (TrainingRequests requests =
                new TrainingRequests(cluster.stream().map(MemberPorts::client).toList(), trained.clientTls())) {
            requests.send();
        } catch (ExecutionException | StatusRuntimeException e) {
            throw new IOException("a request of the training run failed: " + Files.readString(log(trained)), e);
        }
        processes.get(0).destroy(); // the JVM writes the cache when it ends
        if (!processes.get(0).waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS) || !Files.exists(cache)) {
            throw new IOException("the training run created no AOT cache: " + Files.readString(log(trained)));
        }
    }

    private void start(MemberPorts member, String javaOptions) throws IOException {
        String clientUrls = "http://127.0.0.1:" + member.client() + ",https://127.0.0.1:" + member.clientTls();
        ProcessBuilder command = new ProcessBuilder(
                application.launcher().toString(),
                "server",
                "--name=" + member.name(),
                "--data-dir=" + directory.resolve(member.name()),
                "--auto-tls",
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
        processes.add(command.redirectErrorStream(true)
                .redirectOutput(log(member).toFile())
                .start());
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
