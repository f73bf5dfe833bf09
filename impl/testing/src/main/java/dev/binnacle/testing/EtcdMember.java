package dev.binnacle.testing;

import dev.binnacle.testing.spi.ClusterControl;
import java.net.URI;
import java.time.Duration;

/** A member of an {@link EtcdCluster}, and its faults. {@link EtcdCluster#heal} ends all of them. */
public final class EtcdMember {
    private final EtcdCluster cluster;
    private final int index;

    EtcdMember(EtcdCluster cluster, int index) {
        this.cluster = cluster;
        this.index = index;
    }

    /** {@code n0}, {@code n1}, and so on. */
    public String name() {
        return ClusterControl.name(index);
    }

    public URI clientUri() {
        return cluster.control().clientUri(index);
    }

    /** Whether it has not stopped. A paused member counts as running. */
    public boolean isRunning() {
        return cluster.control().isRunning(index);
    }

    /** The last million characters of its log since its latest start. */
    public String log() {
        return cluster.control().log(index);
    }

    /** Stops it gracefully, if it runs. A leader transfers its leadership first. */
    public void stop() {
        cluster.control().stop(index);
    }

    /** Stops it at once, if it runs. Its connections are reset, and calls in progress get no response. */
    public void kill() {
        cluster.control().kill(index);
    }

    /** Starts it with its data, unless it runs. If it can reach a majority, this returns when it serves clients. */
    public void start() {
        cluster.control().start(index);
    }

    /** Calls {@link #stop} and {@link #start}. */
    public void restart() {
        stop();
        start();
    }

    /** Makes it unresponsive, as in a long garbage collection: its connections stay open, but no data passes. */
    public void pause() {
        cluster.control().setPaused(index, true);
    }

    /** Ends a pause. The data that was held back is delivered. */
    public void resume() {
        cluster.control().setPaused(index, false);
    }

    /** Cuts the network between it and the other members. Clients still reach it. */
    public void isolate() {
        cluster.partition(this);
    }

    /** Delays all data to it and from it, of clients and members. A round trip takes twice the delay. */
    public void delay(Duration delay) {
        EtcdCluster.require(!delay.isNegative(), "a delay cannot be negative: " + delay);
        cluster.control().delay(index, delay);
    }

    /**
     * Drops each piece of data to it or from it with this probability, and resets its connection. A client then cannot
     * know whether its request was executed.
     */
    public void drop(double probability) {
        EtcdCluster.require(
                probability >= 0 && probability <= 1, "a probability is between 0 and 1, not " + probability);
        cluster.control().drop(index, probability);
    }

    /**
     * Raises the alarm NOSPACE for it. All members then refuse puts and new leases with "database space exceeded";
     * reads and deletes still work.
     *
     * @throws IllegalStateException if the faults leave no majority
     */
    public void fillDisk() {
        cluster.control().fillDisk(index);
    }

    @Override
    public String toString() {
        return name();
    }
}
