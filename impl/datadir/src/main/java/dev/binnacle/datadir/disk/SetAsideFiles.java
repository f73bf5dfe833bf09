package dev.binnacle.datadir.disk;

import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log and the database that a member had before it lost data. Only the newest such pair is kept. */
final class SetAsideFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideFiles.class);

    /** The new data takes about as much as the old, and needs as much again to compact its files. */
    private static final int FREE_SPACE_FACTOR = 2;

    private final DataDir dataDir;

    SetAsideFiles(DataDir dataDir) {
        this.dataDir = dataDir;
    }

    /** Can be repeated after a crash. The cluster has the data, so files are deleted rather than fill the disk. */
    void add(boolean keepsFiles) throws IOException {
        List<Path> database = Stream.of(dataDir.database(), dataDir.etcdSnapBeforeMove(), dataDir.migrationRecord())
                .filter(Files::exists)
                .toList();
        List<Path> log = logFiles();
        boolean hasRoom = dataDir.member().toFile().getUsableSpace() >= FREE_SPACE_FACTOR * sizeOf(dataDir.database());
        if (keepsFiles && !(database.isEmpty() && log.isEmpty())) {
            DirectoryTree.delete(DataDir.setAsideByHealing(dataDir.member()));
            DirectoryTree.delete(DataDir.setAsideByHealing(dataDir.wal()));
            if (hasRoom) {
                LOG.warn(
                        "the former files of this member are kept in {} and {}; delete them when you no longer need them",
                        DataDir.setAsideByHealing(dataDir.member()),
                        DataDir.setAsideByHealing(dataDir.wal()));
            } else {
                LOG.warn(
                        "deleting the former files of this member, because the disk has no room for them beside the new ones");
            }
        }
        remove(log, dataDir.wal(), keepsFiles && hasRoom);
        remove(database, dataDir.member(), keepsFiles && hasRoom);
    }

    /** The directory itself stays: it may be a file system of its own. */
    private List<Path> logFiles() throws IOException {
        if (!Files.isDirectory(dataDir.wal())) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(dataDir.wal())) {
            return entries.filter(entry -> !entry.equals(DataDir.setAsideByHealing(dataDir.wal()))
                            && !entry.endsWith("lost+found")
                            && !entry.equals(dataDir.member()))
                    .toList();
        }
    }

    private static void remove(List<Path> entries, Path directory, boolean keepsFiles) throws IOException {
        Path aside = DataDir.setAsideByHealing(directory);
        for (Path entry : entries) {
            if (keepsFiles) {
                DurableFiles.DISK.createDirectories(aside);
                DurableFiles.DISK.rename(entry, aside.resolve(entry.getFileName()));
            } else {
                DirectoryTree.delete(entry);
            }
        }
        if (!entries.isEmpty()) {
            DurableFiles.DISK.forceDirectory(directory);
        }
    }

    private static long sizeOf(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
