package dev.binnacle.replication.disk;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.file.Mounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Function;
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

    private static final int PROBE_BYTES = 64 << 10;

    private final Function<Path, FreeSpace> freeSpace;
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
        this(dataDir, names, FreeSpace::of);
    }

    SetAsideFiles(MemberPaths dataDir, DatabaseNames names, Function<Path, FreeSpace> freeSpace) throws IOException {
        this.freeSpace = freeSpace;
        this.log = new Part(dataDir.log(), MemberPaths.setAsideByHealing(dataDir.wal()), MemberPaths::isOfLog);
        Path kv = dataDir.database();
        Path folder = MemberPaths.setAsideByHealing(dataDir.member());
        boolean isOwnVolume =
                DurableFiles.exists(kv) && !Mounts.areSame(kv, DurableFiles.exists(folder) ? folder : dataDir.member());
        Path aside = isOwnVolume ? MemberPaths.setAsideByHealing(kv) : folder.resolve(kv.getFileName());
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

    /** False only if the disk is known to lack the space: a guess is no reason to delete. */
    boolean hasRoom() throws IOException {
        long neededBytes = 0;
        for (Path entry : database.files()) {
            neededBytes += FREE_SPACE_FACTOR * sizeOf(entry);
        }
        long freeBytes = freeSpace.apply(database.directory).bytes();
        return freeBytes >= neededBytes || (freeBytes == 0 && takesSmallFile(database.directory));
    }

    /** A failed question for the free space gives 0 as well, so a write must confirm that answer. */
    private static boolean takesSmallFile(Path directory) {
        try (FileChannel probe = FileChannel.open(
                directory.resolve("space-probe"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            boolean isWhole = probe.write(ByteBuffer.allocate(PROBE_BYTES)) == PROBE_BYTES;
            probe.force(false);
            return isWhole;
        } catch (IOException e) {
            return false;
        }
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
                Mounts.move(entry, DirectoryTree.unusedName(part.aside.resolve(entry.getFileName())));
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
