package dev.binnacle.simulation.machine;

import java.util.Objects;

/** What an administrator of a machine can do and see without asking its member. */
public record MachineAccess(Machine machine) {
    /** Takes effect at the next start. */
    public void setFlag(String flag, Object value) {
        machine.flags().set(flag, value);
    }

    /** The versions of keys in the database, and the tombstones. */
    public long recordCount() {
        long[] count = {0};
        machine.dataDir().databaseContents().scan(0, Long.MAX_VALUE, (main, sub, record) -> ++count[0] > 0);
        return count[0];
    }

    /** Changes the stored value of the first change of a revision. A second call changes it back. */
    public void flipBitOfValue(long revision) {
        Objects.requireNonNull(machine.dataDir().databaseContents().read(revision, 0))
                .value()[0] ^= 1;
    }

    /** The calls of clients that the member has not ended. */
    public int openCallCount() {
        return machine.acceptsCalls() ? machine.clientPort().openCallCount() : 0;
    }

    /** The index of the newest snapshot that the log has recorded. */
    public long logBaseIndex() {
        return machine.dataDir().server().durableLog().base().index();
    }

    /** The syncs of the files of the log. */
    public long logSyncCount() {
        return machine.dataDir().logFiles().forceCount();
    }

    public long logWrittenBytes() {
        return machine.dataDir().logFiles().writtenBytes();
    }
}
