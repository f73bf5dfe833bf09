package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Run;
import dev.binnacle.cli.ExitCodes;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code binnacle backup list}. */
@Command(name = "list", description = "Shows what can be restored, with which keys, and when that was last verified.")
final class ListCommand extends BackupTask {
    @Option(names = "--retry-for", paramLabel = "<duration>", description = OpenBackup.RETRY_HELP)
    private String retryFor = "";

    @Override
    OpenBackup open(BackupUrl url, List<BackupKey> keys, PrintStream err) throws IOException {
        return new OpenBackup(url, keys, OpenBackup.retryLimitOf(retryFor), err);
    }

    @Override
    int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException {
        Catalog catalog = backup.readCatalog();
        for (TimelineFolder folder : catalog.timelines()) {
            Timeline timeline = folder.timeline();
            out.println("timeline " + catalog.labelOf(folder) + ": " + originOf(timeline)
                    + (timeline.keyId() == 0 ? ", not encrypted" : ", encrypted"));
            List<Run> runs = catalog.runsOf(folder);
            for (int i = 0; i < runs.size(); i++) {
                if (i > 0 && runs.get(i - 1).last().index() >= catalog.keptFromIndex(folder)) {
                    out.println("  "
                            + runs.get(i)
                                    .missingFiles()
                                    .map(missing -> "DAMAGED: " + missing)
                                    .orElse("gap: the changes in between were not backed up"));
                }
                out.println("  " + describe(runs.get(i)));
            }
            out.println("  "
                    + folder.list(FileKind.VERIFICATIONS).stream()
                            .max(Comparator.comparingLong(BackupFile.Verification::verifiedAtMs))
                            .map(last -> "last verified " + Instant.ofEpochMilli(last.verifiedAtMs()) + ", through "
                                    + last.point().describe())
                            .orElse("never verified"));
        }
        printNeededKeys(catalog, out);
        return ExitCodes.SUCCESS;
    }

    private static String originOf(Timeline timeline) {
        return !timeline.isDescribed()
                ? "without a description"
                : "cluster " + Long.toHexString(timeline.clusterId()) + " of "
                        + (timeline.isOfEtcd() ? "etcd" : "Binnacle") + ", begun "
                        + Instant.ofEpochMilli(timeline.createdAtMs());
    }

    private static String describe(Run run) {
        String range = run.first().describe() + " to " + run.last().describe();
        if (!run.isRestorable()) {
            return "without a base, so not restorable: " + range;
        }
        if (run.changes().isEmpty()) {
            return "restorable: " + run.first().describe() + " alone, with --point "
                    + Moment.AtPoint.of(run.folder(), run.first()).token();
        }
        long sizeBytes =
                run.bases().stream().mapToLong(BackupFile.Base::sizeBytes).sum()
                        + run.changes().stream()
                                .mapToLong(BackupFile.Changes::sizeBytes)
                                .sum();
        return String.format(
                Locale.ROOT,
                "restorable: %s; bases: %d, files of changes: %d, %,.1f MB before compression",
                range,
                run.bases().size(),
                run.changes().size(),
                sizeBytes / 1e6);
    }
}
