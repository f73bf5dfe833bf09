package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides what is too old. The state at the start of the window needs the newest base before it, so this base stays
 * however old it is. So do the last verified point, and the daily, weekly and monthly bases.
 *
 * <p>No clock is believed alone. The present is the earlier of the times of the member and of the target. And time
 * counts as having passed only where the backup has files from it, or where this process has measured it on its
 * monotonic clock. So neither a clock that jumps nor a cluster that was stopped makes history old.
 */
final class Retention {
    private static final long HOUR_MS = 3_600_000;
    private static final long DELAY_MS_MAX = 5_000;

    private final ShippingContext context;
    private final RetentionPolicy policy;
    private final Deque<Pass> passes = new ArrayDeque<>();
    private final Map<String, TimelineTrim> trims = new HashMap<>();
    private final Map<String, End> ends = new HashMap<>();

    // of the running pass
    private final Map<TimelineFolder, List<BackupFile.Base>> bases = new LinkedHashMap<>();
    private Set<String> ownNames = Set.of();
    private long nowMs;

    private record Pass(long monotonicMs, long timeMs) {}

    /** The last points of a timeline, and since when on the monotonic clock they have been the last. */
    private record End(List<Point> points, long sinceMs) {}

    Retention(ShippingContext context) {
        this.context = context;
        this.policy = context.policy().retention();
    }

    /**
     * @param timelines all, the oldest first
     * @param ownNames of those that this cluster has written. Another timeline stays whole until it has ended before
     *     the window, so a drill with a shorter retention takes nothing from a cluster that runs
     */
    void apply(List<TimelineFolder> timelines, Set<String> ownNames, TimelineFolder current) throws IOException {
        nowMs = context.clock().wallTimeMs()
                - (context.target().disagrees() ? Math.max(0, context.target().offsetMs()) : 0);
        this.ownNames = ownNames;
        bases.clear();
        for (TimelineFolder folder : timelines) {
            bases.put(folder, folder.listTwice(FileKind.BASES));
        }
        List<String> names =
                timelines.stream().map(folder -> folder.timeline().name()).toList();
        trims.keySet().retainAll(names);
        ends.keySet().retainAll(names);
        long limitMs = limitMs();
        if (basesOf(current).isEmpty() || (timelines.size() == 1 && firstNeeded(current, limitMs) < 0)) {
            return;
        }
        Set<BackupFile.Base> kept = periodicBases();
        Map<TimelineFolder, Point> verified = lastVerified(timelines);
        Optional<TimelineFolder> lastVerified = verified.containsKey(current)
                ? Optional.of(current)
                : verified.entrySet().stream()
                        .max(Comparator.comparingLong(
                                each -> Math.min(nowMs, each.getValue().timeMs())))
                        .map(Map.Entry::getKey);
        for (int i = 0; i < timelines.size(); i++) {
            TimelineFolder folder = timelines.get(i);
            TimelineTrim trim = trims.computeIfAbsent(folder.timeline().name(), name -> new TimelineTrim(folder));
            Optional<Point> point = Optional.ofNullable(verified.get(folder));
            int first = firstNeeded(folder, limitMs);
            if (!folder.equals(current) && hasEnded(timelines, i, limitMs)) {
                trim.keepOnly(basesOf(folder), kept, point.filter(each -> lastVerified.equals(Optional.of(folder))));
            } else if (first >= 0 && ownNames.contains(folder.timeline().name())) {
                Invariant.check(
                        basesOf(folder).get(first).point().timeMs()
                                <= nowMs - policy.window().toMillis(),
                        "the base from which retention keeps all is not within the window");
                trim.keepFrom(basesOf(folder), first, kept, point);
            }
        }
    }

    private List<BackupFile.Base> basesOf(TimelineFolder folder) {
        return bases.getOrDefault(folder, List.of());
    }

    // ---- how much time has passed

    /** The start of the window: the newest time that is known to be as old as the window is long. */
    private long limitMs() throws IOException {
        long claimedMs = nowMs - policy.window().toMillis();
        NavigableSet<Long> times = new TreeSet<>();
        bases.values()
                .forEach(each -> each.forEach(base -> times.add(base.point().timeMs())));
        long measuredMs = Math.min(claimedMs, measuredLimitMs());
        long limitMs = Math.max(measuredMs, limitMs(times));
        if (times.subSet(limitMs, false, claimedMs, true).isEmpty()) {
            return limitMs;
        }
        // The bases alone do not show that they are old, so the files of changes are asked, too.
        long stepMs = Math.max(1, pauseMsMax() / 16);
        for (TimelineFolder folder : bases.keySet()) {
            for (FileKind<BackupFile.Changes> kind : List.of(FileKind.CHANGES, FileKind.MERGED)) {
                folder.forEachInAnyOrder(kind, file -> times.add(file.point().timeMs() / stepMs * stepMs));
            }
        }
        return Math.max(measuredMs, limitMs(times));
    }

    /** A cluster that runs writes a base at least this often. */
    private long pauseMsMax() {
        long intervalMs = context.policy().idleBaseIntervalMs();
        return intervalMs + Math.min(intervalMs, HOUR_MS) + DELAY_MS_MAX;
    }

    /** Goes back from now, and counts only the pauses between files that a running cluster makes. */
    private long limitMs(NavigableSet<Long> times) {
        long remainingMs = policy.window().toMillis();
        long laterMs = nowMs;
        for (long timeMs : times.headSet(nowMs, true).descendingSet()) {
            long pauseMs = laterMs - timeMs > pauseMsMax() ? 0 : laterMs - timeMs;
            if (pauseMs >= remainingMs) {
                return laterMs - remainingMs;
            }
            remainingMs -= pauseMs;
            laterMs = timeMs;
        }
        return Long.MIN_VALUE;
    }

