package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.PartFolder;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the old end of one timeline, as {@link Retention} has decided. Files go in an order in which an interruption
 * leaves nothing that looks damaged, and the next attempt deletes the rest. It reads all that it needs to know
 * before it deletes anything, and a file that it cannot read keeps all parts that it might need.
 */
final class TimelineTrim {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineTrim.class);
    private static final List<FileKind<BackupFile.Changes>> KINDS_OF_CHANGES =
            List.of(FileKind.CHANGES, FileKind.MERGED);

    private final TimelineFolder folder;
    private NeededParts verifiedParts = NeededParts.NONE;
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

    /** @param unknownFromIndex all parts from this index on may be needed, too */
    private record NeededParts(Set<PartFolder> known, long unknownFromIndex) {
        static final NeededParts NONE = new NeededParts(Set.of(), Long.MAX_VALUE);

        boolean isExact() {
            return unknownFromIndex == Long.MAX_VALUE;
        }

        boolean has(PartFolder parts) {
            return known.contains(parts) || parts.index() >= unknownFromIndex;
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
                bases.isEmpty() ? 0 : bases.getLast().point().index());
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
        Invariant.check(
                first == bases.size() || keptIndexes.contains(from.index()), "the kept changes keep their base");
        Invariant.check(
                span.equals(Span.NONE) || keptIndexes.contains(span.baseIndex), "the verified point keeps its base");
        Predicate<PartFolder> isOldPart = findOldParts(old, keptIndexes, from.index(), span);

        Deletion deletion = new Deletion(folder);
        boolean isNoted = tryToNote(from);
        deleteNotes(from, span, deletion);
        deleteBases(old, from.index(), deletion);
        deleteChanges(from.index(), span, deletion);
        deleteChanges(from.index(), span, deletion); // a file that one listing lacks would stay without its parts
        deleteParts(from.index(), isOldPart, deletion);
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

    private void deleteBases(List<BackupFile.Base> old, long fromIndex, Deletion deletion) throws IOException {
        for (BackupFile.Base base : old) {
            Invariant.check(base.point().index() <= fromIndex, "no base within the kept changes is deleted");
            deletion.add(base.name());
        }
        deletion.flush();
        if (!old.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("timeline", folder.timeline().number())
                    .addKeyValue("base-count", old.size())
                    .addKeyValue("from", old.get(0).point().describe())
                    .addKeyValue("through", old.getLast().point().describe())
                    .log("retention deletes old bases of the backup, and their changes");
        }
    }

    private void deleteChanges(long fromIndex, Span span, Deletion deletion) throws IOException {
        for (FileKind<BackupFile.Changes> kind : KINDS_OF_CHANGES) {
            folder.forEach(kind, 0, file -> {
                if (!span.needs(file) && file.point().index() < fromIndex) {
                    deletion.add(file.name());
                }
                return file.point().index() < fromIndex;
            });
        }
        deletion.flush();
    }

    private void deleteParts(long fromIndex, Predicate<PartFolder> isOld, Deletion deletion) throws IOException {
        folder.forEachPart((parts, name) -> {
            if (isOld.test(parts)) {
                deletion.add(name);
            }
            return parts.index() <= fromIndex;
        });
        deletion.flush();
    }

    // ---- which parts stay

    private Predicate<PartFolder> findOldParts(
            List<BackupFile.Base> old, Set<Long> keptIndexes, long fromIndex, Span span) throws IOException {
        NeededParts ofVerified = neededBy(span);
        long keptIndex = keptIndexes.stream().filter(index -> index < fromIndex).reduce(-1L, Math::max);
        // A file that stays can reach back to a kept base, whose later states then stay restorable.
        NeededParts ofLeading = keptIndex < 0
                ? NeededParts.NONE
                : partsOf(findChanges(
                        file -> file.fromIndex() <= keptIndex && file.point().index() >= fromIndex));
        // Where the index does not tell, as for the bases of an idle store, an old base itself names its parts.
        long unknownFromIndex = Math.min(ofVerified.unknownFromIndex, ofLeading.unknownFromIndex);
        List<BackupFile.Base> unclear = old.stream()
                .filter(base -> keptIndexes.contains(base.point().index())
                        || base.point().index() >= unknownFromIndex)
                .toList();
        Set<PartFolder> ofOldBases = partsOf(unclear).known;
        Invariant.check(Collections.disjoint(ofOldBases, ofVerified.known), "the verified point keeps its parts");
        return parts -> ofOldBases.contains(parts)
                || (parts.index() < fromIndex
                        && !keptIndexes.contains(parts.index())
                        && !ofVerified.has(parts)
                        && !ofLeading.has(parts));
    }

    private NeededParts neededBy(Span span) throws IOException {
        if (span.baseIndex == span.index) {
            return NeededParts.NONE;
        }
        if (!span.equals(partsReadFor) || !verifiedParts.isExact()) {
            List<BackupFile.Changes> files = findChanges(span::needs);
            verifiedParts = BackupFile.Changes.reach(files, span.baseIndex) >= span.index
                    ? partsOf(files)
                    : new NeededParts(Set.of(), span.baseIndex);
            partsReadFor = span;
        }
        return verifiedParts;
    }

    /** Lists twice, because a file that is overlooked loses its parts. */
    private List<BackupFile.Changes> findChanges(Predicate<BackupFile.Changes> isWanted) throws IOException {
        List<BackupFile.Changes> files = new ArrayList<>();
        for (FileKind<BackupFile.Changes> kind : KINDS_OF_CHANGES) {
            files.addAll(folder.listTwice(kind, isWanted));
        }
        return files;
    }

    /** Of a file that cannot be read, it is only known that its parts have no earlier index than its first change. */
    private NeededParts partsOf(List<? extends BackupFile> files) throws IOException {
        Set<PartFolder> known = new HashSet<>();
        long unknownFromIndex = Long.MAX_VALUE;
        for (BackupFile file : files) {
            Optional<List<PartFolder>> parts = tryToReadParts(file);
            parts.ifPresent(known::addAll);
            if (parts.isEmpty() && file instanceof BackupFile.Changes changes) {
                unknownFromIndex = Math.min(unknownFromIndex, changes.fromIndex() + 1);
            }
        }
        return new NeededParts(known, unknownFromIndex);
    }

    private Optional<List<PartFolder>> tryToReadParts(BackupFile file) throws IOException {
        try {
            return folder.hasKey() ? Optional.of(folder.partsOf(file)) : Optional.empty();
        } catch (DamagedBackupException e) {
            LOG.warn("the backup has a damaged file, and keeps all parts that it might need: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
