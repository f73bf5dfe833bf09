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
import dev.binnacle.datadir.disk.StoppedFiles;
import dev.binnacle.datadir.disk.UnusableLogException;
import dev.binnacle.datadir.restore.SnapshotFile;
import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.datadir.restore.SnapshotRestore.Copied;
import dev.binnacle.datadir.restore.SnapshotRestore.Output;
import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.datadir.restore.StoppedContents;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code binnacle restore}: creates the data dir of a member of a new cluster from a backup or a snapshot. */
@Command(
        name = "restore",
        description = {
            "Creates the data dir of a member of a new cluster from a backup or a snapshot, of Binnacle or of etcd.",
            "It reads a continuous backup, a file of 'etcdctl snapshot save', or the data dir of a stopped member.",
            "Restore the same file or --point for each member, then start the members with the same flags.",
            "The cluster goes on with revisions that no client has seen, and all earlier ones count as compacted.",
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
            "  binnacle restore /var/lib/binnacle.old --data-dir restored",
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

    @Parameters(
            paramLabel = "SOURCE",
            description = "The URL of a backup, a snapshot, or the data dir or database of a stopped member.")
    private String source = "";

    @ArgGroup(exclusive = false, heading = "%nFrom a backup; by default its newest state:%n")
    private BackupRestore fromBackup = new BackupRestore();

    @ArgGroup(heading = "%nFrom a stopped member; by default with the log in its data dir:%n")
    private SourceLog sourceLog = new SourceLog();

    @Option(
            names = "--snapshot-file",
            paramLabel = "<file>",
            description = "Write a snapshot for 'etcdutl snapshot restore' in place of a data dir.")
    private @Nullable Path snapshotFile;

    @Option(
            names = "--skip-hash-check",
            description = "Accept a file without a hash at its end, such as a copy of the database of etcd.")
    private boolean skipsHashCheck;

    @Mixin
    private RevisionOptions revisions = new RevisionOptions();

    /** Where the log of the stopped member is. */
    static final class SourceLog {
        @Option(names = "--source-wal-dir", paramLabel = "<dir>", description = "The --wal-dir of that member.")
        private @Nullable Path walDir;

        @Option(
                names = "--without-wal",
                description = "Read the database alone, because the log is lost. The last writes may be missing.")
        private boolean isLost;
    }

    public RestoreCommand() {
        super(LISTED_FLAGS);
    }

    @Override
    public Integer call() {
        LogSetup.applyForTool();
        try {
            RevisionBump bump = revisions.bump(snapshotFile != null);
            Map<String, String> flags = FlagOptions.values(commandLine().getParseResult());
            MemberConfig config = ConfigLoader.load(flags, System.getenv()).config();
            Path file = snapshotFile;
            if (file != null && flags.containsKey("data-dir")) {
                throw usageError("give either --snapshot-file or --data-dir");
            }
            Output output =
                    contents -> file == null ? toDataDir(contents, config, bump) : toSnapshot(contents, file, bump);
            Path scratch = file == null
                    ? DataDir.of(config).whileRestoring().root()
                    : file.toAbsolutePath().resolveSibling("");
            Copied restored = restore(output, flags, scratch);
            RevisionOptions.noteOn(bump, file != null).ifPresent(note -> err().println("note: " + note));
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

    private Copied restore(Output output, Map<String, String> flags, Path scratch) throws StartException {
        if (OpenBackup.isBackup(source) || source.contains("://")) {
            requireNoSourceLog();
            return fromBackup.restore(source, output, flags.getOrDefault("backup-key-file", ""), out(), err());
        }
        if (fromBackup.selectsPoint()) {
            throw usageError(
                    "--time, --revision, --point and --timeline need the URL of a backup; a snapshot has only one state");
        }
        Path path = Path.of(source);
        return restoreFile(path, output, () -> {
            StoppedFiles files = StoppedFiles.at(path, sourceLog.walDir).orElse(null);
            if (files != null) {
                return new StoppedContents(files, scratch, !sourceLog.isLost);
            }
            if (Files.exists(path)) {
                requireNoSourceLog();
            }
            return new SnapshotFile(path, skipsHashCheck);
        });
    }

    private void requireNoSourceLog() {
        if (sourceLog.walDir != null) {
            throw usageError("--source-wal-dir needs the data dir or the database of a stopped member as SOURCE");
        }
    }

    /** Restores a snapshot as {@code etcdutl} does without options, and leaves the log of this process alone. */
    public static void restoreFile(Path file, MemberConfig config) throws StartException {
        restoreFile(
                file, contents -> toDataDir(contents, config, RevisionBump.NONE), () -> new SnapshotFile(file, false));
    }

    private interface Input {
        SnapshotRestore.Contents find() throws IOException;
    }

    private static Copied restoreFile(Path file, Output output, Input input) throws StartException {
        try {
            return output.write(input.find());
        } catch (UnusableLogException e) {
            throw StartException.of("cannot restore " + file + ": ", e.withRemedy("--source-wal-dir"));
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
            var record = DataDirRecord.create(
                    new SecureRandom(), 0, DataDirRecord.Origin.RESTORED, initialState.otherUrls());
            return SnapshotRestore.toDataDir(contents, config, initialState.members(), record, bump);
        } finally {
            owner.giveFiles();
        }
    }

    /** Empty volumes may be mounted in it. */
    private static void requireEmpty(Path directory, Path unfinished) throws IOException, StartException {
        if (!Mounts.filesIn(directory).stream().allMatch(file -> file.startsWith(unfinished))) {
            throw new StartException(
                    "data dir " + directory + " is not empty: choose another with --data-dir, or move its files away");
        }
    }
}
