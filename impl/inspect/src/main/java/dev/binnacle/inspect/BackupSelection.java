package dev.binnacle.inspect;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.TimeSearch;
import dev.binnacle.inspect.source.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The part of a continuous backup that the options select. Times become revisions here. */
final class BackupSelection {
    private final OpenBackup backup;
    private final Catalog catalog;
    private final String timeline;
    private final Replay state;

    /** @param at a revision, a time or a token; empty for the newest state */
    BackupSelection(OpenBackup backup, String timeline, String at) throws IOException {
        this.backup = backup;
        this.catalog = backup.readCatalog();
        this.timeline = timeline;
        Moment moment = at.isEmpty() ? new Moment.Newest() : momentOf("--at", at);
        this.state = backup.find(catalog, moment, timeline);
    }

    static boolean isRevision(String text) {
        return text.matches("[0-9]{1,18}");
    }

    private static Moment momentOf(String option, String text) throws IOException {
        if (Moment.AtPoint.isToken(text)) {
            try {
                return Moment.AtPoint.parse(text);
            } catch (IllegalArgumentException e) {
                throw new IOException(option + ": " + e.getMessage(), e);
            }
        }
        return isRevision(text)
                ? new Moment.AtRevision(Long.parseLong(text))
                : new Moment.AtTime(OpenBackup.timeOf(option, text));
    }

    /** The revision that the store had at a moment; before the history, the one before its first. */
    long revisionOf(String option, String text) throws IOException {
        Moment moment = momentOf(option, text);
        if (!(moment instanceof Moment.AtTime wanted)) {
            return moment instanceof Moment.AtPoint point ? point.revision() : Long.parseLong(text);
        }
        Optional<TimeSearch.Result> found = new TimeSearch(
                        catalog, state.run().folder(), System.currentTimeMillis(), backup.options())
                .find(wanted.time().toEpochMilli());
        Optional<String> doubt = found.flatMap(TimeSearch.Result::doubt);
        if (doubt.isPresent()) {
            throw new IOException(option + ": " + doubt.get() + "; give a revision, such as "
                    + found.get().point().revision());
        }
        return found.filter(
                        result -> result.point().index() >= state.run().first().index())
                .map(result -> result.point().revision())
                .orElse(0L);
    }

    /** The first revision that {@code --since} includes. */
    long firstRevisionOf(String since) throws IOException {
        return since.isEmpty() ? 0 : revisionOf("--since", since) + (isRevision(since) ? 0 : 1);
    }

    /** With the history that its nearest base has. */
    Source state() throws IOException {
        return Source.of(catalog.url(), state);
    }

    /** With the history from this revision on, as far as no gap is in between. */
    Source historyFrom(long revision) throws IOException {
        return Source.of(catalog.url(), state.withHistoryFrom(revision - 1));
    }

    /** What the backup has before the gap or the restore with which that history begins, the newest first. */
    List<Run> earlierRuns() throws IOException {
        List<Run> earlier = new ArrayList<>(catalog.select(timeline).stream()
                .flatMap(folder -> catalog.runsOf(folder).stream())
                .takeWhile(run -> !run.equals(state.run()))
                .filter(run -> run.isRestorable() && run.folder().hasKey())
                .toList());
        Collections.reverse(earlier);
        return earlier;
    }

    Source historyOf(Run run) throws IOException {
        return Source.of(
                catalog.url(),
                Replay.to(run, new Moment.Newest(), backup.options()).withHistoryFrom(0));
    }

    /** The options that select the end of a run. */
    String optionsFor(Run run) {
        return "--timeline " + catalog.labelOf(run.folder()) + " --at "
                + run.last().revision();
    }
}
