package dev.binnacle.simulation.machine;

import static dev.binnacle.simulation.machine.EventQueue.NS_PER_MS;

import dev.binnacle.simulation.promise.PhysicalConditions;
import dev.binnacle.simulation.scenario.SimulationRandom;

/**
 * How long a sync takes on a machine, and how much processor time its member gets. That time is limited as in a
 * container: once the threads have used their share of a period, all of them wait for the next one.
 */
public final class MachineSpeed {
    /** In place of a share of one core: the member gets all the time that it needs. */
    public static final int UNLIMITED_CPU = 100;

    private static final long PERIOD_NS = 100 * NS_PER_MS;
    private static final int TASK_NS_MAX = 200_000;
    private static final int NS_PER_BYTE = 20;

    /** After one task in so many, the garbage collector or the compiler runs. */
    private static final int TASKS_PER_COLLECTION = 2_000;

    private static final int COLLECTION_MS_MAX = 25;

    /** For this long, the threads get a turn in between. */
    private static final long TURN_NS = NS_PER_MS;

    private final EventQueue events;
    private final SimulationRandom random;
    private long syncMs;
    private int cpuPercent = UNLIMITED_CPU;
    private long period;
    private long usedNs; // since the start of that period
    private long heldSinceNs; // without a break of at least a turn
    private long heldUntilNs;

    MachineSpeed(EventQueue events, SimulationRandom random) {
        this.events = events;
        this.random = random;
    }

    public long syncMs() {
        return syncMs;
    }

    /** Half of the syncs take this long, and the others up to a half less, beside the latency of the run's disks. */
    public void setSyncMs(long durationMs) {
        syncMs = durationMs;
    }

    public int cpuPercent() {
        return cpuPercent;
    }

    public void setCpuPercent(long percent) {
        cpuPercent = (int) Math.max(1, Math.min(percent, UNLIMITED_CPU));
        period = events.nowNs() / PERIOD_NS;
        usedNs = 0;
        heldUntilNs = 0;
    }

    void restore() {
        setSyncMs(0);
        setCpuPercent(UNLIMITED_CPU);
    }

    boolean isReduced() {
        return syncMs > 0 || cpuPercent < UNLIMITED_CPU;
    }

    long nextSyncNs() {
        return syncMs == 0 ? 0 : syncMs * NS_PER_MS / 100 * Math.min(100, random.between(50, 150));
    }

    void onTask() {
        if (cpuPercent < UNLIMITED_CPU) {
            boolean collects = random.nextInt(TASKS_PER_COLLECTION) == 0;
            use(collects ? random.between(1, COLLECTION_MS_MAX) * NS_PER_MS : random.nextInt(TASK_NS_MAX));
        }
    }

    void onCopied(int sizeBytes) {
        if (cpuPercent < UNLIMITED_CPU) {
            use((long) sizeBytes * NS_PER_BYTE);
        }
    }

    private void use(long durationNs) {
        long periodNow = events.nowNs() / PERIOD_NS;
        heldSinceNs = events.nowNs() < heldUntilNs + TURN_NS ? heldSinceNs : events.nowNs();
        usedNs = Math.max(0, usedNs - (periodNow - period) * shareNs()) + durationNs;
        period = periodNow;
        heldUntilNs = usedNs < shareNs() ? heldUntilNs : (period + usedNs / shareNs()) * PERIOD_NS;
    }

    /**
     * How long no thread may run; not positive if one may run now. A real kernel interrupts a long task, and shares
     * each period among the threads. Here one task takes whole periods, so all threads get short turns in between.
     */
    long throttledNs() {
        long untilPaidNs = heldUntilNs - events.nowNs();
        if (untilPaidNs <= 0) {
            return untilPaidNs;
        }
        long intervalNs = PhysicalConditions.throttledMsMax(cpuPercent) * NS_PER_MS;
        long heldNs = events.nowNs() - heldSinceNs;
        boolean hasTurn = heldNs >= intervalNs && heldNs % intervalNs < TURN_NS;
        return hasTurn ? 0 : Math.min(untilPaidNs, intervalNs - heldNs % intervalNs);
    }

    private long shareNs() {
        return PERIOD_NS / 100 * cpuPercent;
    }
}
