package dev.binnacle.testing.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The current faults of the network of a cluster. Thread-safe. */
final class NetworkFaults {
    /** In place of a member: a client, or a member that is not identified. */
    static final int OUTSIDE = -1;

    private final Random random;
    private final Set<Set<Integer>> partitions = new HashSet<>(); // one side of each
    private final Set<Integer> paused = new HashSet<>();
    private final Set<Integer> down = new HashSet<>();
    private final Map<Integer, Long> delaysNs = new HashMap<>();
    private final Map<Integer, Double> dropProbabilities = new HashMap<>();

    NetworkFaults(long seed) {
        random = new Random(seed);
    }

    synchronized void partition(Set<Integer> side) {
        partitions.add(Set.copyOf(side));
    }

    synchronized void setPaused(int member, boolean isPaused) {
        set(paused, member, isPaused);
    }

    /** All data of a member that is down is dropped, so that nobody sees how a killed member in this JVM shuts down. */
    synchronized void setDown(int member, boolean isDown) {
        set(down, member, isDown);
    }

    private synchronized void set(Set<Integer> members, int member, boolean isIncluded) {
        if (isIncluded) {
            members.add(member);
        } else {
            members.remove(member);
        }
        notifyAll();
    }

    synchronized void delay(int member, Duration delay) {
        delaysNs.put(member, delay.toNanos());
        notifyAll();
    }

    synchronized void drop(int member, double probability) {
        dropProbabilities.put(member, probability);
    }

    synchronized void heal() {
        partitions.clear();
        paused.clear();
        delaysNs.clear();
        dropProbabilities.clear();
        notifyAll();
    }

    /** Whether any data can pass between two members. */
    synchronized boolean connects(int one, int other) {
        return !isHeld(one, other) && dropProbability(one, other) < 1;
    }

    private boolean isHeld(int one, int other) {
        return paused.contains(one)
                || paused.contains(other)
                || (other != OUTSIDE
                        && partitions.stream().anyMatch(side -> side.contains(one) != side.contains(other)));
    }

    private double dropProbability(int one, int other) {
        return Math.max(dropProbabilities.getOrDefault(one, 0.0), dropProbabilities.getOrDefault(other, 0.0));
    }

    /**
     * Waits until data between a member and the other end of a connection is due. Returns false if it is dropped. Data
     * that a partition holds back arrives after its end, as with TCP's retransmissions.
     */
    synchronized boolean awaitDelivery(int member, int other, long readNs) throws InterruptedException {
        while (!down.contains(member) && !down.contains(other)) {
            long leftNs =
                    readNs + delaysNs.getOrDefault(member, 0L) + delaysNs.getOrDefault(other, 0L) - System.nanoTime();
            if (isHeld(member, other)) {
                wait(); // closing the connection interrupts it
            } else if (leftNs > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            } else {
                double probability = dropProbability(member, other);
                return probability == 0 || random.nextDouble() >= probability;
            }
        }
        return false;
    }
}
