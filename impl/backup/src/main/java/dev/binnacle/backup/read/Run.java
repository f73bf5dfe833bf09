package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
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
        return changes.isEmpty()
                ? bases.get(bases.size() - 1).point()
                : changes.get(changes.size() - 1).point();
    }

    /** The runs of a timeline, in ascending order. */
    static List<Run> listAll(TimelineFolder folder) throws IOException {
        // A base that is written meanwhile is not listed, and one that is listed has its changes, if they come at all.
        Deque<BackupFile.Base> bases = new ArrayDeque<>(folder.list(FileKind.BASES));
        List<Run> runs = new ArrayList<>();
        BackupFile.Changes before = null;
        for (List<BackupFile.Changes> chain : chains(folder.list(FileKind.CHANGES))) {
            BackupFile.Changes first = chain.get(0);
            BackupFile.Base alone = null;
            while (!bases.isEmpty() && bases.element().point().index() < first.fromIndex()) {
                alone = bases.remove();
                runs.add(new Run(folder, List.of(alone), List.of(), Optional.empty()));
            }
            BackupFile previous = alone != null ? alone : before;
            before = chain.get(chain.size() - 1);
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
                            .filter(file ->
                                    !first.isStart() && (first.fromIndex() > first.startIndex() || own.isEmpty()))
                            .map(file -> "the files between " + folder.pathOf(file.name()) + " and "
                                    + folder.pathOf(first.name()) + " are missing")));
        }
        bases.forEach(base -> runs.add(new Run(folder, List.of(base), List.of(), Optional.empty())));
        return runs;
    }

    /** Leaves out the files that others cover. */
    private static List<List<BackupFile.Changes>> chains(List<BackupFile.Changes> files) {
        List<BackupFile.Changes> sorted = new ArrayList<>(files);
        sorted.sort(Comparator.comparingLong(BackupFile.Changes::fromIndex)
                .thenComparingLong(file -> file.point().index()));
        List<List<BackupFile.Changes>> chains = new ArrayList<>();
        long endIndex = -1;
        for (BackupFile.Changes file : sorted) {
            if (file.fromIndex() > endIndex) {
                chains.add(new ArrayList<>());
            }
            if (file.point().index() > endIndex) {
                chains.get(chains.size() - 1).add(file);
                endIndex = file.point().index();
            }
        }
        return chains;
    }
}
