package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.ScheduledFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Draws the times of a test's faults from its seed. */
final class Schedule {
    private static final long GAP_MS_MIN = 500;
    private static final long GAP_MS_MAX = 1_500;
    private static final long LENGTH_MS_MIN = 1_000;
    private static final long LENGTH_MS_MAX = 4_000;

    /** Why a fault has an entry. */
    enum Occasion {
        FIRST,
        REPETITION,
        OVERLAP,
        REPLAY
    }

    /** @param planned has targets only for an overlap or a replay; otherwise they are chosen when the fault is due */
    record Entry(ScheduledFault scheduled, Injection planned, Occasion occasion) {
        static Entry of(Injection planned, long atNs, long lengthNs, Occasion occasion) {
            return new Entry(
                    new ScheduledFault(atNs, List.of(planned.fault().toString()), lengthNs), planned, occasion);
        }

        Fault fault() {
            return planned.fault();
        }
    }

    private Schedule() {}

    /**
     * Returns the faults in the order of their times. Those without a fixed time follow each other in shuffled rounds
     * until the duration is over, and their first round is always complete.
     */
    static List<Entry> draw(List<Fault> faults, Duration duration, Random random) {
        List<Entry> entries = new ArrayList<>();
        List<Fault> round = new ArrayList<>();
        for (Fault fault : faults) {
            fault.start()
                    .ifPresentOrElse(
                            at -> entries.add(entry(fault, at.toNanos(), false, random)), () -> round.add(fault));
        }
        long atNs = drawNs(GAP_MS_MIN, GAP_MS_MAX, random);
        for (int count = 0; !round.isEmpty() && (count < round.size() || atNs < duration.toNanos()); count++) {
            if (count % round.size() == 0) {
                Collections.shuffle(round, random);
            }
            Entry next = entry(round.get(count % round.size()), atNs, count >= round.size(), random);
            entries.add(next);
            atNs += next.scheduled().durationNs() + drawNs(GAP_MS_MIN, GAP_MS_MAX, random);
        }
        entries.sort(Comparator.comparingLong(entry -> entry.scheduled().atNs()));
        return entries;
    }

    /** One fault without a fixed time, after a gap. */
    static Entry next(Fault fault, Random random) {
        return entry(fault, drawNs(GAP_MS_MIN, GAP_MS_MAX, random), false, random);
    }

    /**
     * After a gap, two faults of which the second begins in the first half of the other.
     *
     * @param length for those that have none of their own
     */
    static List<Entry> overlap(Injection first, Injection second, Duration length, Random random) {
        long atNs = drawNs(GAP_MS_MIN, GAP_MS_MAX, random);
        Entry earlier = overlapping(first, atNs, length);
        long offsetNs = random.nextLong(earlier.scheduled().durationNs() / 2);
        return List.of(earlier, overlapping(second, atNs + offsetNs, length));
    }

    private static Entry overlapping(Injection alone, long atNs, Duration usualLength) {
        Duration length = alone.fault().length().orElse(usualLength);
        Injection planned = new Injection(alone.fault().lasting(length), alone.targets(), alone.leader(), 0);
        return Entry.of(planned, atNs, length.toNanos(), Occasion.OVERLAP);
    }

    private static Entry entry(Fault fault, long atNs, boolean isRepetition, Random random) {
        long lengthNs = fault.kind() == Fault.Kind.ACTION
                ? 0
                : fault.length().map(Duration::toNanos).orElseGet(() -> drawNs(LENGTH_MS_MIN, LENGTH_MS_MAX, random));
        return Entry.of(
                new Injection(fault, List.of(), "", 0),
                atNs,
                lengthNs,
                isRepetition ? Occasion.REPETITION : Occasion.FIRST);
    }

    private static long drawNs(long minimumMs, long maximumMs, Random random) {
        return TimeUnit.MILLISECONDS.toNanos(random.nextLong(minimumMs, maximumMs + 1));
    }
}
