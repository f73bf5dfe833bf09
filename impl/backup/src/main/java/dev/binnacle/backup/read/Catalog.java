package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a target can restore, from the names of its files. */
public final class Catalog {
    /** Members that start together may each begin a timeline, and give up all but one a little later. */
    private static final long OVERLAP_MS_MAX = 15_000;

    private final String url;
    private final Map<TimelineFolder, List<Run>> runs = new LinkedHashMap<>();
    private final Map<TimelineFolder, List<BackupFile.Hash>> hashes = new HashMap<>();
    private final List<DamagedBackupException> unreadable = new ArrayList<>();

    private Catalog(String url) {
        this.url = url;
    }

    /** @throws IOException if the target cannot be read, or holds no backup */
    public static Catalog read(BackupTarget target, BackupKey key) throws IOException {
        Catalog catalog = new Catalog(target.url());
        for (String name : Timeline.names(target)) {
            try {
                catalog.add(new TimelineFolder(target, Timeline.read(target, name), key));
            } catch (DamagedBackupException e) {
                // Its other files show whether the key is the right one.
                catalog.unreadable.add(e);
                catalog.add(new TimelineFolder(target, new Timeline(name, 0, false, 0, key.id()), key));
            }
        }
        if (catalog.runs.isEmpty()) {
            throw new IOException("there is no backup at " + target.url() + "; give the URL that the members have as"
                    + " --backup-url");
        }
        return catalog;
    }

    /** A hash is written after its changes and its base, so these are listed after it. */
    private void add(TimelineFolder folder) throws IOException {
        hashes.put(folder, folder.list(FileKind.HASHES));
        runs.put(folder, Run.listAll(folder));
    }

    List<BackupFile.Hash> hashesOf(TimelineFolder timeline) {
        return hashes.getOrDefault(timeline, List.of());
    }

    /** If a hash shows that the last files of a timeline are missing, a sentence that says so. */
    Optional<String> missingEnd(TimelineFolder timeline) {
        List<Run> all = runsOf(timeline);
        long endIndex = all.isEmpty() ? 0 : all.get(all.size() - 1).last().index();
        return hashesOf(timeline).stream()
                .reduce((older, newer) -> newer)
                .filter(hash -> hash.point().index() > endIndex)
                .map(hash -> "the files after " + timeline.pathOf(FileKind.CHANGES.prefix(endIndex))
                        + "_* are missing, through " + hash.point().describe());
    }

    public String url() {
        return url;
    }

    /** The oldest first. */
    public List<TimelineFolder> timelines() {
        return List.copyOf(runs.keySet());
    }

    public List<Run> runsOf(TimelineFolder timeline) {
        return runs.getOrDefault(timeline, List.of());
    }

    /** The files of timelines that cannot be read. */
    List<DamagedBackupException> unreadable() {
        return unreadable;
    }

    /** The number of a timeline, or its whole name if another has the same. */
    public String labelOf(TimelineFolder folder) {
        int number = folder.timeline().number();
        boolean isUnique = runs.keySet().stream()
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

    private String labelsOf(List<TimelineFolder> timelines) {
        return timelines.stream().map(this::labelOf).collect(Collectors.joining(" and "));
    }

    /**
     * The run that has this moment.
     *
     * @param label of a timeline; empty if the moment must tell
     * @throws IOException if there is none or several; the message has the choices
     */
    public Run find(Moment moment, String label) throws IOException {
        List<Run> all = select(label).stream()
                .flatMap(folder -> runsOf(folder).stream())
                .toList();
        List<Run> restorable = all.stream().filter(Run::isRestorable).toList();
        if (restorable.isEmpty()) {
            throw new IOException(url + " has no base yet, so nothing can be restored; the log of the members tells"
                    + " whether one is being written");
        }
        if (moment instanceof Moment.AtRevision wanted) {
            return withRevision(restorable, wanted.revision());
        }
        long timeMs = moment instanceof Moment.AtTime wanted ? wanted.time().toEpochMilli() : Long.MAX_VALUE;
        Run run = restorable.stream()
                .filter(each -> each.first().timeMs() <= timeMs)
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new IOException(
                        url + " begins later, with " + restorable.get(0).first().describe()));
        requireOneTimeline(restorable, run, Math.min(timeMs, run.last().timeMs()));
        List<Run> timeline = runsOf(run.folder());
        List<Run> later = timeline.subList(timeline.indexOf(run) + 1, timeline.size());
        if (timeMs > run.last().timeMs()) {
            Optional<String> missing = later.stream()
                    .flatMap(each -> each.missingFiles().stream())
                    .findFirst()
                    .or(() -> missingEnd(run.folder()));
            if (missing.isPresent() || (timeMs != Long.MAX_VALUE && !later.isEmpty())) {
                throw new IOException(missing.orElse("the backup has a gap at that time") + "; the last state before"
                        + " is " + run.last().describe() + ", which --revision "
                        + run.last().revision() + " selects");
            }
        }
        return run;
    }

    /** The end of the backup, if the newest state was asked for and there are later changes that cannot be restored. */
    public Optional<Point> laterThan(Run run, Moment moment) {
        List<Run> timeline = runsOf(run.folder());
        return Optional.of(timeline.get(timeline.size() - 1))
                .filter(last -> moment instanceof Moment.Newest && !last.equals(run))
                .map(Run::last);
    }

    private Run withRevision(List<Run> restorable, long revision) throws IOException {
        Map<TimelineFolder, Run> found = new LinkedHashMap<>();
        restorable.stream()
                .filter(run -> run.first().revision() <= revision
                        && revision <= run.last().revision())
                .forEach(run -> found.put(run.folder(), run));
        if (found.size() > 1) {
            throw new IOException("timelines " + labelsOf(List.copyOf(found.keySet())) + " of " + url
                    + " each have a revision " + revision + "; choose one with --timeline");
        }
        return found.values().stream()
                .findAny()
                .orElseThrow(() -> new IOException(url + " cannot restore revision "
                        + revision + "; it has "
                        + restorable.stream()
                                .skip(Math.max(0, restorable.size() - 5))
                                .map(run -> run.first().revision() + " to "
                                        + run.last().revision())
                                .collect(Collectors.joining(", "))
                        + " ('binnacle backup list' shows all)"));
    }

    private void requireOneTimeline(List<Run> restorable, Run run, long timeMs) throws IOException {
        long startMs = restorable.stream()
                .filter(each -> each.folder().equals(run.folder()))
                .findFirst()
                .orElse(run)
                .first()
                .timeMs();
        for (Run other : restorable.subList(0, restorable.indexOf(run))) {
            if (!other.folder().equals(run.folder())
                    && other.last().timeMs() > Math.max(timeMs, startMs + OVERLAP_MS_MAX)) {
                throw new IOException("timelines " + labelsOf(List.of(other.folder(), run.folder())) + " of " + url
                        + " were written at the same time; choose one with --timeline");
            }
        }
    }
}
