package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Liveness;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.cli.ExitCodes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code binnacle backup verify}. */
@Command(
        name = "verify",
        description = "Reads all files, restores into a scratch folder, and compares with the hashes of the cluster.",
        footer = {
            "",
            "Exit codes: 0 verified; 1 damaged, unreadable, not written for an hour, or lacking its encryption;",
            "2 a key, a base or a hash is lacking."
        })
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

    @Option(names = "--archived", description = "Accept a backup that no cluster writes any more.")
    private boolean isArchived;

    @Option(names = "--read-only", description = "Write no note of the verified point, which retention would keep.")
    private boolean isReadOnly;

    @Option(names = "--retry-for", paramLabel = "<duration>", description = OpenBackup.RETRY_HELP)
    private String retryFor = "";

    @Mixin
    private EncryptionOptions encryption = new EncryptionOptions();

    @Override
    OpenBackup open(BackupUrl url, List<BackupKey> keys, PrintStream err) throws IOException {
        return new OpenBackup(encryption.applyTo(url), keys, OpenBackup.retryLimitOf(retryFor), err);
    }

    @Override
    int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException {
        long sinceMs = since == null
                ? Long.MIN_VALUE
                : OpenBackup.timeOf("--since", since).toEpochMilli();
        Catalog catalog = backup.readCatalog();
        Optional<String> silence =
                isArchived ? Optional.empty() : Liveness.silence(catalog, System.currentTimeMillis());
        List<TimelineFolder> timelines = catalog.select(timeline);
        // The verdict is about the timeline that was written last, which need not have the highest number.
        TimelineFolder current = StateFinder.newestTimeline(catalog, System.currentTimeMillis())
                .filter(timelines::contains)
                .orElse(timelines.getLast());
        boolean isDamaged = false;
        List<String> remedies = new ArrayList<>();
        printNeededKeys(catalog, out);
        for (TimelineFolder folder : timelines) {
            String label = "timeline " + catalog.labelOf(folder);
            List<Run> runs = catalog.runsOf(folder);
            if (!folder.hasKey() && !folder.equals(current)) {
                out.println(label + ": not verified, because it has another key");
                if (runs.stream()
                        .anyMatch(run -> run.isRestorable() && run.last().timeMs() >= sinceMs)) {
                    remedies.add("add the key of " + label
                            + " with another --backup-key-file, or leave it out with --timeline or --since");
                }
                continue;
            }
            Verifier.Result result = verify(backup, catalog, folder, sinceMs);
            print(label + ": ", result, out);
            isDamaged |= !result.problems().isEmpty();
            if (folder.equals(current) && !hasMatchInLastRun(result, runs)) {
                remedies.add("try again when the cluster has written a hash");
            }
            if (result.problems().isEmpty() && !result.matches().isEmpty() && !isReadOnly) {
                record(folder, result.matches().getLast(), err);
            }
        }
        return printVerdict(isDamaged, silence, exposed(catalog, timelines, backup.key()), remedies, out);
    }

    /** The timelines in plain text that follow an encrypted one, or that are the newest although there is a key. */
    private static List<String> exposed(Catalog catalog, List<TimelineFolder> timelines, BackupKey key)
            throws IOException {
        Optional<TimelineFolder> newest = StateFinder.newestTimeline(catalog, System.currentTimeMillis());
        List<String> names = new ArrayList<>();
        boolean followsKey = false;
        for (TimelineFolder folder : catalog.timelines()) {
            boolean isEncrypted = folder.timeline().keyId() != 0;
            boolean expectsKey = followsKey || (key.encrypts() && newest.equals(Optional.of(folder)));
            if (expectsKey && !isEncrypted && timelines.contains(folder)) {
                names.add(folder.timeline().name());
            }
            followsKey |= isEncrypted;
        }
        return names;
    }

    private static int printVerdict(
            boolean isDamaged, Optional<String> silence, List<String> exposed, List<String> remedies, PrintStream out) {
        if (!exposed.isEmpty()) {
            out.println("NOT ENCRYPTED: " + String.join(" and ", exposed) + " can be read without a key. Give all"
                    + " members the key, and delete the files with that name once an encrypted timeline has begun");
        }
        silence.ifPresent(text -> out.println("ENDED: " + text + ". Check the clocks, and that the members run with"
                + " this --backup-url. For a backup that has ended on purpose, add --archived"));
        if (isDamaged) {
            out.println("DAMAGED");
        }
        if (isDamaged || silence.isPresent() || !exposed.isEmpty()) {
            return ExitCodes.FAILURE;
        }
        out.println(remedies.isEmpty() ? "VERIFIED" : "UNKNOWN: " + String.join("; ", remedies));
        return remedies.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.UNDECIDED;
    }

    /** A match before a gap says nothing about the states after it, which may not even have a base. */
    private static boolean hasMatchInLastRun(Verifier.Result result, List<Run> runs) {
        return result.matches().stream()
                .anyMatch(point -> point.index() >= runs.getLast().first().index());
    }

    private static void print(String label, Verifier.Result result, PrintStream out) {
        result.problems().forEach(problem -> out.println(label + problem));
        out.println(label + "read " + result.fileCount() + " files; "
                + (result.matches().isEmpty()
                        ? "no state could be compared with a hash"
                        : "the restored "
                                + result.matches()
                                        .get(result.matches().size() - 1)
                                        .describe() + " has the hash of the cluster"));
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
            folder.noteVerification(new BackupFile.Verification(point, System.currentTimeMillis()));
        } catch (IOException e) {
            err.println("warning: retention, 'backup list' and the metrics may not know this verification: "
                    + e.getMessage());
        }
    }
}
