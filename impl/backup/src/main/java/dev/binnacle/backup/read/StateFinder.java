package dev.binnacle.backup.read;

import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds exactly the state that a user asks for, or refuses with the reason and with what can be restored instead. */
public final class StateFinder {
    /** A heartbeat may be this late. */
    private static final long DELAY_MS_MAX = 60_000;

    /** Of two clusters that have written at the same time, one counts as ended if the other goes on this long. */
    private static final long OUTLIVED_MS = 3_600_000;

    private final Catalog catalog;
    private final long nowMs;
    private final ReadOptions options;
    private final List<String> warnings = new ArrayList<>();

    /** @param warnings what the user should know about this choice */
    public record Found(Replay replay, List<String> warnings) {}

    /**
     * When a timeline was written.
     *
     * @param endMs until then, it is known to have all changes of its cluster
     * @param heartbeat empty if an earlier release has written it
     */
    private record Span(
            TimelineFolder folder, TimeSearch search, long startMs, long endMs, Optional<Heartbeat> heartbeat) {
        boolean overlaps(Span other) {
            return startMs < other.endMs && other.startMs < endMs;
        }

        /** Until then, its cluster may have been idle without saying so. */
        long silentUntilMs() {
            return endMs + heartbeat.map(Heartbeat::intervalMs).orElse(0L) + DELAY_MS_MAX;
        }
    }

    private StateFinder(Catalog catalog, long nowMs, ReadOptions options) {
        this.catalog = catalog;
        this.nowMs = nowMs;
        this.options = options;
    }

    /**
     * @param label of a timeline; empty if the moment must tell
     * @param nowMs by the clock of this machine
     * @throws IOException if the backup has no such state, or cannot tell which it is; the message has the choices
     */
    public static Found find(Catalog catalog, Moment moment, String label, long nowMs, ReadOptions options)
            throws IOException {
        StateFinder finder = new StateFinder(catalog, nowMs, options);
        Replay replay = finder.find(moment, catalog.select(label));
        return new Found(replay, List.copyOf(finder.warnings));
    }

    /** As {@link #find}, for the newest state of these timelines. */
    public static Found findNewest(Catalog catalog, List<TimelineFolder> timelines, long nowMs) throws IOException {
        StateFinder finder = new StateFinder(catalog, nowMs, ReadOptions.ON_THIS_THREAD);
        Replay replay = finder.find(new Moment.Newest(), timelines);
        return new Found(replay, List.copyOf(finder.warnings));
    }

    /**
     * Whether the cluster that has written last went on after all others are known to have ended. An idle cluster
     * writes nothing between its heartbeats. Each timeline must have a base.
     */
    public static boolean haveClearOrder(Catalog catalog, List<TimelineFolder> timelines, long nowMs)
            throws IOException {
        List<Span> spans = new StateFinder(catalog, nowMs, ReadOptions.ON_THIS_THREAD).spansOf(timelines);
        Span latest = Collections.max(spans, Comparator.comparingLong(Span::endMs));
        for (Span other : spans) {
            boolean hasEnded = other.overlaps(latest)
                    ? latest.endMs - other.endMs >= OUTLIVED_MS
                    : other.silentUntilMs() < latest.endMs;
            if (!hasEnded
                    && !other.equals(latest)
                    && Collections.disjoint(other.folder.writers(), latest.folder.writers())) {
                return false;
            }
        }
        return true;
    }

    /** The timeline that was written last, of those that have a base. */
    public static Optional<TimelineFolder> newestTimeline(Catalog catalog, long nowMs) throws IOException {
        StateFinder finder = new StateFinder(catalog, nowMs, ReadOptions.ON_THIS_THREAD);
        List<Span> spans = finder.spansOf(catalog.timelines().stream()
                .filter(folder -> !finder.restorable(folder).isEmpty())
                .toList());
        Comparator<Span> order = Comparator.comparing(
                        (Span span) -> !span.search.knownTimes().isEmpty())
                .thenComparingLong(Span::endMs);
        return spans.stream()
                .reduce((one, other) -> order.compare(other, one) >= 0 ? other : one)
                .map(Span::folder);
    }

    /** Names a point, and the option that selects it. */
    static String offer(TimelineFolder folder, Point point) {
        return point.describe() + ", which --point "
                + Moment.AtPoint.of(folder, point).token() + " selects";
    }

