package dev.binnacle.faults.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster of each system, which all run at once and take turns within seconds. A machine whose speed changes by half
 * within a minute would otherwise decide the ratio of short measurements. All rounds have the same clusters.
 */
final class SideBySide implements AutoCloseable {
    /** A cluster that still works in the background would slow the next one. Processor time has steps of 10 ms. */
    private static final long IDLE_CHECK_NS = 40_000_000;

    private final List<Side> sides = new ArrayList<>();
    private final int firstRound;
    private final int lastRound;
    private final Publisher publisher;

    record Side(BenchCluster cluster, CaseRecorder recorder) {}

    /** Gets the recorder after each measurement. */
    @FunctionalInterface
    interface Publisher {
        void publish(CaseRecorder recorder) throws IOException;
    }

    SideBySide(int firstRound, int lastRound, Publisher publisher) {
        this.firstRound = firstRound;
        this.lastRound = lastRound;
        this.publisher = publisher;
    }

    /** Takes over the cluster. */
    void add(Side side) {
        sides.add(side);
    }

    List<Side> sides() {
        return List.copyOf(sides);
    }

    /** Runs the task of each side once in each round. Every second round has the sides in reverse order. */
    void measureInTurns(List<CaseRecorder.Task> tasks) throws IOException, InterruptedException {
        List<Long> pids =
                sides.stream().flatMap(side -> side.cluster.pids().stream()).toList();
        for (int round = firstRound; round <= lastRound; round++) {
            for (int place = 0; place < sides.size(); place++) {
                int index = round % 2 == 0 ? sides.size() - 1 - place : place;
                ResourceUsage.awaitIdle(pids, IDLE_CHECK_NS);
                sides.get(index).recorder.startRound(round);
                tasks.get(index).run();
                publisher.publish(sides.get(index).recorder);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Side side : sides) {
            side.cluster.close();
        }
    }
}
