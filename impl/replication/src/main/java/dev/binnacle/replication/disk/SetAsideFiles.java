package dev.binnacle.replication.disk;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log and the database that a member had before it lost data. Only the newest of each is kept. Files are chosen by
 * their names, so those of an operator stay where they are, and so do the directories, which may be mount points.
 */
final class SetAsideFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideFiles.class);

    /** The new data takes about as much as the old, and needs as much again to compact its files. */
    private static final int FREE_SPACE_FACTOR = 2;

    private final Part log;
    private final Part database;

    private record Part(Path directory, Path aside, Predicate<Path> isOwn) {
        Part {
            Invariant.check(!isOwn.test(aside), "the files that are set aside are not among those in use");
        }

        List<Path> files() throws IOException {
            return DirectoryTree.list(directory, isOwn);
        }
    }

    SetAsideFiles(MemberPaths dataDir, DatabaseNames names) throws IOException {
        this.log = new Part(dataDir.log(), MemberPaths.setAsideByHealing(dataDir.wal()), MemberPaths::isOfLog);
        Path kv = dataDir.database();
        boolean isOnOtherDisk = DurableFiles.exists(kv) && !DiskSpace.isShared(kv, dataDir.member());
        Path aside = isOnOtherDisk
                ? MemberPaths.setAsideByHealing(kv)
                : MemberPaths.setAsideByHealing(dataDir.member()).resolve(kv.getFileName());
        this.database = new Part(kv, aside, names::isOwn);
    }

    void deleteOlder() throws IOException {
        for (Part part : List.of(log, database)) {
            if (part.files().stream().anyMatch(file -> !file.equals(MemberPaths.label(part.directory)))) {
                for (Path older : DirectoryTree.list(part.aside, part.isOwn)) {
                    DirectoryTree.delete(older);
                }
            }
        }
    }

    /** Can be repeated after a crash. A majority has the data, so files are deleted rather than fill the disk. */
    void add(boolean keepsFiles) throws IOException {
        boolean hasFiles =
                keepsFiles && !(log.files().isEmpty() && database.files().isEmpty());
        boolean isKept = hasFiles && hasRoom();
        if (isKept) {
            LOG.warn(
                    "the former files of this member are kept in {} and {}; delete them when you no longer need them",
                    database.aside,
                    log.aside);
        } else if (hasFiles) {
            LOG.warn("deleting the former files of this member, because the disk has no room for them"
                    + " beside the new ones");
        }
        remove(log, isKept);
        remove(database, isKept);
    }

    /** Fails if the disk does not tell its free space: that is no reason to delete. */
    boolean hasRoom() throws IOException {
        long neededBytes = 0;
        for (Path entry : database.files()) {
            neededBytes += FREE_SPACE_FACTOR * sizeOf(entry);
        }
        if (!DurableFiles.exists(database.directory)) {
            return true;
        }
        DiskSpace space = DiskSpace.of(database.directory);
        if (space.freeBytes() == 0) {
            space = DiskSpace.of(database.directory); // a call that fails also gives 0
        }
        if (space.sizeBytes() == 0) {
            throw new IOException("the disk of " + database.directory + " does not tell its free space");
        }
        return space.freeBytes() >= neededBytes;
    }

    private static void remove(Part part, boolean isKept) throws IOException {
        List<Path> entries = part.files();
        if (entries.isEmpty()) {
            return;
        }
        if (isKept) {
            DiskFiles.createPrivateDirectory(part.aside);
        }
        for (Path entry : entries) {
            if (isKept) {
                DurableFiles.DISK.rename(entry, DirectoryTree.unusedName(part.aside.resolve(entry.getFileName())));
            } else {
                DirectoryTree.delete(entry);
            }
        }
        if (isKept) {
            DurableFiles.DISK.forceDirectory(part.aside);
        }
        DurableFiles.DISK.forceDirectory(part.directory);
    }

    private static long sizeOf(Path entry) throws IOException {
        try (Stream<Path> files = Files.walk(entry)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
