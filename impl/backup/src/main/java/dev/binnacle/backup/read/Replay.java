package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.ChangesVisitor;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes on the effects that lead to one state: a base, and the changes after it, each exactly once. */
public final class Replay {
    private final Run run;
    private final BackupFile.Base base;
    private final Point limit;
    private final ReadOptions options;

    /** @param limit no later index and no later revision is passed on; its time does not count */
    Replay(Run run, BackupFile.Base base, Point limit, ReadOptions options) {
        this.run = run;
        this.base = base;
        this.limit = limit;
        this.options = options;
    }

    /**
     * From the newest base that is not after the moment.
     *
     * @param moment one that the run has, and no time: {@link StateFinder} turns that into a point
     */
    public static Replay to(Run run, Moment moment, ReadOptions options) throws IOException {
        run.folder().requireKey();
        Point limit = limitOf(run, moment);
        BackupFile.Base base = run.bases().stream()
                .filter(each -> isWithin(each.point(), limit))
                .reduce((older, newer) -> newer)
                .orElseThrow();
        return new Replay(run, base, limit, options);
    }

    private static boolean isWithin(Point point, Point limit) {
        return point.index() <= limit.index() && point.revision() <= limit.revision();
    }

    private static Point limitOf(Run run, Moment moment) {
        return switch (moment) {
            case Moment.AtRevision(var revision) -> new Point(Long.MAX_VALUE, revision, 0);
            case Moment.AtPoint wanted -> new Point(wanted.index(), wanted.revision(), 0);
            case Moment.AtTime _ ->
                throw new IllegalArgumentException("a replay needs a point or a revision, not a time");
            case Moment.Newest _ -> run.last();
        };
    }

    /** Whether a file after this point may have some of the state. */
    private boolean needsMoreThan(Point point) {
        return point.revision() < limit.revision()
                || (point.revision() == limit.revision() && point.index() < limit.index());
    }

    public Run run() {
        return run;
    }

    public BackupFile.Base base() {
        return base;
    }

    /** To the same state from the newest base that is not after {@code revision}, or else from the oldest. */
    public Replay withHistoryFrom(long revision) {
        BackupFile.Base first = run.bases().stream()
                .filter(each -> each.point().revision() <= revision && isWithin(each.point(), base.point()))
                .reduce(run.bases().get(0), (older, newer) -> newer);
        return new Replay(run, first, limit, options);
    }

    /** To the same state from the base before this one, if there is one. */
    public Optional<Replay> fromEarlierBase() {
        int position = run.bases().indexOf(base);
        return position == 0
                ? Optional.empty()
                : Optional.of(new Replay(run, run.bases().get(position - 1), limit, options));
    }

    /** The files after the base that may have some of the state. */
    public List<BackupFile.Changes> changes() {
        List<BackupFile.Changes> needed = new ArrayList<>();
        Point reached = base.point();
        for (BackupFile.Changes file : run.changes()) {
            if (file.point().index() > reached.index() && needsMoreThan(reached)) {
                needed.add(file);
                reached = file.point();
            }
        }
        return needed;
    }

    /** Before compression. */
    public long sizeBytes() {
        return base.sizeBytes()
                + changes().stream().mapToLong(BackupFile.Changes::sizeBytes).sum();
    }

    /**
     * Returns the point that was reached.
     *
     * @throws ReplayException if a file is missing or damaged
     */
    public Point passOn(EffectVisitor target) throws IOException {
        EffectReader reader = options.reader(run.folder(), options.progress().begin("reading", sizeBytes()));
        try {
            reader.readBase(base, target);
        } catch (DamagedBackupException e) {
            throw new ReplayException(e, base, run.folder(), null);
        }
        target.onPoint(base.point());
        Filter filter = new Filter(target);
        try {
            reader.readChanges(changes(), base.point().index(), filter);
        } catch (DamagedBackupException e) {
            // A file after the wanted revision can only add leases and the like, so that revision does not need it.
            boolean hasRevision = limit.index() == Long.MAX_VALUE && filter.done.revision() == limit.revision();
            if (!hasRevision || filter.hasPassedOn) {
                throw new ReplayException(e, fileAfter(filter.done), run.folder(), filter.done);
            }
        }
        return filter.reached();
    }

    /** The file that has the changes after this point, or else the last one. */
    private BackupFile fileAfter(Point point) {
        BackupFile found = base;
        for (BackupFile.Changes file : changes()) {
            found = found.point().index() > point.index() ? found : file;
        }
        return found;
    }

    /** Leaves out what an earlier file had, and what is after the limit. */
    private final class Filter implements ChangesVisitor {
        private final EffectVisitor target;
        private Point done = base.point();
        private Point reached = base.point();
        private long revision = base.point().revision();
        private long changedIndex; // of the last change of a table
        private BackupFile file = base;
        private boolean hasPassedOn; // of the current file

        Filter(EffectVisitor target) {
            this.target = target;
        }

        @Override
        public void onRecord(int sub, MvccKeyValue record) throws IOException {
            if (record.modRevision() > done.revision() && record.modRevision() <= limit.revision()) {
                if (record.modRevision() != revision + (sub == 0 ? 1 : 0)) {
                    throw new DamagedBackupException(
                            run.folder().pathOf(file.name()),
                            "goes from revision " + revision + " to " + record.modRevision());
                }
                revision = record.modRevision();
                hasPassedOn = true;
                target.onRecord(sub, record);
            }
        }

        @Override
        public void onTableChange(TableChange change) throws IOException {
            if (change.index() > done.index()
                    && change.index() <= limit.index()
                    && change.revision() <= limit.revision()) {
                hasPassedOn = true;
                changedIndex = change.index();
                target.onTableChange(change);
            }
        }

        @Override
        public void onPoint(Point point) throws IOException {
            if (point.index() > reached.index() && isWithin(point, limit)) {
                reached = point;
                target.onPoint(point);
            } else if (revision > reached.revision() && point.revision() >= revision) { // the limit is between points
                reached = new Point(reached.index() + revision - reached.revision(), revision, point.timeMs());
                target.onPoint(reached);
            }
        }

        @Override
        public boolean onFile(BackupFile.Changes next) {
            file = next;
            return needsMoreThan(done);
        }

        @Override
        public void onFinished(BackupFile.Changes finished) {
            done = finished.point();
            hasPassedOn = false;
        }

        /** Its index and its revision select the same state again, whichever files and points are read then. */
        Point reached() throws ReplayException {
            if (revision != limit.revision()) {
                throw new ReplayException(
                        new DamagedBackupException(
                                run.folder().pathOf(file.name()), "lacks revision " + limit.revision()),
                        fileAfter(reached),
                        run.folder(),
                        null);
            }
            long index = limit.index() != Long.MAX_VALUE ? limit.index() : Math.max(reached.index(), changedIndex);
            return new Point(index, revision, reached.timeMs(), reached.timing());
        }
    }
}
