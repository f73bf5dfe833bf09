package dev.binnacle.faults.neighbour;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one generated client does. {@link NeighbourClient} has the order of the steps.
 *
 * @param memberNumber chooses the member to which all its connections go
 * @param updateCount writes after the watches are open
 * @param readCount reads of all its keys, which it sends at once
 */
record NeighbourShape(
        int memberNumber,
        int connectionCount,
        KeyShape keys,
        int leaseCount,
        int watchCount,
        int updateCount,
        int readCount,
        Set<NeighbourHabit> habits) {
    /** @param revisionCount of each key, before the watches are open */
    record KeyShape(int count, int keyBytes, int valueBytes, int revisionCount) {
        long recordBytes() {
            return (long) keyBytes + valueBytes;
        }
    }

    enum NeighbourHabit {
        /** Otherwise each watch is of one key. */
        WATCHES_THE_RANGE,
        WANTS_PREVIOUS_VALUES,
        /** It opens its watches after the updates, from the revision before them. */
        RESUMES_WATCHES,
        SORTS,
        /** It reads no response of its watches and reads. */
        PAUSES,
        CANCELS_READS,
        DELETES_ITS_KEYS,
        COMPACTS,
        /** It closes its connections without cancelling its watches. */
        LEAVES_AT_ONCE,
        /** Its watches drop all puts. */
        WATCHES_DELETIONS,
        /** Each update creates new keys and deletes them. It compacts as it goes, and reads its watch too slowly. */
        KEEPS_A_QUEUE;

        /** The others would take the point out of most kinds. */
        boolean suitsAnyKind() {
            return this != WATCHES_DELETIONS && this != KEEPS_A_QUEUE;
        }
    }

    NeighbourShape {
        habits = Set.copyOf(habits);
    }

    boolean has(NeighbourHabit habit) {
        return habits.contains(habit);
    }

    /** How many events its watches get at most. */
    long eventCount() {
        long watchesOfKey =
                has(NeighbourHabit.WATCHES_THE_RANGE) ? watchCount : (watchCount + keys.count - 1) / keys.count;
        long putCount = has(NeighbourHabit.WATCHES_DELETIONS) ? 0 : updateCount;
        return watchesOfKey * (putCount + (has(NeighbourHabit.DELETES_ITS_KEYS) ? keys.count : 0L));
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "Connections: %,d. Keys: %,d of %,d bytes, with values of %,d bytes. Revisions of a key: %,d. Leases: %,d. Watches: %,d. Updates: %,d. Reads: %,d. Habits: %s.",
                connectionCount,
                keys.count,
                keys.keyBytes,
                keys.valueBytes,
                keys.revisionCount,
                leaseCount,
                watchCount,
                updateCount,
                readCount,
                habits.isEmpty()
                        ? "none"
                        : habits.stream()
                                .sorted()
                                .map(habit ->
                                        habit.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                                .collect(Collectors.joining(", ")));
    }
}
