package dev.binnacle.simulation.machine;

import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.runtime.Agent;

/**
 * Runs the agent of the log on a slow disk. The time of a sync passes between the two halves of its round, so a write
 * that comes during one sync waits for the next one, as on a real disk.
 */
final class SlowSyncAgent implements Agent {
    private final WalAgent wal;
    private final SimulatedProcess process;
    private final SimulatedExecutor thread;
    private boolean isSyncing;
    private boolean isSyncOver;

    SlowSyncAgent(WalAgent wal, SimulatedProcess process, SimulatedExecutor thread) {
        this.wal = wal;
        this.process = process;
        this.thread = thread;
    }

    @Override
    public int doWork() {
        if (isSyncing) {
            if (isSyncOver) {
                endSync();
            }
            return 1;
        }
        int workCount = wal.appendGroup();
        Machine machine = process.machine();
        long syncNs = wal.needsSync() && workCount > 0 ? machine.speed().nextSyncNs() : 0;
        isSyncing = syncNs > 0 || (wal.needsSync() && workCount > 0 && machine.isDiskHanging());
        if (isSyncing) {
            // The runner may call again within its task, but time passes only between two tasks.
            isSyncOver = false;
            thread.blockFor(syncNs);
            thread.execute(() -> isSyncOver = true);
        } else if (workCount > 0) {
            wal.commitGroup();
        }
        return workCount;
    }

    boolean isSyncing() {
        return isSyncing;
    }

    private void endSync() {
        try {
            wal.commitGroup();
        } finally {
            isSyncing = false;
        }
    }

    @Override
    public long idleNs(long nowNs) {
        return wal.idleNs(nowNs);
    }

    @Override
    public void onClose() {
        if (isSyncing) {
            endSync();
        }
        wal.onClose();
    }
}
