package dev.binnacle.spec.observed;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has happened in some runs. Runs without a finding show something only about that. */
public final class RunCounts {
    public enum Event {
        ELECTIONS,
        TRUNCATIONS,
        CRASHES,
        COMMITS,
        APPLIED_ENTRIES,
        RESTORED_SNAPSHOTS,
        READS;

        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private final Map<Event, Long> counts = new EnumMap<>(Event.class);

    /** Adds the steps of one run. */
    public RunCounts add(List<MemberStep> steps) {
        Map<Integer, MemberStep> newest = new HashMap<>();
        int commitIndex = 0;
        for (MemberStep step : steps) {
            MemberStep before = newest.put(step.member(), step);
            if (before != null) {
                add(before, step);
                counts.merge(Event.COMMITS, Math.max(0L, step.commitIndex() - (long) commitIndex), Long::sum);
            }
            commitIndex = Math.max(commitIndex, step.commitIndex());
        }
        return this;
    }

    private void add(MemberStep before, MemberStep step) {
        addIf(Event.ELECTIONS, step.isLeader() && !before.isLeader());
        addIf(Event.CRASHES, step.isStart());
        addIf(Event.RESTORED_SNAPSHOTS, step.restores(before.log()));
        addIf(Event.TRUNCATIONS, step.truncates(before.log()));
        for (Deed deed : step.deeds()) {
            addIf(Event.APPLIED_ENTRIES, deed instanceof Deed.Apply);
            addIf(Event.READS, deed instanceof Deed.AnswerRead);
        }
    }

    private void addIf(Event event, boolean hasHappened) {
        if (hasHappened) {
            counts.merge(event, 1L, Long::sum);
        }
    }

    public long of(Event event) {
        return counts.getOrDefault(event, 0L);
    }

    @Override
    public String toString() {
        return Stream.of(Event.values())
                .map(event -> of(event) + " " + event.words())
                .collect(Collectors.joining(", "));
    }
}
