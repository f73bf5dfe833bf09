package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A writer that is killed with SIGKILL loses no entry that it has acknowledged. */
@Tag("processes")
class ProcessKillSystemTest {
    private static final int KILLS = 5;
    private static final int ROUNDS_MAX = 600;

    @TempDir
    Path temp;

    static WalConfig config(Path directory) {
        return new WalConfig(directory, LogFixture.IDENTITY, 20_000, WalConfig.BLOCK_BYTES_MIN);
    }

    @ParameterizedTest
    @EnumSource
    void a_killed_writer_loses_nothing_acknowledged(LogImplementation implementation)
            throws IOException, InterruptedException {
        Random random = new Random(Seeds.of(implementation.ordinal()));
        for (int kill = 0; kill < KILLS; kill++) {
            long acknowledged = runAndKill(implementation, 1 + random.nextInt(ROUNDS_MAX));

            try (WriteAheadLog log = implementation.open(config(temp))) {
                List<Entry> found = log.recovered().entries();
                assertThat(found).hasSizeGreaterThanOrEqualTo((int) acknowledged);
                for (Entry entry : found) {
                    assertThat(entry.payload())
                            .isEqualTo(LogFixture.entry(entry.index()).payload());
                }
            }
        }
    }

    /**
     * Runs a writer until it has acknowledged {@code rounds} batches, kills it, and returns the last acknowledged
     * index.
     */
    private long runAndKill(LogImplementation implementation, int rounds) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command(implementation))
                .redirectErrorStream(true)
                .start();
        StringBuilder otherLines = new StringBuilder();
        long acknowledged = 0;
        int acknowledgedRounds = 0;
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.startsWith(WriterProcess.ACKNOWLEDGED)) {
                    otherLines.append(line).append('\n');
                    continue;
                }
                acknowledged = indexIn(line, acknowledged);
                if (++acknowledgedRounds == rounds) {
                    process.toHandle().destroyForcibly(); // Process.destroyForcibly() would close the stream
                }
            }
        }
        process.waitFor();
        assertThat(acknowledgedRounds)
                .as("acknowledged batches; other output of the writer: %s", otherLines)
                .isGreaterThanOrEqualTo(rounds);
        return acknowledged;
    }

    /** The kill may truncate the last line. The truncated number is too small, which only weakens the check. */
    private static long indexIn(String line, long previous) {
        String number = line.substring(WriterProcess.ACKNOWLEDGED.length());
        return number.isEmpty() ? previous : Math.max(previous, Long.parseLong(number));
    }

    private List<String> command(LogImplementation implementation) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--") || argument.startsWith("-D"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                WriterProcess.class.getName(),
                implementation.name(),
                temp.toString()));
        return command;
    }
}
