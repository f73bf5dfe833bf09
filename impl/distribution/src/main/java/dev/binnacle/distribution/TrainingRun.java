package dev.binnacle.distribution;

import dev.binnacle.local.Directories;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.local.SharedCertificate;
import dev.binnacle.tls.KeyPairFiles;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs a member of a cluster of three under load, as follower and as leader, and stores its loaded classes and profiles
 * in an AOT cache, so that packaged members start and warm up faster.
 */
final class TrainingRun {
    static final String CACHE = "lib/binnacle.aot";
    /** With low thresholds, a short run stores a profile of every method that a long one would find hot. */
    private static final String PROFILING_OPTIONS = "-XX:CompileThresholdScaling=0.5";

    private static final int START_TIMEOUT_S = 90;
    private static final int STOP_TIMEOUT_S = 180;

    private final ApplicationFolder application;
    private final Path directory;
    private final List<MemberPorts> cluster = new ArrayList<>();
    private final List<ManagedProcess> processes = new ArrayList<>();

    private record MemberPorts(String name, int client, int clientTls, int peer) {
        MemberSpec specIn(Path directory) {
            String clientUrls = "http://127.0.0.1:" + client + ",https://127.0.0.1:" + clientTls;
            return new MemberSpec(name, directory.resolve(name), clientUrls, "https://127.0.0.1:" + peer);
        }
    }

    private TrainingRun(ApplicationFolder application) throws IOException {
        this.application = application;
        this.directory = Files.createTempDirectory("binnacle-training");
        for (String name : List.of("trained", "second", "third")) {
            cluster.add(new MemberPorts(name, FreePort.next(), FreePort.next(), FreePort.next()));
        }
    }

    static void createCache(ApplicationFolder application) throws IOException, InterruptedException {
        TrainingRun run = new TrainingRun(application);
        try {
            run.train();
        } finally {
            run.processes.forEach(ManagedProcess::kill);
            Directories.delete(run.directory);
        }
    }

    private void train() throws IOException, InterruptedException {
        Path cache = application.root().resolve(CACHE);
        MemberPorts trained = cluster.get(0);
        SharedCertificate tls = SharedCertificate.createIn(directory);
        KeyPairFiles keys = new KeyPairFiles(tls.certificate(), tls.key());
        List<MemberPorts> others = cluster.subList(1, cluster.size());
        for (MemberPorts member : others) {
            start(member, "-XX:TieredStopAtLevel=1", tls);
        }
        ManagedProcess process = start(trained, PROFILING_OPTIONS + " -XX:AOTCacheOutput=" + cache, tls);
        for (int member = 0; member < others.size(); member++) {
            awaitReady(processes.get(member), log(others.get(member)));
        }
        awaitReady(process, log(trained));
        try (TrainingRequests requests =
                new TrainingRequests(cluster.stream().map(MemberPorts::client).toList(), trained.clientTls(), keys)) {
            requests.send();
        } catch (ExecutionException | StatusException | StatusRuntimeException e) {
            throw new IOException("a request of the training run failed: " + Files.readString(log(trained)), e);
        }
        process.terminate(TimeUnit.SECONDS.toMillis(STOP_TIMEOUT_S)); // the JVM writes the cache when it ends
        if (!Files.exists(cache)) {
            throw new IOException("the training run created no AOT cache: " + Files.readString(log(trained)));
        }
    }

    private ManagedProcess start(MemberPorts member, String javaOptions, SharedCertificate tls) throws IOException {
        List<String> command = new ArrayList<>(List.of(application.launcher().toString(), "server"));
        command.addAll(member.specIn(directory)
                .flags(cluster.stream().map(each -> each.specIn(directory)).toList()));
        command.add("--election-timeout=5000"); // no election on a busy machine
        command.addAll(tls.memberFlags());
        ManagedProcess process = ManagedProcess.start(command, Map.of("BINNACLE_JAVA_OPTS", javaOptions), log(member));
        processes.add(process);
        return process;
    }

    private Path log(MemberPorts member) {
        return directory.resolve(member.name() + ".log");
    }

    private static void awaitReady(ManagedProcess member, Path log) throws IOException, InterruptedException {
        member.awaitLog(
                log, Duration.ofSeconds(START_TIMEOUT_S), "published local member", "ready to serve client requests");
    }
}
