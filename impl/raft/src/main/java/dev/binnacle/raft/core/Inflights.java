package dev.binnacle.raft.core;

import dev.binnacle.raft.Invariant;

/** The window of unacknowledged AppendEntries to one follower: the last index of each, oldest first. */
final class Inflights {
    private final long[] lastIndexes;
    private int head;
    private int count;

    Inflights(int countMax) {
        this.lastIndexes = new long[countMax];
    }

    boolean isFull() {
        return count == lastIndexes.length;
    }

    void add(long lastIndex) {
        Invariant.check(!isFull(), "the window is not full");
        lastIndexes[(head + count) % lastIndexes.length] = lastIndex;
        count++;
    }

    /** One reply acknowledges all requests that ended at or below {@code index}. */
    void freeThrough(long index) {
        while (count > 0 && lastIndexes[head] <= index) {
            head = (head + 1) % lastIndexes.length;
            count--;
        }
    }

    /** Whether one of the requests ends with the entry at {@code index}. */
    boolean contains(long index) {
        for (int i = 0; i < count; i++) {
            if (lastIndexes[(head + i) % lastIndexes.length] == index) {
                return true;
            }
        }
        return false;
    }

    void clear() {
        head = 0;
        count = 0;
    }
}
