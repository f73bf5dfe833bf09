package dev.binnacle.recovery;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.config.log.LogSetup;
import java.io.IOException;
import java.io.PrintStream;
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

    @Option(names = "--backup-key-file", paramLabel = "<file>", description = OpenBackup.KEY_FILE_HELP)
    private String keyFile = "";

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli prints the help when it is set
    private boolean isHelpRequested;

    abstract int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException, InterruptedException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        LogSetup.applyForTool();
        String chosen = url != null ? url : urlOption != null ? urlOption : System.getenv("ETCD_BACKUP_URL");
        if (chosen == null || (url != null && urlOption != null)) {
            throw parent.missingUrl();
        }
        try (OpenBackup backup = new OpenBackup(chosen, keyFile, parent.errors())) {
            return run(backup, parent.output(), parent.errors());
        }
    }
}
