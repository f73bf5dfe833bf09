package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Deletes what no point after a given time needs. The state at that time needs the newest base before it, so this base
 * stays however old it is. Files go in an order in which an interruption leaves nothing that looks damaged.
 */
final class Retention {
    private Retention() {}

    /** @param timelines all, the oldest first */
    static void apply(List<TimelineFolder> timelines, TimelineFolder current, long oldestTimeMs) throws IOException {
        Optional<BackupFile.Base> first = firstNeededBase(current, oldestTimeMs);
        if (first.isPresent()) {
            deleteBefore(current, first.get().point().index());
        }
        boolean isReplaced = first.isPresent();
        for (int i = timelines.indexOf(current) - 1; i >= 0; i--) {
            TimelineFolder earlier = timelines.get(i);
            first = firstNeededBase(earlier, oldestTimeMs);
            if (isReplaced
                    && earlier.newestChanges().stream()
                            .allMatch(file -> file.point().timeMs() < oldestTimeMs)) {
                deleteBefore(earlier, Long.MAX_VALUE);
                earlier.deleteTimeline();
            } else if (first.isPresent()) {
                deleteBefore(earlier, first.get().point().index());
                isReplaced = true;
            }
        }
    }

    /** Empty if the timeline has no base from before that time. A wrong time of a later base deletes nothing. */
    private static Optional<BackupFile.Base> firstNeededBase(TimelineFolder folder, long oldestTimeMs)
            throws IOException {
        return folder.list(FileKind.BASES).stream()
                .takeWhile(base -> base.point().timeMs() <= oldestTimeMs)
                .reduce((older, newer) -> newer);
    }

    private static void deleteBefore(TimelineFolder folder, long index) throws IOException {
        List<String> bases =
                namesOf(folder.list(FileKind.BASES), base -> base.point().index() < index);
        List<String> parts = folder.partsBefore(index);
        if (bases.isEmpty() && parts.isEmpty() && index != Long.MAX_VALUE) {
            return; // saves the listing of all changes
        }
        folder.delete(namesOf(folder.list(FileKind.HASHES), hash -> hash.baseIndex() < index));
        folder.delete(namesOf(
                folder.list(FileKind.VERIFICATIONS), file -> file.point().index() < index));
        folder.delete(bases);
        folder.delete(
                namesOf(folder.list(FileKind.CHANGES), file -> file.point().index() < index));
        folder.delete(parts);
    }

    private static <F extends BackupFile> List<String> namesOf(List<F> files, Predicate<F> isOld) {
        return files.stream().filter(isOld).map(BackupFile::name).toList();
    }
}
