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

    /** @param isRepetition whether the fault has an earlier entry */
    record Entry(ScheduledFault scheduled, Fault fault, boolean isRepetition) {}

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

    private static Entry entry(Fault fault, long atNs, boolean isRepetition, Random random) {
        long lengthNs = fault.kind() == Fault.Kind.ACTION
                ? 0
                : fault.length().map(Duration::toNanos).orElseGet(() -> drawNs(LENGTH_MS_MIN, LENGTH_MS_MAX, random));
        return new Entry(new ScheduledFault(atNs, List.of(fault.toString()), lengthNs), fault, isRepetition);
    }

    private static long drawNs(long minimumMs, long maximumMs, Random random) {
        return TimeUnit.MILLISECONDS.toNanos(random.nextLong(minimumMs, maximumMs + 1));
    }
}
