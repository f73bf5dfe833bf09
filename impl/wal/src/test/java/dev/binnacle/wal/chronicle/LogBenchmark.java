package dev.binnacle.wal.chronicle;

import com.sun.management.ThreadMXBean;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Compares the speed of both logs with group commit at several batch sizes. Writes short bursts to them in turn, so
 * that other load on the disk affects both equally. Takes one argument: a directory on the disk to measure.
 */
final class LogBenchmark {
    private static final int PAYLOAD_BYTES = 256;
    private static final int[] BATCHES = {1, 16, 128};
    private static final int WARM_UP_BURSTS = 20;
    private static final int BURSTS = 120;
    private static final int BATCHES_PER_BURST = 50;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final LogImplementation implementation;
    private final WriteAheadLog log;
    private final int batch;
    private final long[] samplesNs = new long[BURSTS * BATCHES_PER_BURST];
    private int samples;
    private long garbageBytes;
    private long lastIndex;

    private LogBenchmark(LogImplementation implementation, Path directory, int batch) {
        this.implementation = implementation;
        WalConfig config = WalConfig.of(directory.resolve(implementation.name()), new WalIdentity(1, 1));
        this.log = implementation.open(config, new FileSystemStorage());
        this.batch = batch;
    }

    public static void main(String[] arguments) throws IOException {
        System.out.println("log        batch  entries/s   p50 us   p99 us  p99.9 us  garbage B/entry");
        for (int batch : BATCHES) {
            try (TempDirectory temp = new TempDirectory(Path.of(arguments[0]))) {
                List<LogBenchmark> benchmarks = new ArrayList<>();
                for (LogImplementation implementation : LogImplementation.values()) {
                    benchmarks.add(new LogBenchmark(implementation, temp.path("batch" + batch), batch));
                }
                for (int burst = 0; burst < WARM_UP_BURSTS + BURSTS; burst++) {
                    for (LogBenchmark benchmark : benchmarks) {
                        benchmark.burst(burst >= WARM_UP_BURSTS);
                    }
                }
                for (LogBenchmark benchmark : benchmarks) {
                    benchmark.log.close();
                    System.out.println(benchmark.result());
                }
            }
        }
    }

    private void burst(boolean isMeasured) {
        for (int i = 0; i < BATCHES_PER_BURST; i++) {
            List<Entry> entries = nextBatch();
            long bytesBefore = allocatedBytes();
            long startNs = System.nanoTime();
            log.append(null, entries);
            log.force();
            if (isMeasured) {
                samplesNs[samples++] = System.nanoTime() - startNs;
                garbageBytes += allocatedBytes() - bytesBefore;
            }
        }
    }

    private List<Entry> nextBatch() {
        List<Entry> entries = new ArrayList<>(batch);
        for (int i = 0; i < batch; i++) {
            entries.add(new Entry(++lastIndex, 1, EntryKind.COMMAND, new byte[PAYLOAD_BYTES]));
        }
        return entries;
    }

    private String result() {
        Arrays.sort(samplesNs);
        double seconds = Arrays.stream(samplesNs).sum() / 1e9;
        return String.format(
                Locale.ROOT,
                "%-9s %6d %10.0f %8.0f %8.0f %9.0f %16.2f",
                implementation,
                batch,
                (double) samples * batch / seconds,
                samplesNs[samples / 2] / 1e3,
                samplesNs[samples * 99 / 100] / 1e3,
                samplesNs[(int) (samples * 999L / 1000)] / 1e3,
                (double) garbageBytes / samples / batch);
    }

    private static long allocatedBytes() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }
}
