package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a target can restore, from the names of whatever files it has. */
public final class Catalog {
    private final String url;
    private final Map<TimelineFolder, Listing> listings = new LinkedHashMap<>();
    private final List<DamagedBackupException> unreadable = new ArrayList<>();

    /** @param keptFromIndex what is missing before it was deleted on purpose; -1 if retention has deleted nothing */
    private record Listing(List<Run> runs, List<BackupFile.Hash> hashes, long keptFromIndex) {
        static Listing of(TimelineFolder folder) throws IOException {
            List<BackupFile> files = new ArrayList<>();
            folder.forEachFile(files::add);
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
                    keptFromIndex);
        }

        private static <F> List<F> only(Class<F> type, List<BackupFile> files) {
            return files.stream().filter(type::isInstance).map(type::cast).toList();
        }

        long endIndex() {
            return runs.isEmpty() ? 0 : runs.get(runs.size() - 1).last().index();
        }

        Optional<BackupFile.Hash> hashAfterEnd() {
            return hashes.stream()
                    .reduce((older, newer) -> newer)
                    .filter(hash -> hash.point().index() > Math.max(endIndex(), keptFromIndex));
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
            return hashAfterEnd().isPresent()
                    || !hashesWithoutBase().isEmpty()
                    || runs.stream().anyMatch(run -> run.missingFiles().isPresent());
        }
    }

    private Catalog(String url) {
        this.url = url;
    }

    /** @throws IOException if the target cannot be read, or holds no backup */
    public static Catalog read(BackupTarget target, BackupKey key) throws IOException {
        Catalog catalog = new Catalog(target.url());
        for (String name : Timeline.folderNames(target)) {
            catalog.add(TimelineFolder.open(target, name, key, catalog.unreadable::add));
        }
        if (catalog.listings.isEmpty()) {
            throw new IOException("there is no backup at " + target.url() + "; give the URL that the members have as"
                    + " --backup-url");
        }
        return catalog;
    }

    /** Files that are written during a listing may seem to be missing, so a second listing must confirm that. */
    private void add(TimelineFolder folder) throws IOException {
        Listing listing = Listing.of(folder);
        if (listing.lacksFiles()) {
            Listing again = Listing.of(folder);
            long hashedIndex = listing.hashes.stream()
                    .mapToLong(hash -> hash.point().index())
                    .max()
                    .orElse(-1);
            listing = new Listing(
                    again.runs,
                    again.hashes.stream()
                            .filter(hash -> hash.point().index() <= hashedIndex)
                            .toList(),
                    again.keptFromIndex);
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

    /** If a hash shows that the last files of a timeline are missing, a sentence that says so. */
    Optional<String> missingEnd(TimelineFolder timeline) {
        Listing listing = listingOf(timeline);
        return listing.hashAfterEnd()
                .map(hash -> "the files after " + timeline.pathOf(FileKind.CHANGES.prefix(listing.endIndex()))
                        + "_* are missing, through " + hash.point().describe());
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
