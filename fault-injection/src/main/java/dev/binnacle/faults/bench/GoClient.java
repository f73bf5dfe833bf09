package dev.binnacle.faults.bench;

import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.SharedCertificate;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The program {@code fault-injection/go-client}, which uses etcd's client for Go as Kubernetes does. It writes one line
 * for each request: its kind, its latency in microseconds, and whether it succeeded.
 */
record GoClient(Path program) {
    /** The names of the cases that need this program. */
    static final String CASES = "(go|large|call)-.*";

    private static final Pattern SAMPLE = Pattern.compile("([a-z]+) ([0-9]{1,18}) (true|false)");
    private static final long END_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(35);

    /** The place where {@link #build} puts the program of a checkout. */
    static GoClient of(Path checkout) {
        return new GoClient(checkout.resolve("target/go-client"));
    }

    void build(Path checkout) throws IOException {
        try {
            Shell.runLong(checkout.resolve("fault-injection/go-client/build").toString(), program.toString());
        } catch (IOException e) {
            throw new IOException(
                    "these cases need a checkout and Go, or else a build of fault-injection/go-client that"
                            + " --go-client names: " + e.getMessage(),
                    e);
        }
    }

    /** Runs the program against some members, and returns its samples. */
    List<String> run(BenchCluster cluster, List<BenchMember> members, long durationNs, List<String> flags)
            throws IOException, InterruptedException {
        String endpoints = members.stream().map(BenchMember::clientUrl).collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(
                program.toAbsolutePath().toString(), "-endpoints=" + endpoints, "-duration=" + durationNs + "ns"));
        SharedCertificate tls = cluster.tls();
        if (tls != null) {
            command.addAll(List.of("-cert=" + tls.certificate(), "-key=" + tls.key()));
        }
        command.addAll(flags);
        Path samples = cluster.directory().resolve("go-client.txt");
        Path log = cluster.directory().resolve("go-client.log");
        Process process = new ProcessBuilder(command)
                .redirectOutput(samples.toFile())
                .redirectError(log.toFile())
                .start();
        try {
            if (!process.waitFor(durationNs + END_TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
                throw new IOException(program + " did not end after its load");
            }
            if (process.exitValue() != 0) {
                throw new IOException(
                        program + " ended with " + process.exitValue() + ": " + ManagedProcess.endOfLog(log));
            }
            return Files.readAllLines(samples);
        } finally {
            process.destroyForcibly();
        }
    }

    static LoadResult resultOf(List<String> lines, String kind, long durationNs) throws IOException {
        Histogram latenciesUs = new Histogram(LoadDriver.LATENCY_MAX_US, 3);
        long okCount = 0;
        for (String line : lines) {
            Matcher sample = SAMPLE.matcher(line);
            if (!sample.matches()) {
                throw new IOException(
                        "the program of --go-client wrote '" + line + "', and not KIND MICROSECONDS true|false");
            }
            if (sample.group(1).equals(kind)) {
                latenciesUs.recordValue(Math.min(LoadDriver.LATENCY_MAX_US, Long.parseLong(sample.group(2))));
                okCount += Boolean.parseBoolean(sample.group(3)) ? 1 : 0;
            }
        }
        return new LoadResult(latenciesUs, okCount, latenciesUs.getTotalCount() - okCount, durationNs, okCount);
    }
}
