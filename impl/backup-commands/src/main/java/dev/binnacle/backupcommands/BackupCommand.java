package dev.binnacle.backupcommands;

import dev.binnacle.cli.Subcommand;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** {@code binnacle backup}: the commands for a continuous backup. */
@Command(
        name = "backup",
        description = {
            "Lists and verifies a continuous backup, or makes one of a cluster of etcd.",
            "Members write it with --backup-url; 'binnacle restore' and 'binnacle inspect' read it.",
            ""
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ListCommand.class, VerifyCommand.class, RunCommand.class},
        footer = {
            "",
            "Examples:",
            "  binnacle backup list s3://bucket/cluster-a",
            "  binnacle backup verify file:///mnt/backup --backup-key-file backup.key",
            "  binnacle backup run s3://bucket/cluster-b --endpoints 10.0.0.1:2379"
        })
public final class BackupCommand extends Subcommand {
    @Override
    public Integer call() {
        throw usageError("give one of the commands list, verify and run");
    }

    PrintStream output() {
        return out();
    }

    PrintStream errors() {
        return err();
    }

    ParameterException missingUrl() {
        return usageError("give the URL of the backup once, such as s3://bucket/cluster-a or file:///mnt/backup");
    }
}