    private Replay find(Moment moment, List<TimelineFolder> selected) throws IOException {
        List<TimelineFolder> timelines = selected.stream()
                .filter(folder -> !restorable(folder).isEmpty())
                .toList();
        if (timelines.isEmpty()) {
            throw new IOException(catalog.url() + " has no base yet, so nothing can be restored; the log of the members"
                    + " tells whether one is being written");
        }
        return switch (moment) {
            case Moment.AtPoint point -> atPoint(timelines, point);
            case Moment.AtRevision wanted -> atRevision(timelines, wanted);
            case Moment.AtTime(var time) -> atTime(spansOf(timelines), time.toEpochMilli());
            case Moment.Newest _ -> {
                TimelineFolder newest = timelines.size() == 1 ? timelines.get(0) : newest(spansOf(timelines)).folder;
                for (TimelineFolder later : selected.subList(selected.indexOf(newest) + 1, selected.size())) {
                    if (!timelines.contains(later) && !catalog.runsOf(later).isEmpty()) {
                        warnings.add("timeline " + catalog.labelOf(later) + " was begun later, but has no base");
                    }
                }
                yield newestOf(newest);
            }
        };
    }

    private List<Run> restorable(TimelineFolder folder) {
        return catalog.runsOf(folder).stream().filter(Run::isRestorable).toList();
    }

    private Run lastRun(TimelineFolder folder) {
        return restorable(folder).get(restorable(folder).size() - 1);
    }

    private Replay atPoint(List<TimelineFolder> timelines, Moment.AtPoint point) throws IOException {
        Run run = timelines.stream()
                .filter(folder -> folder.timeline().name().equals(point.timeline()))
                .flatMap(folder -> restorable(folder).stream())
                .filter(each -> each.has(point.revision())
                        && each.first().index() <= point.index()
                        && point.index() <= each.last().index())
                .findFirst()
                .orElseThrow(
                        () -> new IOException(
                                catalog.url() + " cannot restore the point " + point.token()
                                        + "; it is of another backup or timeline, or was deleted ('binnacle backup list' shows what is left)"));
        return Replay.to(run, point, options);
    }

    private Replay atRevision(List<TimelineFolder> timelines, Moment.AtRevision wanted) throws IOException {
        List<Run> all = timelines.stream()
                .flatMap(folder -> restorable(folder).stream())
                .toList();
        Map<TimelineFolder, Run> found = new LinkedHashMap<>();
        all.stream().filter(run -> run.has(wanted.revision())).forEach(run -> found.put(run.folder(), run));
        if (found.isEmpty()) {
            throw new IOException(catalog.url() + " cannot restore revision " + wanted.revision() + "; it has "
                    + all.stream()
                            .skip(Math.max(0, all.size() - 5))
                            .map(run ->
                                    run.first().revision() + " to " + run.last().revision())
                            .collect(Collectors.joining(", "))
                    + " ('binnacle backup list' shows all)");
        }
        Run best = Collections.max(
                found.values(),
                Comparator.comparing((Run run) -> run.last().revision() > wanted.revision())
                        .thenComparing(run -> run.folder().hasKey())
                        .thenComparingLong(run -> run.last().index()));
        List<Span> spans = found.size() == 1 ? List.of() : spansOf(List.copyOf(found.keySet()));
        for (Span span : spans) {
            if (!span.equals(spans.get(0)) && !isSameHistory(span, spans.get(0))) {
                throw ambiguous(List.copyOf(found.keySet()), "each have a revision " + wanted.revision());
            }
        }
        return Replay.to(best, wanted, options);
    }

    private IOException ambiguous(List<TimelineFolder> timelines, String reason) {
        return new IOException("timelines " + catalog.labelsOf(timelines) + " of " + catalog.url() + " " + reason
                + "; choose one with --timeline");
    }

    private List<Span> spansOf(List<TimelineFolder> timelines) throws IOException {
        List<Span> spans = new ArrayList<>();
        for (TimelineFolder folder : timelines) {
            TimeSearch search = new TimeSearch(catalog, folder, nowMs, options);
            List<Long> times =
                    search.knownTimes().isEmpty() ? search.believingAll().knownTimes() : search.knownTimes();
            Optional<Heartbeat> heartbeat = folder.readHeartbeat();
            List<Run> runs = catalog.runsOf(folder);
            long aliveMs = heartbeat
                    .map(Heartbeat::point)
                    .filter(point -> search.isKnown(point)
                            && point.index() == runs.getLast().last().index())
                    .map(Point::timeMs)
                    .orElse(0L);
            spans.add(new Span(
                    folder, search, Collections.min(times), Math.max(aliveMs, Collections.max(times)), heartbeat));
        }
        return spans;
    }

