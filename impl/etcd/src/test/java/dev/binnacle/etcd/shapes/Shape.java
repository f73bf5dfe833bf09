package dev.binnacle.etcd.shapes;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What one demanding client does.
 *
 * @param rewriteCount puts of the first keys, before the watches begin and again afterwards
 * @param hotKeyCount the keys that get these puts
 */
record Shape(
        int keyCount,
        int keyBytes,
        int valueBytes,
        int rewriteCount,
        int hotKeyCount,
        int watchCount,
        Watched watched,
        int leaseCount,
        int listCount,
        int connectionCount,
        Set<Habit> habits) {
    static final int GROWTH = 10;

    /** What each watch covers. */
    enum Watched {
        OWN_KEY,
        OWN_RANGE,
        SAME_KEY,
        SAME_PREFIX,
        OVERLAPPING_RANGES,
        UNUSED_PREFIX
    }

    enum Habit {
        WANTS_PREVIOUS,
        WATCHES_THE_PAST,
        PAUSES,
        CANCELS,
        SORTS_BY_VALUE,
        COMPACTS,
        RECREATES_KEYS
    }

    /** Draws until a shape takes well under a second at its larger size. */
    static Shape of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Watched watched = Watched.values()[Math.floorMod(seed, Watched.values().length)];
        int valueBytes = oneOf(random, 8, 8, 2_000, 100_000);
        return Stream.generate(() -> draw(random, watched, valueBytes))
                .filter(shape -> shape.grown().isQuick())
                .findFirst()
                .orElseThrow();
    }

    private static Shape draw(SplittableRandom random, Watched watched, int valueBytes) {
        Set<Habit> habits = EnumSet.allOf(Habit.class);
        habits.removeIf(habit -> random.nextBoolean());
        int keyCount = oneOf(random, 4, 40, 400);
        int watchCountMin = watched == Watched.OWN_KEY || watched == Watched.OWN_RANGE ? keyCount : 1;
        return new Shape(
                keyCount,
                oneOf(random, 12, 12, 500),
                valueBytes,
                oneOf(random, 4, 40, 400),
                oneOf(random, 1, 1, 4),
                Math.max(watchCountMin, oneOf(random, 1, 40, 400)),
                watched,
                oneOf(random, 0, 1, 100),
                oneOf(random, 1, 4),
                oneOf(random, 1, 1, 8),
                habits);
    }

    private static int oneOf(SplittableRandom random, int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private boolean isQuick() {
        long writeCount = 2L * keyCount + 2L * rewriteCount;
        long eventCount = switch (watched) {
            case OWN_KEY, OWN_RANGE -> writeCount * Math.max(1, watchCount / keyCount);
            case SAME_KEY -> 2L * rewriteCount * watchCount;
            case SAME_PREFIX, OVERLAPPING_RANGES -> writeCount * watchCount;
            case UNUSED_PREFIX -> 0;
        };
        long listedCount = (long) keyCount * listCount / (has(Habit.PAUSES) || has(Habit.CANCELS) ? 4 : 1);
        return (writeCount + eventCount + listedCount) * (2_000 + keyBytes + valueBytes) <= 300_000_000;
    }

    /** A client with a single lease keeps it, so that the keys of that lease grow instead. */
    Shape grown() {
        return new Shape(
                GROWTH * keyCount,
                keyBytes,
                valueBytes,
                GROWTH * rewriteCount,
                hotKeyCount,
                GROWTH * watchCount,
                watched,
                leaseCount == 1 ? 1 : GROWTH * leaseCount,
                GROWTH * listCount,
                connectionCount,
                habits);
    }

    boolean watchesHotKey() {
        return watched == Watched.SAME_KEY
                && hotKeyCount == 1
                && rewriteCount >= 100 * keyCount
                && keyBytes + valueBytes < 100
                && has(Habit.WANTS_PREVIOUS)
                && !has(Habit.RECREATES_KEYS)
                && !has(Habit.COMPACTS);
    }

    boolean has(Habit habit) {
        return habits.contains(habit);
    }
}
