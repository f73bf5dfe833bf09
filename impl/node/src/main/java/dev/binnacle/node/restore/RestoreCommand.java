package dev.binnacle.node.restore;

import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.DataFileReader;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.node.config.ConfigException;
import dev.binnacle.node.config.ConfigLoader;
import dev.binnacle.node.config.DataDir;
import dev.binnacle.node.config.FlagOptions;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.log.LogSetup;
import dev.binnacle.node.membership.Bootstrap;
import dev.binnacle.node.membership.Bootstrap.InitialState;
import dev.binnacle.node.migration.DirectoryTree;
import dev.binnacle.node.migration.EtcdDatabase;
import dev.binnacle.node.migration.EtcdGuard;
import dev.binnacle.node.restore.SnapshotRestore.RestoreSummary;
import dev.binnacle.node.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.node.storage.DiskFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code binnacle restore}: creates the data dir of a member of a new cluster from a snapshot. */
@Command(
        name = "restore",
        description = {
            "Creates the data dir of a member of a new cluster from a snapshot of Binnacle or of etcd.",
            "It reads a file of 'etcdctl snapshot save', or the database of a stopped member (DATA_DIR/member/kv).",
            "Restore the same file for each member, then start the members with the same flags.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  binnacle restore backup.db --data-dir restored",
            "  binnacle server --data-dir restored",
            "  binnacle restore backup.db --name n1 --data-dir n1 --initial-advertise-peer-urls http://10.0.0.1:2380 \\",
            "      --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380"
        })
public final class RestoreCommand extends Subcommand {
    private static final int HASH_BYTES = 32;
    private static final int PAGE_BYTES_MIN =
            512; // a database has whole pages; with a hash at its end the size is not a multiple

    private static final Set<String> LISTED_FLAGS =
            Set.of("name", "data-dir", "initial-cluster", "initial-advertise-peer-urls", "initial-cluster-token");

    @Parameters(paramLabel = "FILE", description = "The snapshot or database file.")
    private Path file = Path.of("");

    @Option(
            names = "--skip-hash-check",
            description = "Accept a file without a hash at its end, such as the database of a member of etcd.")
    private boolean skipsHashCheck;

    @Option(
            names = "--bump-revision",
            paramLabel = "<n>",
            description = "Raise the revision by this number, above all revisions that clients have seen.")
    private String revisionBump = "0";

    @Option(
            names = "--mark-compacted",
            description =
                    "Mark all revisions of the snapshot as compacted, so that watches that start there are cancelled.")
    private boolean marksCompacted;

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
        err().println("binnacle restore: " + exception.getMessage());
        return exception.exitCode();
    }

    @Override
    public Integer call() {
        LogSetup.applyForTool();
        try {
            RevisionBump bump = new RevisionBump(revisionCount(), marksCompacted);
            MemberConfig config = ConfigLoader.load(
                            FlagOptions.values(commandLine().getParseResult()), System.getenv())
                    .config();
            RestoreSummary restored = restore(config, bump);
            out().printf(
                            "restored %,d records up to revision %d into %s%n",
                            restored.recordCount(),
                            restored.revision(),
                            config.directories().dataDir());
            return ExitCodes.SUCCESS;
        } catch (ConfigException e) {
            return reportInvalidConfig(e);
        } catch (StartException | BackendException e) {
            err().println("binnacle restore: " + e.getMessage());
            return ExitCodes.FAILURE;
        }
    }

    private long revisionCount() throws StartException {
        if (!revisionBump.matches("[0-9]{1,18}")) {
            throw new StartException("--bump-revision takes a number of revisions, not '" + revisionBump + "'");
        }
        long revisionCount = Long.parseLong(revisionBump);
        if (marksCompacted && revisionCount == 0) {
            throw new StartException("--mark-compacted needs --bump-revision: the newest revision cannot be compacted");
        }
        return revisionCount;
    }

    /** Restores as the command does without options, but leaves the log and the output of this process alone. */
    public static void restoreFile(Path file, MemberConfig config) throws StartException {
        RestoreCommand command = new RestoreCommand();
        command.file = file;
        command.restore(config, new RevisionBump(0, false));
    }

    private RestoreSummary restore(MemberConfig config, RevisionBump bump) throws StartException {
        InitialState initialState = Bootstrap.stateOfNewCluster(config);
        DataDir dataDir = DataDir.of(config);
        DataDir unfinished = dataDir.whileRestoring();
        try {
            DirectoryTree.delete(unfinished.root()); // of a restore that was killed
            requireEmpty(dataDir.root());
            requireEmpty(dataDir.wal());
            DiskFiles.createPrivateDirectory(dataDir.root());
            DiskFiles.createPrivateDirectory(unfinished.member());
            try (EtcdDatabase snapshot = new EtcdDatabase(open())) {
                RestoreSummary restored = SnapshotRestore.run(
                        snapshot, unfinished.database(), DiskFiles.backendConfig(config), initialState.members(), bump);
                EtcdGuard.install(unfinished);
                Files.move(unfinished.member(), dataDir.member(), StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.DISK.forceDirectory(dataDir.root());
                return restored;
            } finally {
                DirectoryTree.delete(unfinished.root());
            }
        } catch (NoSuchFileException e) {
            throw new StartException("there is no file " + e.getFile());
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("cannot restore " + file + ": ", e);
        }
    }

    private BucketSource open() throws IOException {
        if (Files.isDirectory(file) && !DataFileReader.accepts(file)) {
            throw new IOException("it is a directory, but not the database of a member, which is DATA_DIR/member/kv");
        }
        return DataFileReader.accepts(file) ? DataFileReader.open(file) : new BoltReader(file, databaseSizeBytes());
    }

    private static void requireEmpty(Path directory) throws IOException, StartException {
        if (Files.exists(directory)) {
            try (Stream<Path> entries = Files.list(directory)) {
                if (entries.findAny().isPresent()) {
                    throw new StartException("data dir " + directory
                            + " is not empty: choose another with --data-dir, or move its files away");
                }
            }
        }
    }

    /** The size of the file without the hash at its end. Checks the hash. */
    private long databaseSizeBytes() throws IOException {
        long sizeBytes = Files.size(file);
        if (sizeBytes % PAGE_BYTES_MIN != HASH_BYTES) {
            if (!skipsHashCheck) {
                throw new IOException(
                        "it has no hash at its end: either it is incomplete, or it was copied from a data dir"
                                + " and needs --skip-hash-check");
            }
            return sizeBytes;
        }
        if (!skipsHashCheck) {
            checkHash(sizeBytes - HASH_BYTES);
        }
        return sizeBytes - HASH_BYTES;
    }

    private void checkHash(long databaseSizeBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[1 << 16];
            long remaining = databaseSizeBytes;
            while (remaining > 0) {
                int count = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining));
                hash.update(buffer, 0, count);
                remaining -= count;
            }
            if (!Arrays.equals(hash.digest(), in.readNBytes(HASH_BYTES))) {
                throw new IOException("it is damaged: its hash is wrong; use another copy");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }
}
