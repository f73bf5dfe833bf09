package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.datadir.restore.BackupContents;
import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.replication.config.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code restore} that select a state of a backup, and the reading of that state. */
final class BackupRestore {
    @Option(
            names = "--time",
            paramLabel = "<time>",
            description = "The state at this time: RFC 3339, local time such as '2026-03-04 09:15', or '15m ago'.")
    private @Nullable String time;

    @Option(names = "--revision", paramLabel = "<n>", description = "The last state with this revision.")
    private @Nullable Long revision;

    @Option(
            names = "--point",
            paramLabel = "<token>",
            description = "Exactly the state for which a restore or 'backup list' has printed this token.")
    private @Nullable String point;

    @Option(names = "--timeline", paramLabel = "<n>", description = OpenBackup.TIMELINE_HELP)
    private String timeline = "";

    @Option(names = "--retry-for", paramLabel = "<duration>", description = OpenBackup.RETRY_HELP)
    private String retryFor = "";

    boolean selectsPoint() {
        return time != null || revision != null || point != null || !timeline.isEmpty();
    }

    private Moment moment() throws IOException {
        if (Stream.of(time, revision, point).filter(Objects::nonNull).count() > 1) {
            throw new IOException("give only one of --time, --revision and --point");
        }
        if (point != null) {
            return Moment.AtPoint.parse(point);
        }
        if (time != null) {
            return new Moment.AtTime(OpenBackup.timeOf("--time", time));
        }
        return revision == null ? new Moment.Newest() : new Moment.AtRevision(revision);
    }

    SnapshotRestore.Copied restore(
            String url, SnapshotRestore.Output output, String keyFile, PrintStream out, PrintStream err)
            throws StartException {
        try (OpenBackup backup = new OpenBackup(
                OpenBackup.urlOf(url), List.of(OpenBackup.keyOf(keyFile)), OpenBackup.retryLimitOf(retryFor), err)) {
            Moment moment = moment();
            Catalog catalog = backup.readCatalog();
            Replay replay = backup.find(catalog, moment, timeline);
            Run run = replay.run();
            BackupContents contents = new BackupContents(replay);
            SnapshotRestore.Copied copied = contents.writeTo(output, warning -> err.println("warning: " + warning));
            out.println("timeline " + catalog.labelOf(run.folder()) + " of " + catalog.url() + " at "
                    + contents.reached().describe());
            out.println("For the other members, use --point "
                    + Moment.AtPoint.of(run.folder(), contents.reached()).token() + ".");
            return copied;
        } catch (IOException | IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }
}
