package dev.binnacle.backupcommands;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.FlagOptions;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.DataDirOwner;
import dev.binnacle.datadir.disk.ScratchFolder;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.datadir.disk.UnusableLogException;
import dev.binnacle.datadir.migration.EtcdReturn;
import dev.binnacle.datadir.restore.SnapshotFile;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code binnacle export}: writes the data of a stopped member as a snapshot or a data dir for etcd. */
@Command(
        name = "export",
        description = {
            "Writes the data of a stopped member into a snapshot, as 'etcdctl snapshot save' does with a running one.",
            "It has every write in the member's log, so also those whose confirmation the member has not seen.",
            "Both 'etcdutl snapshot restore' and 'binnacle restore' read it.",
            "The data dir, of Binnacle or of etcd, stays as it is. A scratch folder beside FILE is used meanwhile.",
            "It also reads a running member of Binnacle whose log stands still, such as one without a majority.",
            "With --to-etcd, it turns the data dir itself into one of etcd.",
            ""
        },
        footer = {
            "",
            "Members can stop at different entries. If all were stopped, export each and use the newest: the one with",
            "the highest term, and among those the highest index. A higher revision alone does not make it newer.",
            "",
            "Examples:",
            "  binnacle export backup.db --data-dir /var/lib/binnacle",
            "  etcdutl snapshot restore backup.db --data-dir /var/lib/etcd",
            "  binnacle export --to-etcd --data-dir /var/lib/etcd"
        })
public final class ExportCommand extends DataDirCommand {
    private static final Set<String> LISTED_FLAGS = Set.of("name", "data-dir", "wal-dir");

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The snapshot to write; it must not exist.")
    private @Nullable Path file;

    @Option(
            names = "--to-etcd",
            description = "Write no FILE, but let etcd start on the data dir, with the same ids and flags. Stop all"
                    + " members first, and do this for each.")
    private boolean returnsToEtcd;

    @Option(
            names = "--without-later-writes",
            description = "With --to-etcd: go back to the files that etcd had before the move to Binnacle.")
    private boolean dropsLaterWrites;

    public ExportCommand() {
        super(LISTED_FLAGS);
    }

    @Override
    public Integer call() {
        Path target = file;
        if (returnsToEtcd == (target != null) || (dropsLaterWrites && !returnsToEtcd)) {
            throw new ParameterException(
                    commandLine(), "give either FILE or --to-etcd; --without-later-writes needs --to-etcd");
        }
        LogSetup.applyForTool();
        try {
            MemberConfig config = ConfigLoader.load(
                            FlagOptions.values(commandLine().getParseResult()), System.getenv())
                    .config();
            DataDirOwner owner = new DataDirOwner(DataDir.of(config));
            if (target == null) {
                try {
                    returnToEtcd(config);
                } finally {
                    owner.giveFiles();
                }
            } else {
                out().println(export(config, target));
                owner.give(target);
            }
            return ExitCodes.SUCCESS;
        } catch (ConfigException e) {
            return reportInvalidConfig(e);
        } catch (StartException | BackendException | IOException e) {
            report(e);
            return ExitCodes.FAILURE;
        }
    }

    private void returnToEtcd(MemberConfig config) throws StartException, IOException {
        DataDir dataDir = DataDir.of(config);
        EtcdReturn toEtcd = new EtcdReturn(dataDir);
        String state;
        if (toEtcd.isUnfinished()) {
            toEtcd.finish();
            state = "as the interrupted command had prepared it";
        } else if (Files.isDirectory(dataDir.etcdSnap()) && !dataDir.hasDatabaseFiles()) {
            out().printf("%s is already a data dir of etcd%n", dataDir.root());
            return;
        } else if (dropsLaterWrites) {
            toEtcd.withoutLaterWrites();
            state = "as it was before the move";
        } else {
            EtcdReturn.RaftState raftState;
            try (StoppedMember member = StoppedMember.open(config)) {
                raftState = member.raftStateForEtcd();
                state = "at revision " + member.view().revision();
            }
            toEtcd.withLaterWrites(raftState);
        }
        out().printf(
                        "%s is a data dir of etcd, %s; Binnacle's files are in %s and %s%n",
                        dataDir.root(),
                        state,
                        DataDir.setAsideByReturn(dataDir.member()),
                        DataDir.setAsideByReturn(dataDir.wal()));
    }

    /** Returns the report. */
    private String export(MemberConfig config, Path file) throws StartException, IOException {
        SnapshotFile.requireAbsent(file);
        try (ScratchFolder scratch = new ScratchFolder(file.toAbsolutePath().resolveSibling(""))) {
            return StoppedMember.read(config, scratch.path(), member -> {
                try (CopyStream database = member.openEtcdDatabase()) {
                    SnapshotFile.write(database, file);
                }
                err().println("the log ends in term " + member.end().term() + " at index "
                        + member.end().index());
                return "exported revision " + member.view().revision() + " into " + file;
            });
        } catch (UnusableLogException e) {
            throw new IOException(
                    e.getMessage() + ". If the member has a --wal-dir, pass it. If its log is lost,"
                            + " 'binnacle restore --without-wal' reads the database alone",
                    e);
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + e.getFile() + "; run this as the user of the member, or as root", e);
        }
    }
}
