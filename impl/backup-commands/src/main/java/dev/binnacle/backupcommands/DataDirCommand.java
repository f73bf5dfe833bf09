package dev.binnacle.backupcommands;

import dev.binnacle.cli.Subcommand;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.FlagOptions;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** A command that takes the flags and variables of a member, so that it finds the same data dir. */
abstract class DataDirCommand extends Subcommand {
    private final Set<String> listedFlags;

    /** @param listedFlags those that the help shows; all others are accepted, too */
    DataDirCommand(Set<String> listedFlags) {
        this.listedFlags = listedFlags;
    }

    @Override
    protected final CommandLine createCommandLine() {
        CommandLine commandLine = super.createCommandLine();
        FlagOptions.addTo(commandLine.getCommandSpec(), listedFlags::contains);
        return commandLine.setOverwrittenOptionsAllowed(true);
    }

    @Override
    protected final int reportUsageError(ParameterException exception) {
        return reportInvalidConfig(FlagOptions.errorOf(exception));
    }

    final int reportInvalidConfig(ConfigException exception) {
        report(exception);
        return exception.exitCode();
    }

    final void report(Exception failure) {
        err().println("binnacle " + commandLine().getCommandName() + ": " + failure.getMessage());
    }
}
