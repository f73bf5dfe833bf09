package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.ChangesVisitor;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state that one timeline had at a time, or the reason why that cannot be told.
 *
 * <p>A time of a point is <em>known</em> unless its writer has doubted it, or it is in the future or before the
 * timeline. The state at a time is the last known point before it. That holds only if no change after this point has an
 * unknown or late time, and if no other known time contradicts the two around it.
 */
public final class TimeSearch {
    /** The machine that reads may have another clock than the members. */
    private static final long CLOCK_ERROR_MS_MAX = 60_000;

    private final TimelineFolder folder;
    private final List<Run> runs;
    private final List<Anchor> anchors = new ArrayList<>();
    private final long nowMs;
    private final ReadOptions options;
    private final boolean believesAll;

    /** A point that a name shows: the first of a run, or the end of a file, whose position in the run is given. */
    private record Anchor(Run run, Point point, int nextFile) {}

    /**
     * @param point the last one that is known to be from before the time
     * @param doubt why a later state may be the one of that time
     * @param isEnd whether the run has no change after the time
     */
    public record Result(Run run, Point point, Optional<String> doubt, boolean isEnd) {}

    /** @param nowMs by the clock of this machine */
    public TimeSearch(Catalog catalog, TimelineFolder folder, long nowMs, ReadOptions options) {
        this(folder, catalog.runsOf(folder), nowMs, options, false);
    }

    private TimeSearch(TimelineFolder folder, List<Run> runs, long nowMs, ReadOptions options, boolean believesAll) {
        this.folder = folder;
        this.runs = runs;
        this.nowMs = nowMs;
        this.options = options;
        this.believesAll = believesAll;
        for (Run run : runs) {
            int next = 0;
            while (next < run.changes().size()
                    && run.changes().get(next).point().index() <= run.first().index()) {
                next++;
            }
            anchors.add(new Anchor(run, run.first(), next));
            while (next < run.changes().size()) {
                anchors.add(new Anchor(run, run.changes().get(next).point(), ++next));
            }
        }
    }

    /** The same search for one who believes the clocks of the members. */
    TimeSearch believingAll() {
        return new TimeSearch(folder, runs, nowMs, options, true);
    }

    boolean isKnown(Point point) {
        long createdAtMs = folder.timeline().createdAtMs();
        return believesAll
                || (point.timing() != Point.Timing.DOUBTED
                        && point.timeMs() <= nowMs + CLOCK_ERROR_MS_MAX
                        && (createdAtMs > nowMs || point.timeMs() >= createdAtMs - CLOCK_ERROR_MS_MAX));
    }

    /** The known times that the names show, in the order of the history. */
    List<Long> knownTimes() {
        return anchors.stream()
                .map(Anchor::point)
                .filter(this::isKnown)
                .map(Point::timeMs)
                .toList();
    }

    /** Returns nothing if no known time is at or before this one. */
    public Optional<Result> find(long timeMs) throws IOException {
        int first = -1;
        int last = -1;
        boolean isPast = false;
        for (int i = 0; i < anchors.size(); i++) {
            Point point = anchors.get(i).point;
            if (isKnown(point)) {
                isPast |= point.timeMs() > timeMs;
                last = point.timeMs() <= timeMs ? i : last;
                first = isPast ? first : i;
            }
        }
        if (last < 0) {
            return Optional.empty();
        }
        Result result = search(first < 0 ? last : first, timeMs);
        if (first >= 0 && first != last && result.doubt.isPresent()) {
            Point other = search(last, timeMs).point;
            return Optional.of(new Result(
                    result.run,
                    result.point,
                    Optional.of("a clock was wrong, so the backup has that time more than once, also after "
                            + StateFinder.offer(folder, other)),
                    false));
        }
        return Optional.of(result);
    }

    private Result search(int position, long timeMs) throws IOException {
        Anchor anchor = anchors.get(position);
        Scan scan = new Scan(anchor.point, timeMs);
        Run run = anchor.run;
        int nextKnown = position + 1;
        while (nextKnown < anchors.size() && !isKnown(anchors.get(nextKnown).point)) {
            nextKnown++;
        }
        try {
            for (int i = position; isFollowedByFile(i) && !scan.isDecided; i++) {
                // Once a change has an unknown time, only the file with the next known time can settle the matter.
                if (!scan.hasUnknownChanges || i + 1 >= nextKnown) {
                    int file = anchors.get(i).nextFile;
                    options.reader(folder, sizeBytes -> {})
                            .readChanges(run.changes().subList(file, file + 1), scan.reachedIndex, scan);
                }
            }
        } catch (DamagedBackupException e) {
            return new Result(run, scan.best, Optional.of(String.valueOf(e.getMessage())), false);
        }
        return new Result(run, scan.best, doubtOf(scan), !scan.isDecided);
    }

