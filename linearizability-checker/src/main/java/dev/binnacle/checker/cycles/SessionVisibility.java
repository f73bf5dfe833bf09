package dev.binnacle.checker.cycles;

import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A transaction sees the writes of the earlier ones of its client, or later versions (Biswas and Enea, 2019). */
final class SessionVisibility {
    static final String VIOLATION = "missed-own-write";

    private SessionVisibility() {}

    /** Only the client's latest writer of a key matters, because its earlier ones precede that one. */
    static List<AtomicVisibility.Requirement> requirements(Observations observations) {
        List<AtomicVisibility.Requirement> requirements = new ArrayList<>();
        for (Versions versions : observations.keys()) {
            Map<Integer, TreeSet<Integer>> writersByClient = new HashMap<>();
            for (int writer : versions.writers()) {
                RecordedTransaction transaction = observations.transactions.get(writer);
                if (transaction.isOk()) {
                    writersByClient
                            .computeIfAbsent(transaction.client(), each -> new TreeSet<>())
                            .add(writer);
                }
            }
            for (Versions.Read read : versions.reads) {
                TreeSet<Integer> own = writersByClient.get(
                        observations.transactions.get(read.reader()).client());
                Integer seen = own == null ? null : own.lower(read.reader());
                if (seen != null && seen != read.source()) {
                    requirements.add(
                            new AtomicVisibility.Requirement(read.reader(), seen, versions, read.source(), false));
                }
            }
        }
        return requirements;
    }

    static Anomaly anomaly(AtomicVisibility.Requirement missed) {
        return Anomaly.of(
                VIOLATION,
                "the second transaction follows the first in its client, but misses its write of key "
                        + Shape.text(missed.versions().key),
                missed.seen(),
                missed.reader());
    }
}
