package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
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

    /** What a transaction with so few steps saw is computed again for each read, which saves memory. */
    private static final int STEPS_FEW = 8;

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
        Map<Integer, Map<Integer, Sighting>> byReader = new HashMap<>();
        for (Versions versions : observations.keys()) {
            for (Versions.Read read : versions.reads) {
                Map<Integer, Sighting> sightings =
                        byReader.computeIfAbsent(read.reader(), reader -> sightings(observations, reader));
                for (int seen :
                        versions.writers().size() < sightings.size() ? versions.writers() : sightings.keySet()) {
                    observations.budget.requireTime();
                    int step = sightings.getOrDefault(seen, Sighting.NEVER).otherThan(read.step());
                    if (step >= 0
                            && seen != read.reader()
                            && seen != read.source()
                            && versions.isWrittenBy(seen)
                            && !versions.isKnownToFollow(read.source(), seen)) {
                        requirements.add(
                                new Requirement(read.reader(), seen, versions, read.source(), step < read.step()));
                    }
                }
                if (observations.transactions.get(read.reader()).steps().size() <= STEPS_FEW) {
                    byReader.remove(read.reader());
                }
            }
        }
        return requirements;
    }

    /** The first two steps of a reader that saw a transaction, or -1. */
    private record Sighting(int first, int second) {
        static final Sighting NEVER = new Sighting(-1, -1);

        int otherThan(int step) {
            return first == step ? second : first;
        }

        Sighting and(Sighting later) {
            return second < 0 && later.first != first ? new Sighting(first, later.first) : this;
        }
    }

    private static Map<Integer, Sighting> sightings(Observations observations, int reader) {
        Map<Integer, Sighting> sightings = new LinkedHashMap<>();
        List<MicroOperation> steps = observations.transactions.get(reader).steps();
        for (int at = 0; at < steps.size(); at++) {
            MicroOperation step = steps.get(at);
            for (Object value : step.isRead() ? observations.valuesShown(step) : List.of()) {
                Versions.Write write = observations.versions(step.key()).writeOf.get(value);
                if (write != null) {
                    sightings.merge(write.transaction(), new Sighting(at, -1), Sighting::and);
                }
            }
        }
        return sightings;
    }
}
