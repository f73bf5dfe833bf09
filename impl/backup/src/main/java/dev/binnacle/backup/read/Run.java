package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A part of a timeline without a gap. Every point from its first base to its end can be restored.
 *
 * @param bases in ascending order; empty if none was finished
 * @param changes each begins at or before the end of the one before it
 * @param missingFiles what is missing between the run before and this one; empty if the cluster has reported that gap
 */
public record Run(
        TimelineFolder folder,
        List<BackupFile.Base> bases,
        List<BackupFile.Changes> changes,
        Optional<String> missingFiles) {
    public Run {
        bases = List.copyOf(bases);
        changes = List.copyOf(changes);
    }

    public boolean isRestorable() {
        return !bases.isEmpty();
    }

    /** The first point that can be restored, or else the first that has a file. */
    public Point first() {
        return isRestorable() ? bases.get(0).point() : changes.get(0).point();
    }

    public Point last() {
        return changes.isEmpty() ? bases.getLast().point() : changes.getLast().point();
    }

    boolean has(long revision) {
        return first().revision() <= revision && revision <= last().revision();
    }

    /**
     * The runs of a timeline, in ascending order.
     *
     * @param keptFromIndex what is missing before it was deleted on purpose
     */
    static List<Run> of(
            TimelineFolder folder,
            List<BackupFile.Base> allBases,
            List<BackupFile.Changes> changes,
            long keptFromIndex) {
        Deque<BackupFile.Base> bases = new ArrayDeque<>(allBases);
        List<Run> runs = new ArrayList<>();
        BackupFile.Changes before = null;
        for (List<BackupFile.Changes> chain : chains(changes)) {
            BackupFile.Changes first = chain.get(0);
            BackupFile.Base alone = null;
            while (!bases.isEmpty() && bases.element().point().index() < first.fromIndex()) {
                alone = bases.remove();
                addAlone(folder, alone, runs);
            }
            BackupFile previous = alone != null ? alone : before;
            before = chain.getLast();
            List<BackupFile.Base> own = new ArrayList<>();
            while (!bases.isEmpty()
                    && bases.element().point().index() <= before.point().index()) {
                own.add(bases.remove());
            }
            runs.add(new Run(
                    folder,
                    own,
                    chain,
                    Optional.ofNullable(previous)
                            .filter(file -> first.fromIndex() > keptFromIndex
                                    && !first.isStart()
                                    && (first.fromIndex() > first.startIndex() || own.isEmpty()))
                            .map(file -> "the files between " + folder.pathOf(file.name()) + " and "
                                    + folder.pathOf(first.name()) + " are missing")));
        }
        bases.forEach(base -> addAlone(folder, base, runs));
        return runs;
    }

    /** The bases of an idle store have the same state, so they are one run. */
    private static void addAlone(TimelineFolder folder, BackupFile.Base base, List<Run> runs) {
        List<BackupFile.Base> same = new ArrayList<>();
        if (!runs.isEmpty() && runs.getLast().last().index() == base.point().index()) {
            same.addAll(runs.removeLast().bases());
        }
        same.add(base);
        runs.add(new Run(folder, same, List.of(), Optional.empty()));
    }

    /** Leaves out the files that others cover. */
    private static List<List<BackupFile.Changes>> chains(List<BackupFile.Changes> files) {
        List<BackupFile.Changes> sorted = new ArrayList<>(files);
        sorted.sort(EffectReader.ORDER);
        List<List<BackupFile.Changes>> chains = new ArrayList<>();
        long endIndex = -1;
        for (BackupFile.Changes file : sorted) {
            if (file.fromIndex() > endIndex) {
                chains.add(new ArrayList<>());
            }
            if (file.point().index() > endIndex) {
                chains.getLast().add(file);
                endIndex = file.point().index();
            }
        }
        return chains;
    }
}
