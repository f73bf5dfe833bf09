package dev.binnacle.datadir.restore;

import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateFinder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells an operator which state of a backup to restore. The newest one may be of another cluster that had the same
 * URL, so this recommends a state only if no other can be meant, and lists the choices otherwise.
 *
 * @param clusterId that follows from the flags of this member
 */
record RestoreAdvice(Catalog catalog, long clusterId, long nowMs) {
    private static final int CHOICES_MAX = 5;

    String text() throws IOException {
        List<TimelineFolder> all = catalog.timelines().stream()
                .filter(folder -> catalog.runsOf(folder).stream().anyMatch(Run::isRestorable))
                .toList();
        List<TimelineFolder> own = all.stream().filter(this::mayBeOwn).toList();
        List<TimelineFolder> candidates = own.isEmpty() ? all : own;
        if (!areOfOneCluster(candidates)) {
            return choices(all);
        }
        Run run = StateFinder.findNewest(catalog, candidates, nowMs).replay().run();
        String value = run.last().describe() + ", with --initial-restore=" + valueOf(run);
        if (own.isEmpty()) {
            return "check that the cluster "
                    + Long.toHexString(run.folder().timeline().clusterId())
                    + ", which was founded with other flags, is yours, and then restore its last state, " + value;
        }
        return (own.size() == all.size()
                        ? "restore its last state, "
                        : "ignore the timelines of clusters with other flags ('binnacle backup list' shows them), and restore the last state of this one, ")
                + value;
    }

    private boolean mayBeOwn(TimelineFolder folder) {
        return !folder.timeline().isDescribed() || folder.timeline().clusterId() == clusterId;
    }

    /**
     * Whether the timelines have common writers, or each cluster has replaced the one before. A drill with the same
     * flags has the same id, and only the times of the two can give it away.
     */
    private boolean areOfOneCluster(List<TimelineFolder> timelines) throws IOException {
        Stream<Long> ids = timelines.stream().map(folder -> folder.timeline().clusterId());
        return timelines.size() < 2
                || (ids.distinct().count() == 1 && StateFinder.haveClearOrder(catalog, timelines, nowMs));
    }

    private String choices(List<TimelineFolder> timelines) {
        List<String> choices = new ArrayList<>();
        for (TimelineFolder folder : timelines.subList(Math.max(0, timelines.size() - CHOICES_MAX), timelines.size())) {
            List<Run> runs =
                    catalog.runsOf(folder).stream().filter(Run::isRestorable).toList();
            Run last = runs.getLast();
            choices.add(valueOf(last) + " for " + last.last().describe() + " of the cluster "
                    + Long.toHexString(folder.timeline().clusterId()));
        }
        return "choose a value for --initial-restore; several clusters may have written there, and any but the last"
                + " timeline may need another --backup-url: " + String.join("; ", choices);
    }

    private String valueOf(Run run) {
        return catalog.url() + "@" + Moment.AtPoint.of(run.folder(), run.last()).token();
    }
}
