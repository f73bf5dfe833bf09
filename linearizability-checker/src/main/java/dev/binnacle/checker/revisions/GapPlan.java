package dev.binnacle.checker.revisions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Assigns changes that must have happened to gaps. Two known facts about a key show what is missing between them: two
 * versions show the number of puts, presence and absence a put or a delete. Each missing change can have happened at
 * the gaps between its facts, except where the key was unchanged. A bipartite matching gives as many of them as
 * possible a gap of their own.
 *
 * <p>The replay tries the plan first but does not depend on it.
 */
final class GapPlan {
    /** A missing change, and the gaps (by index) at which it can have happened. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record MissingChange(String key, boolean isPut, int[] gaps) {}

    /** A missing change considers this many gaps more than it needs. */
    private static final int SPARE_GAPS = 200;

    private final GapEvidence evidence;
    private final long[] gaps; // revisions without a writer and without information
    private final BiPredicate<MissingChange, Long> isPossible;
    private final List<MissingChange> missingChanges = new ArrayList<>();
    private final Map<Long, MissingChange> byRevision = new HashMap<>();

    // The position in the changes of the current key.
    private String key = "";
    private boolean exists;
    private long knownUntil = 1; // the revision of the latest known state of the key
    private long create; // create and version are valid if the key exists
    private long version;
    private int puts; // known puts since knownUntil
    private long lastPut;
    private final List<long[]> unchangedIntervals =
            new ArrayList<>(); // intervals since knownUntil in which the key did not change

    private GapPlan(GapEvidence evidence, long[] gaps, BiPredicate<MissingChange, Long> isPossible) {
        this.evidence = evidence;
        this.gaps = gaps;
        this.isPossible = isPossible;
    }

    /**
     * Creates the plan for all gaps.
     *
     * @param keys the keys that a write without a response may have changed
     * @param gaps the revisions without a writer and without information, ascending
     * @param isPossible whether such a write may have created the revision
     */
    static GapPlan of(
            List<String> keys, GapEvidence evidence, long[] gaps, BiPredicate<MissingChange, Long> isPossible) {
        GapPlan plan = new GapPlan(evidence, gaps, isPossible);
        for (String key : gaps.length == 0 ? List.<String>of() : keys) {
            plan.collectMissing(key, evidence.keyChanges(key), evidence.absences(key));
        }
        plan.assignGaps();
        return plan;
    }

    /** Returns the change assigned to a gap, {@code null} if there is none. */
    @Nullable
    MissingChange at(long revision) {
        return byRevision.get(revision);
    }

    private void collectMissing(String each, KeyChanges changes, SortedRevisions absences) {
        key = each;
        setKnownState(false, 1);
        int absence = 0;
        for (int change = 0; change <= changes.size(); change++) {
            long revision = changes.revision(change);
            while (absence < absences.size() && absences.get(absence) < revision) {
                onAbsence(absences.get(absence++));
            }
            if (change < changes.size() && changes.isDelete(change)) {
                onDelete(revision);
            } else if (change < changes.size()) {
                onPut(changes, change);
            }
        }
    }

    private void setKnownState(boolean isPresent, long until) {
        exists = isPresent;
        knownUntil = until;
        puts = 0;
        lastPut = until;
        unchangedIntervals.clear();
    }

    private void onAbsence(long revision) {
        if ((exists || puts > 0) && !evidence.mayBeRangeDeleted(key, lastPut, revision)) {
            addMissing(false, lastPut, revision, 1);
        }
        setKnownState(false, revision);
    }

    private void onDelete(long revision) {
        if (!exists && puts == 0) {
            addMissing(true, knownUntil, revision - 1, 1);
        }
        setKnownState(false, revision);
    }

    private void onPut(KeyChanges changes, int index) {
        long revision = changes.revision(index);
        if (changes.version(index) == 0 || changes.create(index) <= 0) {
            puts++;
            lastPut = revision;
            unchangedIntervals.add(new long[] {revision, changes.unchangedUntil(index)});
            return;
        }
        if (changes.create(index) == revision) {
            onAbsence(revision - 1);
        } else if (exists && changes.create(index) == create) {
            addMissing(true, knownUntil, revision - 1, changes.version(index) - version - puts - 1);
        }
        setKnownState(true, Math.max(revision, changes.unchangedUntil(index)));
        create = changes.create(index);
        version = changes.version(index);
    }

    /** Adds {@code count} missing changes after one revision and up to another. */
    private void addMissing(boolean isPut, long after, long until, long count) {
        if (count <= 0) {
            return;
        }
        int start = Arrays.binarySearch(gaps, after + 1);
        List<Integer> possible = new ArrayList<>();
        MissingChange kind = new MissingChange(key, isPut, new int[0]);
        for (int gap = start < 0 ? -start - 1 : start;
                gap < gaps.length && gaps[gap] <= until && possible.size() - SPARE_GAPS < count;
                gap++) {
            long revision = gaps[gap];
            boolean isUnchanged =
                    unchangedIntervals.stream().anyMatch(each -> revision > each[0] && revision <= each[1]);
            if (!isUnchanged && isPossible.test(kind, revision)) {
                possible.add(gap);
            }
        }
        MissingChange missing = new MissingChange(
                key, isPut, possible.stream().mapToInt(Integer::intValue).toArray());
        for (int each = 0; each < count && each < possible.size(); each++) {
            missingChanges.add(missing);
        }
    }

    /** Assigns the changes with the earliest limits first and reassigns them along augmenting paths. */
    private void assignGaps() {
        missingChanges.sort(Comparator.comparingInt(missing -> missing.gaps[missing.gaps.length - 1]));
        Matching matching = new Matching(missingChanges, gaps.length);
        for (int missing = 0; missing < missingChanges.size(); missing++) {
            matching.assign(missing, missing + 1, 0);
        }
        for (int gap = 0; gap < gaps.length; gap++) {
            if (matching.assigned[gap] >= 0) {
                byRevision.put(gaps[gap], missingChanges.get(matching.assigned[gap]));
            }
        }
    }

    /** A maximum matching of missing changes and gaps, up to the limit of the depth. */
    private static final class Matching {
        private static final int DEPTH_MAX = 500;

        private final List<MissingChange> missingChanges;
        final int[] assigned; // by gap: the missing change assigned to it, or -1
        private final int[] visited; // by gap: the last search that visited it

        Matching(List<MissingChange> missingChanges, int gaps) {
            this.missingChanges = missingChanges;
            this.assigned = new int[gaps];
            this.visited = new int[gaps];
            Arrays.fill(assigned, -1);
        }

        boolean assign(int missing, int stamp, int depth) {
            for (int gap : missingChanges.get(missing).gaps) {
                if (assigned[gap] < 0) {
                    assigned[gap] = missing;
                    return true;
                }
            }
            for (int gap : depth < DEPTH_MAX ? missingChanges.get(missing).gaps : new int[0]) {
                if (visited[gap] != stamp) {
                    visited[gap] = stamp;
                    if (assign(assigned[gap], stamp, depth + 1)) {
                        assigned[gap] = missing;
                        return true;
                    }
                }
            }
            return false;
        }
    }
}