    /**
     * Members that start together may each begin a timeline, and so do members whose key is changed one after the
     * other. Such timelines have the same writers. So has one after a fork, but that begins when the other has ended.
     */
    private boolean isSameHistory(Span one, Span other) throws IOException {
        boolean areTwins =
                one.folder.timeline().number() == other.folder.timeline().number();
        boolean haveTwoKeys =
                one.folder.timeline().keyId() != other.folder.timeline().keyId();
        boolean areClose = one.startMs <= other.silentUntilMs() && other.startMs <= one.silentUntilMs();
        return (areTwins || (haveTwoKeys && areClose))
                && !Collections.disjoint(one.folder.writers(), other.folder.writers());
    }

    // ---- the newest state

    private Span newest(List<Span> spans) throws IOException {
        Span latest = spans.stream().reduce(spans.get(0), (one, other) -> other.endMs >= one.endMs ? other : one);
        Span best = latest;
        for (Span other : spans) {
            if (other.equals(latest)) {
                continue;
            }
            List<TimelineFolder> both = spans.stream()
                    .filter(span -> span.equals(other) || span.equals(latest))
                    .map(Span::folder)
                    .toList();
            if (isSameHistory(other, latest)) {
                long aheadBy = lastRun(other.folder).last().index()
                        - lastRun(best.folder).last().index();
                best = aheadBy > 0 || (aheadBy == 0 && !best.folder.hasKey()) ? other : best;
            } else if (other.overlaps(latest) && latest.endMs - other.endMs < OUTLIVED_MS) {
                throw ambiguous(both, "were written at the same time, as by a cluster and a drill");
            } else if (other.overlaps(latest)) {
                warnings.add("another cluster wrote timeline " + catalog.labelOf(other.folder) + " until "
                        + Instant.ofEpochMilli(other.endMs) + "; timeline " + catalog.labelOf(latest.folder)
                        + " has gone on since");
            } else if (isInDoubt(other, latest, spans)) {
                throw ambiguous(both, "cannot be put in order, because a clock was wrong");
            } else if (other.heartbeat.isPresent() && other.silentUntilMs() > latest.endMs) {
                warnings.add("timeline " + catalog.labelOf(latest.folder)
                        + " was begun just after the last file of timeline " + catalog.labelOf(other.folder)
                        + "; if it is that of a drill, choose the other with --timeline");
            }
        }
        return best;
    }

    /** Whether a timeline that seems to have ended before the latest one may have the newer state all the same. */
    private boolean isInDoubt(Span other, Span latest, List<Span> spans) {
        boolean isBegunLater = spans.indexOf(other) > spans.indexOf(latest);
        boolean hasKnownEnd = other.search.isKnown(lastRun(other.folder).last());
        boolean hasKnownTimes = !latest.search.knownTimes().isEmpty();
        // A timeline that was trimmed has lost its start, so its description tells whether the other began after it.
        return (isBegunLater && other.startMs < latest.folder.timeline().createdAtMs()) || hasKnownEnd != hasKnownTimes;
    }

    private Replay newestOf(TimelineFolder folder) throws IOException {
        Run run = lastRun(folder);
        requireNothingMissingAfter(run);
        List<Run> runs = catalog.runsOf(folder);
        if (!run.equals(runs.getLast())) {
            warnings.add(
                    "the backup goes on to " + runs.getLast().last().describe() + ", but has no base for that yet");
        }
        return Replay.to(run, new Moment.Newest(), options);
    }

    private List<Run> runsAfter(Run run) {
        List<Run> runs = catalog.runsOf(run.folder());
        return runs.subList(runs.indexOf(run) + 1, runs.size());
    }

    private void requireNothingMissingAfter(Run run) throws IOException {
        Optional<String> missing = runsAfter(run).stream()
                .findFirst()
                .map(Run::missingFiles)
                .orElseGet(() -> catalog.missingEnd(run.folder()));
        if (missing.isPresent()) {
            throw new IOException(missing.get() + "; the last state before is " + offer(run.folder(), run.last())
                    + " (or --revision " + run.last().revision() + ")");
        }
    }

