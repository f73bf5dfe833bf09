package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.PartFolder;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the old end of one timeline, as {@link Retention} has decided. Files go in an order in which an interruption
 * leaves nothing that looks damaged, and the next attempt deletes the rest.
 */
final class TimelineTrim {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineTrim.class);

    private final TimelineFolder folder;
    private final Set<PartFolder> verifiedParts = new HashSet<>();
    private Span partsReadFor = Span.NONE;
    private long finishedIndex = -1;
    private boolean isDeleted; // the list of timelines has it until the next survey

    /** The indexes of a base and of the verified point after it. */
    private record Span(long baseIndex, long index) {
        static final Span NONE = new Span(-1, -1);

        boolean has(long other) {
            return baseIndex <= other && other <= index;
        }

        boolean needs(BackupFile.Changes file) {
            return file.point().index() > baseIndex && file.fromIndex() < index && baseIndex < index;
        }
    }

    TimelineTrim(TimelineFolder folder) {
        this.folder = folder;
    }

    /** Keeps all from the base at position {@code first} on, and before it only these bases and this point. */
    void keepFrom(List<BackupFile.Base> bases, int first, Set<BackupFile.Base> kept, Optional<Point> verified)
            throws IOException {
        trim(bases, first, bases.get(first).point(), kept, verified);
    }

    /** Keeps only these bases and this point. If the timeline has none of them, it is deleted. */
    void keepOnly(List<BackupFile.Base> bases, Set<BackupFile.Base> kept, Optional<Point> verified) throws IOException {
        if (isDeleted && bases.isEmpty()) {
            return;
        }
        long lastIndex = Math.max(
                folder.newestChanges().map(file -> file.point().index()).orElse(0L),
                bases.isEmpty() ? 0 : bases.get(bases.size() - 1).point().index());
        trim(bases, bases.size(), new Point(Math.max(finishedIndex, lastIndex + 1), 0, 0), kept, verified);
        if (bases.stream().noneMatch(kept::contains) && baseOf(bases, verified).isEmpty()) {
            folder.deleteNotes();
            isDeleted = true;
            LOG.atInfo()
                    .addKeyValue("timeline", folder.timeline().name())
                    .log("deleted a timeline of the backup that has ended before the retention");
        }
    }

    private static Optional<BackupFile.Base> baseOf(List<BackupFile.Base> bases, Optional<Point> verified) {
        return verified.flatMap(point -> bases.stream()
                .filter(base -> base.point().index() <= point.index())
                .reduce((older, newer) -> newer));
    }

    private void trim(
            List<BackupFile.Base> bases, int first, Point from, Set<BackupFile.Base> kept, Optional<Point> verified)
            throws IOException {
        Optional<BackupFile.Base> verifiedBase = baseOf(bases, verified);
        List<BackupFile.Base> old = bases.subList(0, first).stream()
                .filter(base -> !kept.contains(base) && !verifiedBase.equals(Optional.of(base)))
                .toList();
        if (old.isEmpty() && from.index() == finishedIndex) {
            return;
        }
        finishedIndex = -1;
        Span span = verifiedBase
                .filter(base -> base.point().index() < from.index())
                .map(base ->
                        new Span(base.point().index(), verified.orElseThrow().index()))
                .orElse(Span.NONE);
        Set<BackupFile.Base> oldSet = new HashSet<>(old);
        Set<Long> keptIndexes = bases.stream()
                .filter(base -> !oldSet.contains(base))
                .map(base -> base.point().index())
                .collect(Collectors.toSet());
        Set<PartFolder> oldParts = partsOf(old.stream()
                .filter(base -> keptIndexes.contains(base.point().index()))
                .toList());

        Deletion deletion = new Deletion(folder);
        boolean isNoted = tryToNote(from);
        deleteNotes(from, span, deletion);
        for (BackupFile.Base base : old) {
            deletion.add(base.name());
        }
        deletion.flush();
        if (!old.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("timeline", folder.timeline().number())
                    .addKeyValue("base-count", old.size())
                    .addKeyValue("from", old.get(0).point().describe())
                    .addKeyValue("through", old.get(old.size() - 1).point().describe())
                    .log("retention deletes old bases of the backup, and their changes");
        }
        LongPredicate hasKeptBase =
                index -> keptIndexes.stream().anyMatch(each -> index <= each && each < from.index());
        List<BackupFile.Changes> leading = deleteChanges(from.index(), span, deletion).stream()
                .filter(file -> hasKeptBase.test(file.fromIndex()))
                .toList();
        Predicate<PartFolder> isNeeded = parts -> keptIndexes.contains(parts.index());
        deleteParts(from.index(), isNeeded.or(neededBy(span)).or(neededBy(leading)), oldParts, deletion);
        if (!isNoted) {
            note(from);
        }
        LOG.atInfo()
                .addKeyValue("timeline", folder.timeline().number())
                .addKeyValue("file-count", deletion.deletedCount())
                .log("retention has deleted the old files of the backup");
        finishedIndex = from.index();
    }

    /** A full target takes no note, and only deleting makes room for it. */
    private boolean tryToNote(Point from) {
        try {
            note(from);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot note what retention keeps, and will try again after deleting", e);
            return false;
        }
    }

    private void note(Point from) throws IOException {
        String name = new BackupFile.KeptFrom(from).name();
        List<BackupFile.KeptFrom> earlier = folder.list(FileKind.KEPT);
        if (earlier.stream().allMatch(each -> each.point().index() <= from.index())) {
            folder.writeEmpty(name);
            folder.delete(earlier.stream()
                    .map(BackupFile::name)
                    .filter(each -> !each.equals(name))
                    .toList());
        }
    }

    private void deleteNotes(Point from, Span span, Deletion deletion) throws IOException {
        folder.forEach(FileKind.HASHES, 0, hash -> {
            if (hash.baseIndex() < from.index()
                    && !(hash.baseIndex() == span.baseIndex
                            && span.has(hash.point().index()))) {
                deletion.add(hash.name());
            }
            return hash.baseIndex() < from.index() || hash.point().index() <= from.index();
        });
        for (BackupFile.Verification each : folder.list(FileKind.VERIFICATIONS)) {
            if (each.point().index() < from.index() && each.point().index() != span.index) {
                deletion.add(each.name());
            }
        }
        deletion.flush();
    }

    /** Returns the first files that stay, which may begin before this index. */
    private List<BackupFile.Changes> deleteChanges(long fromIndex, Span span, Deletion deletion) throws IOException {
        List<BackupFile.Changes> first = new ArrayList<>();
        boolean readsParts = !span.equals(partsReadFor) && folder.hasKey();
        if (readsParts) {
            verifiedParts.clear();
        }
        for (FileKind<BackupFile.Changes> kind : List.of(FileKind.CHANGES, FileKind.MERGED)) {
            folder.forEach(kind, 0, file -> {
                if (span.needs(file) && readsParts) {
                    verifiedParts.addAll(partsOf(List.of(file)));
                } else if (!span.needs(file) && file.point().index() < fromIndex) {
                    deletion.add(file.name());
                }
                if (file.point().index() >= fromIndex) {
                    first.add(file);
                }
                return file.point().index() < fromIndex;
            });
        }
        deletion.flush();
        partsReadFor = readsParts ? span : partsReadFor;
        return first;
    }

    /** Without the key, it is unknown which parts the verified point needs, so all after its base stay. */
    private Predicate<PartFolder> neededBy(Span span) {
        if (span.equals(Span.NONE)) {
            return parts -> false;
        }
        return span.equals(partsReadFor) ? verifiedParts::contains : parts -> parts.index() >= span.baseIndex;
    }

    private Predicate<PartFolder> neededBy(List<BackupFile.Changes> files) throws IOException {
        return folder.hasKey()
                ? partsOf(files)::contains
                : parts -> files.stream().anyMatch(file -> parts.index() > file.fromIndex());
    }

    /** @param isNeeded is asked about the parts before this index */
    private void deleteParts(
            long fromIndex, Predicate<PartFolder> isNeeded, Set<PartFolder> oldParts, Deletion deletion)
            throws IOException {
        folder.forEachPart((parts, name) -> {
            if ((parts.index() < fromIndex && !isNeeded.test(parts)) || oldParts.contains(parts)) {
                deletion.add(name);
            }
            return parts.index() <= fromIndex;
        });
        deletion.flush();
    }

    /** The bases of an idle store have the same index, so only their contents tell their parts apart. */
    private Set<PartFolder> partsOf(List<? extends BackupFile> files) throws IOException {
        Set<PartFolder> parts = new HashSet<>();
        for (BackupFile file : folder.hasKey() ? files : List.<BackupFile>of()) {
            try {
                parts.addAll(folder.partsOf(file));
            } catch (DamagedBackupException e) {
                LOG.warn("the backup has a damaged file: {}", e.getMessage());
            }
        }
        return parts;
    }
}