    /** The time of a pass that was a whole window ago on the monotonic clock. A full target gets no files. */
    private long measuredLimitMs() {
        long oldMs = context.nowMs() - policy.window().toMillis();
        passes.add(new Pass(context.nowMs(), nowMs));
        Pass old = null;
        while (passes.element().monotonicMs <= oldMs) {
            old = passes.remove();
        }
        if (old == null) {
            return Long.MIN_VALUE;
        }
        passes.addFirst(old);
        return old.timeMs;
    }

    // ---- what stays

    /** The positions of the bases whose time is neither in the future nor before that of an earlier base. */
    private List<Integer> wellTimed(TimelineFolder folder) {
        List<Integer> positions = new ArrayList<>();
        long latestMs = 0;
        for (int i = 0; i < basesOf(folder).size(); i++) {
            Point point = basesOf(folder).get(i).point();
            boolean isDoubted =
                    point.timing() == Point.Timing.DOUBTED && !context.target().disagrees();
            if (!isDoubted && point.timeMs() <= nowMs && point.timeMs() >= latestMs) {
                positions.add(i);
                latestMs = point.timeMs();
            }
        }
        return positions;
    }

    /** The position of the newest base before the window; -1 if there is none. */
    private int firstNeeded(TimelineFolder folder, long limitMs) {
        return wellTimed(folder).stream()
                .takeWhile(position -> basesOf(folder).get(position).point().timeMs() <= limitMs)
                .reduce(-1, (older, newer) -> newer);
    }

    /** Whether nothing was written to a timeline within the window. */
    private boolean hasEnded(List<TimelineFolder> timelines, int position, long limitMs) throws IOException {
        TimelineFolder folder = timelines.get(position);
        long earliestMs = timelines.subList(0, position + 1).stream()
                .mapToLong(each -> each.timeline().createdAtMs())
                .filter(timeMs -> timeMs <= nowMs)
                .max()
                .orElse(0);
        Predicate<Point> isWrong = point -> point.timing() == Point.Timing.DOUBTED
                || point.timeMs() > nowMs + HOUR_MS
                || point.timeMs() < earliestMs - HOUR_MS;
        List<Point> points =
                new ArrayList<>(List.of(new Point(0, 0, folder.timeline().createdAtMs())));
        basesOf(folder).forEach(base -> points.add(base.point()));
        if (points.stream().anyMatch(point -> point.timeMs() >= limitMs && !isWrong.test(point))) {
            return false;
        }
        List<Point> last = new ArrayList<>();
        folder.newestChanges().map(BackupFile::point).ifPresent(last::add);
        folder.readHeartbeat().map(Heartbeat::point).ifPresent(last::add);
        points.addAll(last);
        return points.stream().noneMatch(point -> point.timeMs() >= limitMs && !isWrong.test(point))
                && (points.stream().noneMatch(isWrong)
                        || isUnchangedForWindow(folder, last)
                        || wasReplaced(folder, timelines.subList(position + 1, timelines.size()), limitMs));
    }

    private boolean isUnchangedForWindow(TimelineFolder folder, List<Point> last) {
        End now = new End(last, context.nowMs());
        End end = ends.merge(folder.timeline().name(), now, (old, next) -> old.points.equals(last) ? old : next);
        return context.nowMs() - end.sinceMs >= policy.window().toMillis();
    }

    /** Whether its members or this cluster have begun a later timeline before the window, by an undoubted clock. */
    private boolean wasReplaced(TimelineFolder folder, List<TimelineFolder> later, long limitMs) throws IOException {
        for (TimelineFolder other : later) {
            boolean isOld = wellTimed(other).stream()
                    .anyMatch(position -> basesOf(other).get(position).point().timeMs() < limitMs);
            boolean isOwn = ownNames.contains(other.timeline().name());
            if (isOld && (isOwn || !Collections.disjoint(folder.writers(), other.writers()))) {
                return true;
            }
        }
        return false;
    }

    private static Map<TimelineFolder, Point> lastVerified(List<TimelineFolder> timelines) throws IOException {
        Map<TimelineFolder, Point> points = new LinkedHashMap<>();
        for (TimelineFolder folder : timelines) {
            folder.listTwice(FileKind.VERIFICATIONS).forEach(note -> points.put(folder, note.point()));
        }
        return points;
    }

    private Set<BackupFile.Base> periodicBases() {
        Set<BackupFile.Base> kept = new HashSet<>();
        addFirstOfPeriods(policy.dailyCount(), day -> day, kept);
        addFirstOfPeriods(policy.weeklyCount(), day -> day.with(DayOfWeek.MONDAY), kept);
        addFirstOfPeriods(policy.monthlyCount(), day -> day.withDayOfMonth(1), kept);
        return kept;
    }

    /** Each timeline keeps its own first base of a period, so that a drill displaces none. */
    private void addFirstOfPeriods(int count, UnaryOperator<LocalDate> startOfPeriod, Set<BackupFile.Base> kept) {
        List<Map<LocalDate, BackupFile.Base>> firstBases = bases.keySet().stream()
                .map(folder -> wellTimed(folder).stream()
                        .map(basesOf(folder)::get)
                        .collect(Collectors.toMap(
                                base -> startOfPeriod.apply(dayOf(base)), base -> base, (first, later) -> first)))
                .toList();
        firstBases.stream()
                .flatMap(each -> each.keySet().stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(count)
                .forEach(period -> firstBases.stream()
                        .filter(each -> each.containsKey(period))
                        .forEach(each -> kept.add(each.get(period))));
    }

    private static LocalDate dayOf(BackupFile.Base base) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(base.point().timeMs()), ZoneOffset.UTC);
    }
}
