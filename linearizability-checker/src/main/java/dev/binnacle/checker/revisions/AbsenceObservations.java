package dev.binnacle.checker.revisions;

import java.util.HashMap;
import java.util.Map;

/** The revisions at which responses showed that a key was absent. */
final class AbsenceObservations {
    private static final SortedRevisions NONE = new SortedRevisions();

    private final Map<String, SortedRevisions> byKey = new HashMap<>();

    void add(String key, long revision) {
        byKey.computeIfAbsent(key, each -> new SortedRevisions()).add(revision);
    }

    void sort() {
        byKey.values().forEach(SortedRevisions::sort);
    }

    /** Returns the revisions for a key in ascending order. */
    SortedRevisions of(String key) {
        return byKey.getOrDefault(key, NONE);
    }

    /**
     * Returns the first revision at or after {@code revision} at which the key was absent, {@code Long.MAX_VALUE} if
     * there is none.
     */
    long firstFrom(String key, long revision) {
        SortedRevisions revisions = of(key);
        int index = revisions.firstAfter(revision - 1);
        return index == revisions.size() ? Long.MAX_VALUE : revisions.get(index);
    }
}
