package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A transaction that sees one write of another must see all of them, or later versions: in all its reads (read atomic),
 * or in those that follow (monotonic atomic view).
 */
final class AtomicVisibility {
    static final String FRACTURED_READ = "fractured-read";
    static final String VANISHED = "observed-transaction-vanishes";

    /**
     * The reader saw a write of {@code seen}, which also wrote the key that the reader has from {@code source}. So the
     * version of {@code seen} must be the earlier one.
     *
     * @param isSeenFirst whether the read of that key came after the one that saw the write
     */
    record Requirement(int reader, int seen, Versions versions, int source, boolean isSeenFirst) {
        Anomaly anomaly() {
            String description = (isSeenFirst ? "a fractured read, in which " : "")
                    + "the second transaction sees a write of the first, but " + (isSeenFirst ? "afterwards " : "")
                    + "misses its write of key " + Shape.text(versions.key);
            return Anomaly.of(isSeenFirst ? VANISHED : FRACTURED_READ, description, seen, reader);
        }
    }

    private AtomicVisibility() {}

    static List<Requirement> requirements(Observations observations) {
        List<Requirement> requirements = new ArrayList<>();
        for (Versions versions : observations.keys()) {
            for (Versions.Read read : versions.reads) {
                firstSightings(observations, read).forEach((seen, step) -> {
                    if (seen != read.reader()
                            && seen != read.source()
                            && versions.isWrittenBy(seen)
                            && !versions.isKnownToFollow(read.source(), seen)) {
                        requirements.add(
                                new Requirement(read.reader(), seen, versions, read.source(), step < read.step()));
                    }
                });
            }
        }
        return requirements;
    }

    /** Returns the transactions that the other reads of the reader saw, each with the first step that saw it. */
    private static Map<Integer, Integer> firstSightings(Observations observations, Versions.Read read) {
        Map<Integer, Integer> sightings = new LinkedHashMap<>();
        List<MicroOperation> steps =
                observations.transactions.get(read.reader()).steps();
        for (int at = 0; at < steps.size(); at++) {
            MicroOperation step = steps.get(at);
            for (Object value : step.isRead() && at != read.step() ? observations.valuesShown(step) : List.of()) {
                Versions.Write write = observations.versions(step.key()).writeOf.get(value);
                if (write != null) {
                    sightings.putIfAbsent(write.transaction(), at);
                }
            }
        }
        return sightings;
    }
}
