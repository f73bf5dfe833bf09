package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Run;
import dev.binnacle.config.log.LogSetup;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** A command below {@code backup}, with the URL and the key that each of them takes. */
abstract class BackupTask implements Callable<Integer> {
    @ParentCommand
    private BackupCommand parent = new BackupCommand();

    @Parameters(arity = "0..1", paramLabel = "URL", description = "s3://BUCKET/PREFIX or file:///DIRECTORY.")
    private @Nullable String url;

    @Option(names = "--backup-url", paramLabel = "<url>", description = "In place of URL (default: $ETCD_BACKUP_URL).")
    private @Nullable String urlOption;

    @Option(
            names = "--backup-key-file",
            paramLabel = "<file>",
            description = OpenBackup.KEY_FILE_HELP + " For list and verify, repeat it for each former key.")
    private List<String> keyFiles = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli prints the help when it is set
    private boolean isHelpRequested;

    private final Map<Long, String> filesOfKeys = new HashMap<>();

    abstract OpenBackup open(BackupUrl url, List<BackupKey> keys, PrintStream err) throws IOException;

    abstract int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException, InterruptedException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        LogSetup.applyForTool();
        String chosen = url != null ? url : urlOption != null ? urlOption : System.getenv("ETCD_BACKUP_URL");
        if (chosen == null || (url != null && urlOption != null)) {
            throw parent.missingUrl();
        }
        List<BackupKey> keys = new ArrayList<>();
        for (String file : keyFiles.isEmpty() ? List.of("") : keyFiles) {
            BackupKey key = OpenBackup.keyOf(file);
            keys.add(key);
            filesOfKeys.put(key.id(), file.isEmpty() ? "$ETCD_BACKUP_KEY_FILE" : file);
        }
        try (OpenBackup backup = open(OpenBackup.urlOf(chosen), keys, parent.errors())) {
            return run(backup, parent.output(), parent.errors());
        }
    }

    /** Prints a line for each key without which some state cannot be restored. */
    void printNeededKeys(Catalog catalog, PrintStream out) {
        for (TimelineFolder folder : catalog.timelines()) {
            List<Run> runs =
                    catalog.runsOf(folder).stream().filter(Run::isRestorable).toList();
            if (folder.timeline().keyId() != 0 && !runs.isEmpty()) {
                out.println(folder.describeKey() + " is still needed for timeline " + catalog.labelOf(folder)
                        + ", through "
                        + runs.getLast().last().describe() + "; "
                        + (folder.hasKey()
                                ? "it is in " + filesOfKeys.get(folder.key().id())
                                : "it was not given"));
            }
        }
    }
}
