package dev.binnacle.spec.observed;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the runs that reach each situation in which implementations of snapshots tend to be wrong. */
public final class RareSituations {
    public enum Situation {
        SHORTER_LOG("a snapshot meets a shorter log"),
        LONGER_LOG("a snapshot meets a log that has its last entry"),
        CONFLICTING_LOG("a snapshot meets a conflicting log"),
        OLD_SNAPSHOT("a snapshot has only committed entries"),
        ENTRIES_BEFORE_BASE("a request begins within a snapshot"),
        TRUNCATION("a compacted log is truncated"),
        RESTART("a member restarts from a snapshot"),
        ELECTION("a member without entries after its snapshot is elected");

        private final String words;

        Situation(String words) {
            this.words = words;
        }
    }

    private final Map<Situation, Integer> runCounts = new EnumMap<>(Situation.class);

    /** Adds the steps of one run. */
    public void add(List<MemberStep> steps) {
        Set<Situation> reached = EnumSet.noneOf(Situation.class);
        Map<Integer, MemberStep> newest = new HashMap<>();
        Map<Integer, Integer> bases = new HashMap<>(); // the log of a trace keeps its compacted entries
        for (MemberStep step : steps) {
            MemberStep before = newest.put(step.member(), step);
            if (before == null) {
                continue;
            }
            int baseIndex = bases.getOrDefault(step.member(), 0);
            for (Deed deed : step.deeds()) {
                if (deed instanceof Deed.Receive receipt && receipt.term() >= before.term()) {
                    situationOf(receipt.message(), before, baseIndex).ifPresent(reached::add);
                } else if (deed instanceof Deed.TakeSnapshot snapshot) {
                    bases.merge(step.member(), snapshot.baseIndex(), Math::max);
                }
            }
            if (step.log().baseIndex() > before.log().baseIndex()) {
                bases.merge(step.member(), step.log().baseIndex(), Math::max);
            }
            if (baseIndex > 0) {
                situationOf(before, step, baseIndex).ifPresent(reached::add);
            }
        }
        reached.forEach(situation -> runCounts.merge(situation, 1, Integer::sum));
    }

    private static Optional<Situation> situationOf(Deed message, MemberStep receiver, int baseIndex) {
        if (message instanceof Deed.SendSnapshot snapshot) {
            int term = receiver.log().termAt(snapshot.lastIndex());
            if (snapshot.lastIndex() <= receiver.commitIndex()) {
                return Optional.of(Situation.OLD_SNAPSHOT);
            } else if (term == LogTerms.ABSENT) {
                return Optional.of(Situation.SHORTER_LOG);
            }
            return Optional.of(term == snapshot.lastTerm() ? Situation.LONGER_LOG : Situation.CONFLICTING_LOG);
        }
        return message instanceof Deed.SendEntries request
                        && request.entries().lastIndex() > request.entries().baseIndex()
                        && request.entries().baseIndex() < baseIndex
                ? Optional.of(Situation.ENTRIES_BEFORE_BASE)
                : Optional.empty();
    }

    private static Optional<Situation> situationOf(MemberStep before, MemberStep step, int baseIndex) {
        if (step.isStart()) {
            return Optional.of(Situation.RESTART);
        } else if (step.isLeader() && !before.isLeader() && before.log().lastIndex() == baseIndex) {
            return Optional.of(Situation.ELECTION);
        }
        return step.truncates(before.log()) ? Optional.of(Situation.TRUNCATION) : Optional.empty();
    }

    public int runCountOf(Situation situation) {
        return runCounts.getOrDefault(situation, 0);
    }

    /** One line for each situation. */
    public List<String> lines() {
        return Stream.of(Situation.values())
                .map(situation -> "in " + runCountOf(situation) + " runs, " + situation.words)
                .toList();
    }
}
