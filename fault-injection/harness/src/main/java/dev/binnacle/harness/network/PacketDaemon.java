package dev.binnacle.harness.network;

import dev.binnacle.local.ProcessExit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A process in the network namespace of a member that delays, duplicates, corrupts and reorders the packets that
 * iptables passes to it, or turns them into resets.
 */
public final class PacketDaemon implements AutoCloseable {
    /** Marks the packets that the daemon sends itself. */
    static final int OWN_MARK = 77;

    private final Process process;
    private final Path program;

    private PacketDaemon(Process process, Path program) {
        this.process = process;
        this.program = program;
    }

    /**
     * Returns when the daemon is connected to its queue.
     *
     * @param prefix a command that runs another one in the member's network namespace
     */
    static PacketDaemon start(List<String> prefix, int queue, LinkImpairment impairment) throws IOException {
        Path program = Files.createTempFile("binnacle-packets", ".pl");
        try (InputStream source =
                Objects.requireNonNull(PacketDaemon.class.getResourceAsStream("packets.pl"), "packets.pl")) {
            Files.write(program, source.readAllBytes());
        }
        List<String> command = new ArrayList<>(prefix);
        command.addAll(
                List.of("perl", program.toString(), Integer.toString(OWN_MARK), queueOptions(queue, impairment)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        PacketDaemon daemon = new PacketDaemon(process, program);
        BufferedReader output = process.inputReader();
        String first = output.readLine();
        if (!"ready".equals(first)) {
            daemon.close();
            throw new IOException("the packet daemon did not start: " + first);
        }
        return daemon;
    }

    /** The arguments of {@code packets.pl}. */
    private static String queueOptions(int queue, LinkImpairment impairment) {
        int delayMs = 0;
        int jitterMs = 0;
        int bytesPerSecond = 0;
        double duplicateProbability = 0;
        double corruptProbability = 0;
        double reorderProbability = 0;
        double youngResetProbability = 0;
        switch (impairment) {
            case LinkImpairment.Delay delay -> {
                delayMs = delay.delayMs();
                jitterMs = delay.jitterMs();
            }
            case LinkImpairment.Bandwidth bandwidth -> bytesPerSecond = bandwidth.bytesPerSecond();
            case LinkImpairment.PacketErrors packetErrors -> {
                delayMs = packetErrors.reorderProbability() > 0 ? 30 : 0; // reordering needs other packets that wait
                duplicateProbability = packetErrors.duplicateProbability();
                corruptProbability = packetErrors.corruptProbability();
                reorderProbability = packetErrors.reorderProbability();
            }
            case LinkImpairment.Reset _ -> youngResetProbability = 1;
            case LinkImpairment.LoseAnswers _ ->
                youngResetProbability = 1.0 / LinkImpairment.LoseAnswers.YOUNG_CONNECTIONS_PER_LOSS;
            case LinkImpairment.Cut _,
                    LinkImpairment.DropLarge _,
                    LinkImpairment.HangConnections _,
                    LinkImpairment.Loss _ -> {}
        }
        return String.format(
                Locale.ROOT,
                "%d:%d:%d:%d:%.3f:%.3f:%.3f:%.3f:%d",
                queue,
                delayMs,
                jitterMs,
                bytesPerSecond,
                duplicateProbability,
                corruptProbability,
                reorderProbability,
                youngResetProbability,
                LinkImpairment.LoseAnswers.YOUTH_MS);
    }

    @Override
    public void close() {
        process.destroy();
        ProcessExit.await(process);
        program.toFile().delete();
    }
}
