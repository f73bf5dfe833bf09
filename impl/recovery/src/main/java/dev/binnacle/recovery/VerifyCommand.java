package dev.binnacle.recovery;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.cli.ExitCodes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code binnacle backup verify}. */
@Command(
        name = "verify",
        description = "Reads all files, restores into a scratch folder, and compares with the hashes of the cluster.",
        footer = {"", "Exit codes: 0 verified, 1 damaged or unreadable, 2 no hash to compare with yet."})
final class VerifyCommand extends BackupTask {
    @Option(names = "--timeline", paramLabel = "<n>", description = "Only this timeline.")
    private String timeline = "";

    @Option(
            names = "--since",
            paramLabel = "<time>",
            description = "Only what the states from this time on need, such as '1d ago'.")
    private @Nullable String since;

    @Option(
            names = "--scratch-dir",
            paramLabel = "<dir>",
            description = "Folder with room for a database and its changes (default: $TMPDIR or /tmp).")
    private Path scratchDir = Path.of(System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));

    @Override
    int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException {
        long sinceMs = since == null
                ? Long.MIN_VALUE
                : OpenBackup.timeOf("--since", since).toEpochMilli();
        Catalog catalog = backup.readCatalog();
        List<TimelineFolder> timelines = catalog.select(timeline);
        // The verdict is about the timeline that was written last, which need not have the highest number.
        TimelineFolder current = StateFinder.newestTimeline(catalog, System.currentTimeMillis())
                .filter(timelines::contains)
                .orElse(timelines.get(timelines.size() - 1));
        boolean isDamaged = false;
        boolean isCompared = false;
        for (TimelineFolder folder : timelines) {
            String label = "timeline " + catalog.labelOf(folder) + ": ";
            if (!folder.hasKey() && !folder.equals(current)) {
                out.println(label + "not verified, because it has another key; give that with --timeline");
                continue;
            }
            Verifier.Result result = verify(backup, catalog, folder, sinceMs);
            result.problems().forEach(problem -> out.println(label + problem));
            isDamaged |= !result.problems().isEmpty();
            isCompared |= folder.equals(current) && !result.matches().isEmpty();
            if (result.matches().isEmpty()) {
                out.println(label + "read " + result.fileCount() + " files; no state could be compared with a hash");
                continue;
            }
            Point newest = result.matches().get(result.matches().size() - 1);
            out.println(label + "read " + result.fileCount() + " files; the restored " + newest.describe()
                    + " has the hash of the cluster");
            if (result.problems().isEmpty()) {
                record(folder, newest, err);
            }
        }
        out.println(
                isDamaged
                        ? "DAMAGED"
                        : isCompared ? "VERIFIED" : "UNKNOWN: try again when the cluster has written a hash");
        return isDamaged ? ExitCodes.FAILURE : isCompared ? ExitCodes.SUCCESS : ExitCodes.UNDECIDED;
    }

    /** Files that retention deletes during the verification are no damage, so it is then done again. */
    private Verifier.Result verify(OpenBackup backup, Catalog catalog, TimelineFolder folder, long sinceMs)
            throws IOException {
        ScratchDatabase scratch = new ScratchDatabase(scratchDir);
        Verifier.Result result = Verifier.verify(catalog, folder, sinceMs, scratch, backup.options());
        if (result.problems().isEmpty()) {
            return result;
        }
        Catalog later = backup.readCatalog();
        TimelineFolder same = later.select(folder.timeline().name()).get(0);
        return later.keptFromIndex(same) == catalog.keptFromIndex(folder)
                ? result
                : Verifier.verify(later, same, sinceMs, scratch, backup.options());
    }

    private static void record(TimelineFolder folder, Point point, PrintStream err) {
        try {
            List<BackupFile.Verification> earlier = folder.list(FileKind.VERIFICATIONS);
            folder.writeEmpty(new BackupFile.Verification(point, System.currentTimeMillis()).name());
            folder.delete(earlier.stream().map(BackupFile::name).toList());
        } catch (IOException e) {
            err.println("warning: 'backup list' and the metrics may not show this verification: " + e.getMessage());
        }
    }
}
