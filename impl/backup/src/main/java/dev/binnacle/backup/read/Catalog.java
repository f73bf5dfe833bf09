package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a target can restore, from the names of whatever files it has. */
public final class Catalog {
    private static final Comparator<BackupFile> ORDER =
            Comparator.comparingLong((BackupFile file) -> file.point().index()).thenComparing(BackupFile::name);

    private final String url;
    private final Map<TimelineFolder, Listing> listings = new LinkedHashMap<>();
    private final List<DamagedBackupException> unreadable = new ArrayList<>();

    /**
     * @param keptFromIndex what is missing before it was deleted on purpose; -1 if retention has deleted nothing
     * @param alive the point of the heartbeat before the listing began
     */
    private record Listing(List<Run> runs, List<BackupFile.Hash> hashes, long keptFromIndex, Optional<Point> alive) {
        static Listing of(TimelineFolder folder, Set<BackupFile> files, Optional<Point> alive) {
            long keptFromIndex = only(BackupFile.KeptFrom.class, files).stream()
                    .mapToLong(note -> note.point().index())
                    .max()
                    .orElse(-1);
            return new Listing(
                    Run.of(
                            folder,
                            only(BackupFile.Base.class, files),
                            only(BackupFile.Changes.class, files),
                            keptFromIndex),
                    only(BackupFile.Hash.class, files),
                    keptFromIndex,
                    alive);
        }

        private static <F extends BackupFile> List<F> only(Class<F> type, Set<BackupFile> files) {
            return files.stream()
                    .filter(type::isInstance)
                    .sorted(ORDER)
                    .map(type::cast)
                    .toList();
        }

        long endIndex() {
            return runs.isEmpty() ? 0 : runs.getLast().last().index();
        }

        /** A hash and a heartbeat are written only after the changes through their point. */
        Optional<Point> pointAfterEnd() {
            return Stream.concat(hashes.stream().map(BackupFile::point), alive.stream())
                    .max(Comparator.comparingLong(Point::index))
                    .filter(point -> point.index() > Math.max(endIndex(), keptFromIndex));
        }

        List<BackupFile.Hash> hashesWithoutBase() {
            var indexes = runs.stream()
                    .flatMap(run -> run.bases().stream())
                    .map(base -> base.point().index())
                    .collect(Collectors.toSet());
            return hashes.stream()
                    .filter(hash -> hash.baseIndex() > keptFromIndex && !indexes.contains(hash.baseIndex()))
                    .toList();
        }

        boolean lacksFiles() {
            return pointAfterEnd().isPresent()
                    || !hashesWithoutBase().isEmpty()
                    || runs.stream().anyMatch(run -> run.missingFiles().isPresent());
        }
    }

    private Catalog(String url) {
        this.url = url;
    }

    /** @throws IOException if the target cannot be read, or holds no backup */
    public static Catalog read(BackupTarget target, BackupKey key) throws IOException {
        return read(target, List.of(key));
    }

    /** @param keys at least one; each timeline gets its own, if that is among them */
    public static Catalog read(BackupTarget target, List<BackupKey> keys) throws IOException {
        Catalog catalog = new Catalog(target.url());
        for (String name : Timeline.folderNames(target)) {
            TimelineFolder folder = TimelineFolder.open(target, name, keys.get(0), catalog.unreadable::add);
            for (int i = 1; i < keys.size() && !folder.hasKey(); i++) {
                folder = TimelineFolder.open(target, name, keys.get(i), damage -> {});
            }
            catalog.add(folder);
        }
        if (catalog.listings.isEmpty()) {
            throw new IOException("there is no backup at " + target.url() + "; give the URL that the members have as"
                    + " --backup-url");
        }
        return catalog;
    }

    /**
     * A listing may lack files, because the target has answered wrongly or because they were written meanwhile. So the
     * second listing counts only if it has all files of the first and shows no gap. Otherwise a third one completes it.
     */
    private void add(TimelineFolder folder) throws IOException {
        Optional<Point> alive = folder.readHeartbeat().map(Heartbeat::point);
        Set<BackupFile> unconfirmed = new HashSet<>();
        folder.forEachFile(unconfirmed::add);
        Set<BackupFile> files = new HashSet<>();
        folder.forEachFile(file -> {
            unconfirmed.remove(file);
            files.add(file);
        });
        Listing listing = Listing.of(folder, files, alive);
        if (!unconfirmed.isEmpty() || listing.lacksFiles()) {
            folder.forEachFile(file -> {
                // A new hash may be ahead of the changes that this listing has seen.
                if (!(file instanceof BackupFile.Hash) || unconfirmed.contains(file)) {
                    files.add(file);
                }
            });
            listing = Listing.of(folder, files, alive);
        }
        if (folder.timeline().isDescribed() || !listing.runs.isEmpty()) {
            listings.put(folder, listing);
        }
    }

    private Listing listingOf(TimelineFolder timeline) {
        return Objects.requireNonNull(listings.get(timeline));
    }

    List<BackupFile.Hash> hashesOf(TimelineFolder timeline) {
        return listingOf(timeline).hashes;
    }

    List<BackupFile.Hash> hashesWithoutBase(TimelineFolder timeline) {
        return listingOf(timeline).hashesWithoutBase();
    }

    /** Before this index, retention keeps only single states; -1 if it has deleted nothing. */
    public long keptFromIndex(TimelineFolder timeline) {
        return listingOf(timeline).keptFromIndex;
    }

    /** If a hash or the heartbeat shows that the last files of a timeline are missing, a sentence that says so. */
    Optional<String> missingEnd(TimelineFolder timeline) {
        Listing listing = listingOf(timeline);
        return listing.pointAfterEnd()
                .map(point -> "the files after " + timeline.pathOf(FileKind.CHANGES.prefix(listing.endIndex()))
                        + "_* are missing, through " + point.describe());
    }

    public String url() {
        return url;
    }

    /** The oldest first. */
    public List<TimelineFolder> timelines() {
        return List.copyOf(listings.keySet());
    }

    public List<Run> runsOf(TimelineFolder timeline) {
        return listingOf(timeline).runs;
    }

    /** The files of timelines that cannot be read. */
    List<DamagedBackupException> unreadable() {
        return unreadable;
    }

    /** The number of a timeline, or its whole name if another has the same. */
    public String labelOf(TimelineFolder folder) {
        int number = folder.timeline().number();
        boolean isUnique = listings.keySet().stream()
                        .filter(each -> each.timeline().number() == number)
                        .count()
                == 1;
        return isUnique ? Integer.toString(number) : folder.timeline().name();
    }

    /** @param label of a timeline; empty for all */
    public List<TimelineFolder> select(String label) throws IOException {
        List<TimelineFolder> chosen = timelines().stream()
                .filter(folder -> label.isEmpty()
                        || label.equals(labelOf(folder))
                        || label.equals(folder.timeline().name()))
                .toList();
        if (chosen.isEmpty()) {
            throw new IOException(url + " has no timeline '" + label + "', but " + labelsOf(timelines()));
        }
        return chosen;
    }

    String labelsOf(List<TimelineFolder> timelines) {
        return timelines.stream().map(this::labelOf).collect(Collectors.joining(" and "));
    }
}
