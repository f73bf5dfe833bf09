package dev.binnacle.datadir;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The places of a member's files: those of {@link MemberPaths}, and these.
 *
 * <pre>
 * ROOT/member/snap                a file where etcd needs a directory, so that etcd refuses to start here
 * ROOT/member/many-keys           tells the launcher to choose the G1 collector
 * ROOT/member/backup-timeline     the timeline of the continuous backup that the target must have
 * ROOT/member/before-restore[-N]  a former data dir, which a rescue has set aside
 * ROOT/fixtures                   certificates of --auto-tls
 *
 * after a move from etcd:
 * ROOT/member/wal/binnacle        the log; etcd's own log stays in ROOT/member/wal
 * ROOT/member/snap-before-move    what etcd had in ROOT/member/snap
 * ROOT/member/migrated-from-etcd  which state of etcd's database was taken over
 * </pre>
 *
 * @param root {@code --data-dir}
 * @param wal {@code --wal-dir}
 */
public record DataDir(Path root, Path wal) {
    public static final String BEFORE_RESTORE = "before-restore";
    public static final String UNFINISHED_MARK = "unfinished";

    public static DataDir of(MemberConfig config) {
        return new DataDir(config.directories().dataDir(), config.directories().walDir());
    }

    /** A data dir with the log at its default place. */
    public static DataDir at(Path root) {
        return new DataDir(root, MemberConfig.Directories.defaultWalDir(root));
    }

    public MemberPaths paths() {
        return new MemberPaths(root, wal);
    }

    public Path member() {
        return paths().member();
    }

    public Path database() {
        return paths().database();
    }

    /** An empty {@link #database} is none, because it may be a mount point. */
    public boolean hasDatabaseFiles() throws IOException {
        return !Mounts.filesIn(database()).isEmpty();
    }

    /**
     * Moves a finished database to {@link #database}. If that is a mount point, the entries arrive one by one, and the
     * first of them is the whole data.
     */
    public void takeDatabase(Path built) throws IOException {
        if (DurableFiles.exists(database())) {
            for (Path data : DirectoryTree.list(
                    built, entry -> String.valueOf(entry.getFileName()).startsWith("db-"))) {
                Mounts.move(data, database().resolve(data.getFileName()));
            }
        }
        Mounts.move(built, database());
        DurableFiles.DISK.forceDirectory(member());
    }

    /**
     * Moves what finished rescues have set aside into {@link #member}. Scripts delete that folder before a restore, and
     * etcdutl then demands an empty data dir. A later rescue has taken the earlier folders along, so they move first.
     */
    public void gatherFormerFiles() throws IOException {
        Predicate<Path> isFormer = entry -> String.valueOf(entry.getFileName()).matches(BEFORE_RESTORE + "(-[0-9]+)?");
        for (Path former : DirectoryTree.list(root, isFormer)) {
            boolean isFinished =
                    DurableFiles.exists(at(former).member()) && !DurableFiles.exists(former.resolve(UNFINISHED_MARK));
            if (isFinished && Files.isWritable(former) && Mounts.areSame(former, member())) {
                List<Path> folders =
                        new ArrayList<>(DirectoryTree.list(at(former).member(), isFormer));
                folders.add(former);
                for (Path folder : folders) {
                    DurableFiles.DISK.rename(folder, DirectoryTree.unusedName(member().resolve(folder.getFileName())));
                }
                DurableFiles.DISK.forceDirectory(member());
                DurableFiles.DISK.forceDirectory(root);
            }
        }
    }

    /** The log of a member that was taken over from etcd. */
    public Path walAfterMove() {
        return paths().walAfterMove();
    }

    /** The directory of etcd's database and snapshots. In a data dir of Binnacle it is a file. */
    public Path etcdSnap() {
        return member().resolve("snap");
    }

    public Path etcdSnapBeforeMove() {
        return member().resolve("snap-before-move");
    }

    /** Becomes {@link #etcdSnap} at the end of a return to etcd. */
    public Path etcdSnapForReturn() {
        return member().resolve("snap-for-etcd");
    }

    /** Where a return to etcd leaves Binnacle's files of {@link #member} or {@link #wal}. */
    public static Path setAsideByReturn(Path directory) {
        return directory.resolve("before-return-to-etcd");
    }

    public Path migrationRecord() {
        return member().resolve("migrated-from-etcd");
    }

    /** The directory that has the member's log. */
    public Path log() throws IOException {
        return paths().log();
    }

    /** Which data dir this is, and with which data dirs the other members are known. */
    public Path record() {
        return paths().record();
    }

    public Path backupTimeline() {
        return member().resolve("backup-timeline");
    }

    public Path manyKeysMark() {
        return member().resolve("many-keys");
    }

    /** @param port {@code client} or {@code peer} */
    public Path certificates(String port) {
        return root.resolve("fixtures").resolve(port);
    }

    /** Where {@code restore} builds a data dir, before it moves that one's {@link #member} here. */
    public DataDir whileRestoring() {
        return at(root.resolve("member.restoring"));
    }
}
