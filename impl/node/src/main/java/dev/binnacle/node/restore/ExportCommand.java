package dev.binnacle.node.restore;

import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.CopyStream;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.node.config.ConfigException;
import dev.binnacle.node.config.ConfigLoader;
import dev.binnacle.node.config.FlagOptions;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.log.LogSetup;
import dev.binnacle.node.storage.StoppedMember;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code binnacle export}: writes the data of a stopped member as a snapshot that etcd can restore. */
@Command(
        name = "export",
        description = {
            "Writes the data of a stopped member into a snapshot, as 'etcdctl snapshot save' does with a running one.",
            "Both 'etcdutl snapshot restore' and 'binnacle restore' read it.",
            ""
        },
        footer = {
            "",
            "In a cluster, members can stop at different revisions. If all were stopped, export each and use the newest.",
            "",
            "Examples:",
            "  binnacle export backup.db --data-dir /var/lib/binnacle",
            "  etcdutl snapshot restore backup.db --data-dir /var/lib/etcd"
        })
public final class ExportCommand extends Subcommand {
    private static final Set<String> LISTED_FLAGS = Set.of("name", "data-dir", "wal-dir");

    @Parameters(paramLabel = "FILE", description = "The snapshot to write; it must not exist.")
    private Path file = Path.of("");

    @Override
    protected CommandLine createCommandLine() {
        CommandLine commandLine = super.createCommandLine();
        FlagOptions.addTo(commandLine.getCommandSpec(), LISTED_FLAGS::contains);
        return commandLine.setOverwrittenOptionsAllowed(true);
    }

    @Override
    protected int reportUsageError(ParameterException exception) {
        return reportInvalidConfig(FlagOptions.errorOf(exception));
    }

    private int reportInvalidConfig(ConfigException exception) {
        err().println("binnacle export: " + exception.getMessage());
        return exception.exitCode();
    }

    @Override
    public Integer call() {
        LogSetup.applyForTool();
        try {
            MemberConfig config = ConfigLoader.load(
                            FlagOptions.values(commandLine().getParseResult()), System.getenv())
                    .config();
            out().printf("exported revision %d into %s%n", export(config), file);
            return ExitCodes.SUCCESS;
        } catch (ConfigException e) {
            return reportInvalidConfig(e);
        } catch (StartException | BackendException | IOException e) {
            err().println("binnacle export: " + e.getMessage());
            return ExitCodes.FAILURE;
        }
    }

    /** Returns the revision of the snapshot. */
    private long export(MemberConfig config) throws StartException, IOException {
        if (Files.exists(file)) {
            throw new StartException(file + " exists; choose another file, or delete it");
        }
        Path unfinished = Path.of(file + ".part");
        try (StoppedMember member = StoppedMember.open(config)) {
            try (CopyStream database = member.openEtcdDatabase()) {
                writeWithHash(database, unfinished);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
            return member.view().revision();
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Writes the database and its SHA-256 hash, which the readers of snapshots check. */
    private static void writeWithHash(CopyStream database, Path target) throws IOException {
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            DigestOutputStream hashed = new DigestOutputStream(out, MessageDigest.getInstance("SHA-256"));
            database.transferTo(hashed);
            out.write(hashed.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
        DurableFiles.DISK.force(target);
    }
}
