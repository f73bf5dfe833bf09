package dev.binnacle.datadir.restore;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.StoppedFiles;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a member had before a restore from a survivor. They stay until the operator deletes them.
 *
 * <pre>
 * ROOT/before-restore[-N]             the former data dir, until {@link DataDir#gatherFormerFiles} moves it
 * ROOT/before-restore[-N]/unfinished  exists until all files are there, and the survivor has restored them
 * WAL/before-restore[-N]              the former log, if the log has a place of its own
 * </pre>
 */
record OutdatedFiles(MemberConfig config, Rescue order) implements SnapshotRestore.Contents {
    private static final Logger LOG = LoggerFactory.getLogger(OutdatedFiles.class);

    void setAside() throws IOException {
        if (unfinished().isEmpty() && DurableFiles.exists(inUse().member())) {
            DataDir aside = asideIn(DataDir.BEFORE_RESTORE);
            for (int number = 2; isTaken(aside); number++) {
                aside = asideIn(DataDir.BEFORE_RESTORE + "-" + number);
            }
            DiskFiles.createPrivateDirectory(aside.root());
            DirectoryTree.writeFile(aside.root().resolve(DataDir.UNFINISHED_MARK), new byte[0]);
        }
        resume();
    }

    private boolean isTaken(DataDir aside) throws IOException {
        return DurableFiles.exists(aside.member())
                || DurableFiles.exists(aside.wal())
                || DurableFiles.exists(inUse().member().resolve(aside.root().getFileName()));
    }

    void resume() throws IOException {
        DataDir aside = unfinished().orElse(null);
        if (aside == null) {
            return;
        }
        if (!DurableFiles.exists(aside.member())) {
            if (!aside.wal().startsWith(aside.member())) {
                moveLog(aside.wal());
            }
            moveMember(aside);
            String advice = "delete them when the restored cluster serves. By then, the first folder has moved into "
                    + inUse().member();
            LOG.warn("the former files of this member are kept in {} and {}; {}", aside.root(), aside.wal(), advice);
        }
        DurableFiles.DISK.forceDirectory(aside.root());
        DurableFiles.DISK.forceDirectory(inUse().root());
        boolean isSurvivor =
                order.survivorName().equals(config.replica().cluster().memberName());
        if (!isSurvivor || new StoreFiles(config).hasDatabase()) {
            Files.delete(aside.root().resolve(DataDir.UNFINISHED_MARK));
            DurableFiles.DISK.forceDirectory(aside.root());
        }
    }

    /** With mount points in it, the directory moves file by file, so it gets its name only when it is complete. */
    private void moveMember(DataDir aside) throws IOException {
        Path moving = aside.root().resolve("member.moving");
        if (DurableFiles.exists(inUse().member())) {
            Mounts.move(inUse().member(), moving);
        }
        DurableFiles.DISK.rename(moving, aside.member());
    }

    /** The directory may be a mount point with other files. A log that etcd has left would be taken over again. */
    private void moveLog(Path target) throws IOException {
        DataDir dataDir = inUse();
        DiskFiles.createPrivateDirectory(target);
        for (Path entry : DirectoryTree.list(dataDir.wal(), any -> true)) {
            if (MemberPaths.isOfLog(entry)
                    || entry.equals(dataDir.walAfterMove())
                    || String.valueOf(entry.getFileName()).matches("[0-9a-f]{16}-[0-9a-f]{16}\\.wal")) {
                DurableFiles.DISK.rename(entry, target.resolve(entry.getFileName()));
            }
        }
        DurableFiles.DISK.forceDirectory(target);
        DurableFiles.DISK.forceDirectory(dataDir.wal());
    }

    @Override
    public SnapshotRestore.Copied copyTo(StorageBackend database) throws IOException {
        DataDir aside = unfinished().orElseThrow(() -> new IOException("the former files of this member are gone"));
        return new StoppedContents(
                        StoppedFiles.in(aside), inUse().whileRestoring().root(), true)
                .copyTo(database);
    }

    /** The files that this member has set aside, and has yet to restore. */
    Optional<DataDir> unfinished() throws IOException {
        for (Path entry : DirectoryTree.list(inUse().root(), any -> true)) {
            String name = String.valueOf(entry.getFileName());
            if (name.matches(DataDir.BEFORE_RESTORE + "(-[0-9]+)?")
                    && DurableFiles.exists(entry.resolve(DataDir.UNFINISHED_MARK))) {
                return Optional.of(asideIn(name));
            }
        }
        return Optional.empty();
    }

    private DataDir inUse() {
        DataDir dataDir = DataDir.of(config);
        return new DataDir(
                dataDir.root().toAbsolutePath().normalize(),
                dataDir.wal().toAbsolutePath().normalize());
    }

    private DataDir asideIn(String folder) {
        DataDir dataDir = inUse();
        Path root = dataDir.root().resolve(folder);
        boolean isLogInside = dataDir.wal().startsWith(dataDir.member());
        Path inside = root.resolve(dataDir.root().relativize(dataDir.wal()));
        return new DataDir(root, isLogInside ? inside : dataDir.wal().resolve(folder));
    }
}
