package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.FlagOptions;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.DataDirOwner;
import dev.binnacle.datadir.restore.SnapshotFile;
import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.datadir.restore.SnapshotRestore.Copied;
import dev.binnacle.datadir.restore.SnapshotRestore.Output;
import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code binnacle restore}: creates the data dir of a member of a new cluster from a backup or a snapshot. */
@Command(
        name = "restore",
        description = {
            "Creates the data dir of a member of a new cluster from a backup or a snapshot, of Binnacle or of etcd.",
            "It reads a continuous backup, a file of 'etcdctl snapshot save', or the database of a stopped member"
                    + " (DATA_DIR/member/kv).",
            "Restore the same file or --point for each member, then start the members with the same flags.",
            "With --config-file, the member's name, directories and URLs come from that file alone. The options that"
                    + " only a restore has still apply, and so does --backup-key-file, which is never read from the file.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  binnacle restore s3://bucket/cluster-a --time '15m ago' --data-dir restored",
            "  binnacle restore file:///mnt/backup --revision 4711 --snapshot-file for-etcd.db",
            "  binnacle restore backup.db --data-dir restored",
            "  binnacle server --data-dir restored",
            "  binnacle restore backup.db --name n1 --data-dir n1 --initial-advertise-peer-urls http://10.0.0.1:2380 \\",
            "      --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380"
        })
public final class RestoreCommand extends DataDirCommand {
    private static final int RECORDS_PER_COMPACTION_STEP = 1000;
    private static final Set<String> LISTED_FLAGS = Set.of(
            "name",
            "config-file",
            "data-dir",
            "wal-dir",
            "initial-cluster",
            "initial-advertise-peer-urls",
            "initial-cluster-token",
            "backup-key-file");

    @Parameters(paramLabel = "SOURCE", description = "The URL of a backup, or the snapshot or database file.")
    private String source = "";

    @ArgGroup(exclusive = false, heading = "%nFrom a backup; by default its newest state:%n")
    private BackupRestore fromBackup = new BackupRestore();

    @Option(
            names = "--snapshot-file",
            paramLabel = "<file>",
            description = "Write a snapshot for 'etcdutl snapshot restore' in place of a data dir.")
    private @Nullable Path snapshotFile;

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
                    "Mark all revisions of the snapshot as compacted, so that watches that start there are cancelled."
                            + " Alone, or with a bump of a billion or more, it lets the cluster take"
                            + " a revision from the clock that no client has seen.")
    private boolean marksCompacted;

    public RestoreCommand() {
        super(LISTED_FLAGS);
    }

    @Override
    public Integer call() {
        LogSetup.applyForTool();
        try {
            RevisionBump bump = new RevisionBump(revisionCount(), marksCompacted);
            Map<String, String> flags = FlagOptions.values(commandLine().getParseResult());
            MemberConfig config = ConfigLoader.load(flags, System.getenv()).config();
            Path file = snapshotFile;
            if (file != null && flags.containsKey("data-dir")) {
                throw usageError("give either --snapshot-file or --data-dir");
            }
            Output output =
                    contents -> file == null ? toDataDir(contents, config, bump) : toSnapshot(contents, file, bump);
            Copied restored = restore(output, flags);
            if (bump.revisionCount() > 0 && (file != null || !bump.followsClock())) {
                err().println("note: a second restore with this --bump-revision would use the same revisions again;"
                        + " --mark-compacted alone never does");
            }
            out().printf(
                            Locale.ROOT,
                            "restored %,d records up to revision %d into %s%n",
                            restored.recordCount(),
                            restored.revision(),
                            file == null ? config.directories().dataDir() : file);
            return ExitCodes.SUCCESS;
        } catch (ConfigException e) {
            return reportInvalidConfig(e);
        } catch (StartException | BackendException e) {
            report(e);
            return ExitCodes.FAILURE;
        }
    }

    private Copied restore(Output output, Map<String, String> flags) throws StartException {
        if (OpenBackup.isBackup(source) || source.contains("://")) {
            return fromBackup.restore(source, output, flags.getOrDefault("backup-key-file", ""), out(), err());
        }
        if (fromBackup.selectsPoint()) {
            throw usageError(
                    "--time, --revision, --point and --timeline need the URL of a backup; a snapshot has only one state");
        }
        return restoreFile(Path.of(source), skipsHashCheck, output);
    }

    private long revisionCount() throws StartException {
        if (!revisionBump.matches("[0-9]{1,18}")) {
            throw new StartException("--bump-revision takes a number of revisions, not '" + revisionBump + "'");
        }
        return Long.parseLong(revisionBump);
    }

    /** Restores as the command does without options, but leaves the log and the output of this process alone. */
    public static void restoreFile(Path file, MemberConfig config) throws StartException {
        restoreFile(file, false, contents -> toDataDir(contents, config, RevisionBump.NONE));
    }

    private static Copied restoreFile(Path file, boolean skipsHashCheck, Output output) throws StartException {
        try {
            return output.write(new SnapshotFile(file, skipsHashCheck));
        } catch (NoSuchFileException e) {
            throw new StartException("there is no file " + e.getFile());
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("cannot restore " + file + ": ", e);
        }
    }

    /** Writes a snapshot in etcd's format, without the records that are compacted. */
    private static Copied toSnapshot(SnapshotRestore.Contents contents, Path file, RevisionBump bump)
            throws IOException, StartException {
        SnapshotFile.requireAbsent(file);
        return new ScratchDatabase(file.toAbsolutePath().resolveSibling("")).withBackend(backend -> {
            Copied copied = bump.followsClock() && bump.revisionCount() == 0
                    ? SnapshotRestore.atTime(contents, System.currentTimeMillis(), 0)
                            .copyTo(backend)
                    : SnapshotRestore.copy(contents, backend, bump);
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            keySpace.markApplied(Math.max(copied.appliedIndex(), 1), 1);
            boolean hasMore = true;
            while (hasMore) {
                hasMore = keySpace.compactStep(RECORDS_PER_COMPACTION_STEP);
            }
            try (CopyStream database = backend.openEtcdDatabase().join()) {
                SnapshotFile.write(database, file);
            } catch (CompletionException e) {
                throw new IOException("cannot read the restored database: " + e.getMessage(), e);
            }
            return copied;
        });
    }

    private static Copied toDataDir(SnapshotRestore.Contents contents, MemberConfig config, RevisionBump bump)
            throws IOException, StartException {
        InitialState initialState = InitialState.ofNewCluster(config.replica());
        DataDir dataDir = DataDir.of(config);
        DataDir unfinished = dataDir.whileRestoring();
        requireEmpty(dataDir.root(), unfinished.root());
        requireEmpty(dataDir.wal(), unfinished.root());
        DataDirOwner owner = new DataDirOwner(dataDir);
        try {
            List<URI> peerUrls = DataDirRecord.urlsOfOthers(
                    initialState.members(), initialState.identity().memberId());
            DataDirRecord record = DataDirRecord.create(new SecureRandom(), 0, DataDirRecord.Origin.RESTORED, peerUrls);
            return SnapshotRestore.toDataDir(contents, config, initialState.members(), record, bump);
        } finally {
            owner.giveFiles();
        }
    }

    /** The top of an empty volume has {@code lost+found}. */
    private static void requireEmpty(Path directory, Path unfinished) throws IOException, StartException {
        if (!DirectoryTree.list(directory, entry -> !entry.equals(unfinished) && !entry.endsWith("lost+found"))
                .isEmpty()) {
            throw new StartException(
                    "data dir " + directory + " is not empty: choose another with --data-dir, or move its files away");
        }
    }
}