    // ---- the state at a time

    private Replay atTime(List<Span> spans, long timeMs) throws IOException {
        List<Span> begun = spans.stream().filter(span -> span.startMs <= timeMs).toList();
        if (begun.isEmpty()) {
            Run first = restorable(spans.get(0).folder).get(0);
            throw new IOException(catalog.url() + " begins later, with " + offer(first.folder(), first.first()));
        }
        Span latest = Collections.max(begun, Comparator.comparingLong(Span::endMs));
        List<Span> candidates = new ArrayList<>(begun.stream()
                .filter(span -> span.equals(latest)
                        || span.endMs > timeMs
                        || (span.overlaps(latest) && span.silentUntilMs() > timeMs))
                .toList());
        for (Span other : candidates) {
            if (!other.equals(latest) && !isSameHistory(other, latest)) {
                throw ambiguous(candidates.stream().map(Span::folder).toList(), "were written at the same time");
            }
        }
        candidates.removeIf(span -> span.endMs < Math.min(timeMs, latest.endMs));
        candidates.sort(Comparator.comparing(span -> !span.folder.hasKey()));
        IOException refusal = null;
        for (Span span : candidates) {
            try {
                return atTime(span, timeMs);
            } catch (IOException e) {
                refusal = refusal == null ? e : refusal;
            }
        }
        throw refusal != null ? refusal : new IOException(catalog.url() + " has no state of that time");
    }

    private Replay atTime(Span span, long timeMs) throws IOException {
        span.folder.requireKey();
        Optional<TimeSearch.Result> found = span.search.find(timeMs);
        if (found.isEmpty() || found.get().doubt().isPresent()) {
            throw new IOException("cannot tell the state at " + Instant.ofEpochMilli(timeMs) + ": "
                    + found.flatMap(TimeSearch.Result::doubt).orElse("the clock of the members was wrong or doubted")
                    + choicesInDoubt(span, timeMs, found));
        }
        Run run = found.get().run();
        if (!run.isRestorable()) {
            throw new IOException("the backup has no base for that time ('binnacle backup list' shows what it has)");
        }
        if (found.get().isEnd() && timeMs > found.get().point().timeMs()) {
            requireNoLaterChange(span, run, timeMs);
        }
        return Replay.to(run, Moment.AtPoint.of(span.folder, found.get().point()), options);
    }

    private static String choicesInDoubt(Span span, long timeMs, Optional<TimeSearch.Result> found) throws IOException {
        Optional<Point> known = found.map(TimeSearch.Result::point);
        return known.map(point -> "; the last state that is known to be earlier is " + offer(span.folder, point))
                        .orElse("")
                + span.search
                        .believingAll()
                        .find(timeMs)
                        .filter(result -> result.doubt().isEmpty() && !known.equals(Optional.of(result.point())))
                        .map(result -> "; by the clock of the members it is " + offer(span.folder, result.point()))
                        .orElse("");
    }

    private void requireNoLaterChange(Span span, Run run, long timeMs) throws IOException {
        requireNothingMissingAfter(run);
        String last = offer(span.folder, run.last());
        if (!runsAfter(run).isEmpty() || run.last().index() < catalog.keptFromIndex(span.folder)) {
            throw new IOException("the backup has a gap at that time, or keeps only single states of it; the last state"
                    + " before is " + last + " (or --revision " + run.last().revision() + ")");
        }
        if (span.heartbeat
                .filter(each -> each.point().index() > run.last().index())
                .isPresent()) {
            throw new IOException("the cluster has made changes after " + last + ", whose files are missing or were"
                    + " written just now; try again, or choose that point");
        }
        if (timeMs > span.silentUntilMs() && span.heartbeat.isPresent()) {
            throw new IOException(
                    "timeline " + catalog.labelOf(span.folder) + " ends at " + Instant.ofEpochMilli(span.endMs)
                            + ", and has nothing of what its cluster did later; its last state is " + last);
        }
        if (timeMs > span.endMs) {
            warnings.add("the backup is known to be complete only until " + Instant.ofEpochMilli(span.endMs)
                    + "; a later change may not have been shipped");
        }
    }
}
