package dev.binnacle.faults.neighbour;

import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.CANCELS_READS;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.COMPACTS;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.DELETES_ITS_KEYS;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.KEEPS_A_QUEUE;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.LEAVES_AT_ONCE;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.PAUSES;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.RESUMES_WATCHES;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.SORTS;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.WANTS_PREVIOUS_VALUES;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.WATCHES_DELETIONS;
import static dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit.WATCHES_THE_RANGE;

import dev.binnacle.faults.neighbour.NeighbourShape.KeyShape;
import dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws one shape. Its kind decides which numbers are large; all other numbers and habits vary, too. */
final class NeighbourGenerator {
    // A store without limits of its own must still fit into the machine.
    static final long EVENT_COUNT_MAX = 300_000;
    static final long RESPONSE_BYTES_MAX = 600_000_000;
    static final long READ_KEY_COUNT_MAX = 2_000_000;

    /** The prefix and the number of a key need that much. */
    private static final int KEY_BYTES_MIN = 24;

    private final SplittableRandom random;
    private final Set<NeighbourHabit> habits = EnumSet.noneOf(NeighbourHabit.class);
    private KeyShape keys;
    private int connectionCount;
    private int leaseCount;
    private int watchCount;
    private int updateCount;
    private int readCount;

    private NeighbourGenerator(long seed) {
        random = new SplittableRandom(seed);
        Stream.of(NeighbourHabit.values())
                .filter(habit -> habit.suitsAnyKind() && random.nextInt(3) == 0)
                .forEach(habits::add);
        keys = smallKeys(between(1, 300), between(1, 5));
        connectionCount = between(1, 12);
        leaseCount = between(1, 100) - 1;
        watchCount = between(1, 12) - 1;
        updateCount = between(1, 200);
        readCount = between(1, 4) - 1;
    }

    /** A seed gives a kind the same shape on every store, whether it runs alone or among the others. */
    static NeighbourShape generate(NeighbourKind kind, long seed) {
        NeighbourGenerator generator = new NeighbourGenerator(seed * NeighbourKind.values().length + kind.ordinal());
        generator.enlarge(kind);
        return generator.boundedShape(kind == NeighbourKind.LEAKED_WATCHES || kind == NeighbourKind.LEAKED_CONNECTIONS);
    }

    private void enlarge(NeighbourKind kind) {
        switch (kind) {
            case HOT_KEY -> {
                keys = smallKeys(1, between(5_000, 40_000));
                watch(between(2, 20), between(1_000, 4_000), RESUMES_WATCHES, WANTS_PREVIOUS_VALUES);
                habits.remove(PAUSES);
            }
            case BUSY_WATCHES -> {
                watch(between(50, 1_000), between(300, 2_000), WATCHES_THE_RANGE);
                habits.remove(PAUSES);
            }
            case SLOW_WATCH -> keepQueue();
            case RESUMED_FILTERS -> resumeFilters();
            case LEAKED_WATCHES -> watch(between(20_000, 120_000), 1, LEAVES_AT_ONCE);
            case PAUSED_WATCHES -> {
                keys = largeKeys(between(4, 20), 5_000_000);
                connectionCount = between(10, 100);
                watch(connectionCount, keys.count() * between(1, 4), PAUSES, WATCHES_THE_RANGE);
            }
            case WATCHED_DELETE -> {
                keys = largeKeys(between(200, 20_000), between(60_000_000, 150_000_000));
                watch(keys.count(), 1, WANTS_PREVIOUS_VALUES, DELETES_ITS_KEYS);
            }
            case PAUSED_READS -> {
                keys = largeKeys(between(12, 2_000), between(2_000_000, 12_000_000));
                connectionCount = between(10, 100);
                readCount = between(50, 300);
                habits.add(PAUSES);
                habits.remove(CANCELS_READS);
            }
            case ABANDONED_READS -> {
                keys = smallKeys(between(10_000, 50_000), 1);
                readCount = between(20, 100);
                habits.addAll(List.of(SORTS, CANCELS_READS));
            }
            case LEAKED_CONNECTIONS -> {
                connectionCount = between(500, 4_000);
                watch(connectionCount, 1, LEAVES_AT_ONCE);
            }
            case EXPIRING_LEASES -> leaseCount = between(3_000, 20_000);
            case GROWING_STORE -> {
                // Either of these fills the index in a container of 256 MiB.
                int count = between(128, 2_000);
                int keyBytes = between(300, 3_000);
                keys = random.nextInt(3) == 0
                        ? new KeyShape(count, KEY_BYTES_MIN, 2, 2_500_000 / count)
                        : new KeyShape(80_000_000 / keyBytes, keyBytes, between(1, 100), 1);
                habits.removeAll(List.of(COMPACTS, DELETES_ITS_KEYS));
            }
        }
    }

    /** Without the compactions, these keys would fill the index in a container of 256 MiB twice. */
    private void keepQueue() {
        int keyBytes = between(2_000, 3_500);
        keys = new KeyShape(900_000 / keyBytes, keyBytes, between(1, 100), 1);
        watch(1, between(100, 130), KEEPS_A_QUEUE, WATCHES_THE_RANGE);
        habits.removeAll(List.of(PAUSES, RESUMES_WATCHES));
    }

    private void resumeFilters() {
        keys = new KeyShape(between(2_000, 20_000), KEY_BYTES_MIN, between(1, 100), 1);
        connectionCount = 1;
        watch(between(200, 400), between(200_000, 300_000), RESUMES_WATCHES, WATCHES_THE_RANGE, WATCHES_DELETIONS);
        habits.removeAll(List.of(PAUSES, DELETES_ITS_KEYS));
    }

    private void watch(int count, int updates, NeighbourHabit... required) {
        watchCount = count;
        updateCount = updates;
        habits.addAll(List.of(required));
    }

    private KeyShape smallKeys(int count, int revisionCount) {
        return new KeyShape(count, between(KEY_BYTES_MIN, 100), between(1, 500), revisionCount);
    }

    private KeyShape largeKeys(int count, int totalBytes) {
        return new KeyShape(count, between(KEY_BYTES_MIN, 100), totalBytes / count, 1);
    }

    /** @param keepsWatches whether the shape gives up its delete, and not its watches, if there are too many events */
    private NeighbourShape boundedShape(boolean keepsWatches) {
        int memberNumber = random.nextInt(1_000);
        long readKeyCountMax = Math.min(READ_KEY_COUNT_MAX, RESPONSE_BYTES_MAX / keys.recordBytes());
        int reads = (int) Math.min(readCount, readKeyCountMax / keys.count());
        long eventCountMax = Math.min(EVENT_COUNT_MAX, RESPONSE_BYTES_MAX / keys.recordBytes());
        while (true) { // ends at the latest without watches
            NeighbourShape shape = new NeighbourShape(
                    memberNumber, connectionCount, keys, leaseCount, watchCount, updateCount, reads, habits);
            if (shape.eventCount() <= eventCountMax) {
                return shape;
            } else if (!(keepsWatches && habits.remove(DELETES_ITS_KEYS))) {
                watchCount = watchCount * 3 / 4;
            }
        }
    }

    /** Each order of magnitude is equally likely. */
    private int between(int least, int most) {
        return (int) Math.round(least * StrictMath.pow((double) most / least, random.nextDouble()));
    }
}
