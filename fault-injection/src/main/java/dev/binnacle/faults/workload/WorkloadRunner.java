package dev.binnacle.faults.workload;

import dev.binnacle.faults.recording.HistoryRecorder;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs the clients of the workloads. Steps start at a fixed rate regardless of earlier ones. If all clients are
 * blocked, the delayed steps keep their intended start times, so that the measured latencies include the whole pause.
 */
public final class WorkloadRunner implements AutoCloseable {
    /** Steps that are later than this are skipped; the schedule continues from the current time. */
    private static final long DELAY_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final HistoryRecorder recorder;
    private final long intervalNs;
    private final AtomicLong nextNs;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;
    private volatile @Nullable Throwable failure;

    /** @param stepsPerSecond of all workloads with a fixed rate together */
    public WorkloadRunner(HistoryRecorder recorder, int stepsPerSecond) {
        this.recorder = recorder;
        this.intervalNs = TimeUnit.SECONDS.toNanos(1) / stepsPerSecond;
        this.nextNs = new AtomicLong(recorder.clock().nowNs());
    }

    /** Starts the clients of these workloads. */
    public void start(List<Workload> workloads, RecordedClient.MemberDirectory members, int memberCount, long seed) {
        Random seedSource = new Random(seed);
        for (Workload workload : workloads) {
            for (int clientIndex = 0; clientIndex < workload.clientCount(memberCount); clientIndex++) {
                RecordedClient client =
                        new RecordedClient(recorder, members, workload.name(), clientIndex, seedSource.nextLong());
                Thread thread = new Thread(() -> runClient(workload, client), workload.name() + "-" + clientIndex);
                thread.setDaemon(true);
                threads.add(thread);
                thread.start();
            }
        }
    }

    private void runClient(Workload workload, RecordedClient client) {
        try (client) {
            while (!isStopped) {
                if (workload.isPaced()) {
                    client.setIntendedStart(awaitNextStart());
                }
                if (!isStopped) {
                    workload.step(client);
                }
            }
        } catch (RuntimeException | Error e) {
            failure = e; // a client that stops is a failure of the harness, never a success
        }
    }

    private long awaitNextStart() {
        long scheduledNs = nextNs.getAndAdd(intervalNs);
        long nowNs = recorder.clock().nowNs();
        if (nowNs - scheduledNs > DELAY_NS_MAX) {
            nextNs.compareAndSet(scheduledNs + intervalNs, nowNs);
        }
        recorder.clock().waitUntil(scheduledNs);
        return scheduledNs;
    }

    /** Calls {@link Workload#cleanUp} of each workload. */
    public void cleanUp(List<Workload> workloads, RecordedClient.MemberDirectory members) {
        for (Workload workload : workloads) {
            try (RecordedClient client = new RecordedClient(recorder, members, workload.name(), 0, 0)) {
                workload.cleanUp(client);
            } catch (RuntimeException e) {
                failure = e;
            }
        }
    }

    /** The exception that ended a client, if any. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Lets the clients complete their current steps within the time-out, and then interrupts them. */
    public void stop(long timeoutMs) {
        isStopped = true;
        RunClock clock = recorder.clock();
        long untilNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        for (Thread thread : threads) {
            try {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(untilNs - clock.nowNs())));
                thread.interrupt();
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    @Override
    public void close() {
        stop(0);
    }
}