    private boolean isFollowedByFile(int position) {
        Anchor anchor = anchors.get(position);
        return anchor.nextFile < anchor.run.changes().size();
    }

    private Optional<String> doubtOf(Scan scan) {
        if (scan.hasUnknownChanges) {
            return Optional.of("a clock was wrong around that time, so the times of the next changes are not known");
        }
        Point next = scan.next;
        if (next != null && next.timing() == Point.Timing.LATE) {
            return Optional.of("the changes through " + StateFinder.offer(folder, next) + ", were recorded late by a"
                    + " member that had restarted or was behind, so they may be from before or after that time");
        }
        for (Anchor anchor : anchors) {
            Point other = anchor.point;
            boolean contradicts = other.index() < scan.best.index()
                    ? scan.best.stepsBackFrom(other)
                    : next != null && other.index() > next.index() && other.stepsBackFrom(next);
            if (contradicts && isKnown(other)) {
                return Optional.of("a clock was wrong around that time, as the time of " + other.describe() + " shows");
            }
        }
        return stepThatDoubts(scan.best.index())
                .map(step -> "a clock may have been wrong at that time: it was set back at " + step.describe());
    }

    /**
     * A clock that is set back was ahead since a pause of that length before, or is behind until such a pause after.
     * Returns the step if the point with this index is between a step and the nearer of these pauses.
     */
    private Optional<Point> stepThatDoubts(long index) {
        List<Point> known =
                anchors.stream().map(Anchor::point).filter(this::isKnown).toList();
        for (int step = 1; step < known.size(); step++) {
            if (known.get(step).stepsBackFrom(known.get(step - 1))) {
                int pause = nearestPause(known, step);
                if (known.get(Math.min(step, pause) - 1).index() <= index
                        && index < known.get(Math.max(step, pause)).index()) {
                    return Optional.of(known.get(step));
                }
            }
        }
        return Optional.empty();
    }

    /** The position of the point after the pause, or that of the step if there is none. */
    private static int nearestPause(List<Point> points, int step) {
        long stepMs = points.get(step - 1).timeMs() - points.get(step).timeMs();
        for (int distance = 1; distance < points.size(); distance++) {
            for (int i : new int[] {step - distance, step + distance}) {
                if (i > 0
                        && i < points.size()
                        && points.get(i).timeMs() - points.get(i - 1).timeMs() >= stepMs) {
                    return i;
                }
            }
        }
        return step;
    }

    /** Goes through the points of files until it reaches one that is after the time and settles the matter. */
    private final class Scan implements ChangesVisitor {
        private final long timeMs;
        private Point best;
        private @Nullable Point next;
        private long reachedIndex;
        private long reachedRevision;
        private boolean hasChanges; // since the point before
        private boolean hasUnknownChanges; // since the best point
        private boolean isDecided;

        Scan(Point start, long timeMs) {
            this.timeMs = timeMs;
            this.best = start;
            this.reachedIndex = start.index();
            this.reachedRevision = start.revision();
        }

        @Override
        public boolean onFile(BackupFile.Changes file) {
            return !isDecided;
        }

        @Override
        public void onRecord(int sub, MvccKeyValue record) {
            hasChanges |= record.modRevision() > reachedRevision;
        }

        @Override
        public void onTableChange(TableChange change) {
            hasChanges |= change.index() > reachedIndex;
        }

        @Override
        public void onPoint(Point point) {
            if (isDecided || point.index() <= reachedIndex) {
                return;
            }
            if (!isKnown(point)) {
                hasUnknownChanges |= hasChanges;
            } else if (point.timeMs() <= timeMs) {
                best = point;
                hasUnknownChanges = false;
            } else if (hasChanges || point.timing() != Point.Timing.LATE) {
                next = point;
                isDecided = true;
            }
            reachedIndex = point.index();
            reachedRevision = point.revision();
            hasChanges = false;
        }

        @Override
        public void onFinished(BackupFile.Changes file) {}
    }
}
