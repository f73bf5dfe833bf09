package dev.binnacle.datadir.migration;

import dev.binnacle.datadir.DataDir;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Keeps etcd from starting on a data dir of Binnacle, where it would serve an old or an empty store and delete the log.
 *
 * <p>The guard is a file in the place of etcd's directory {@code member/snap}. etcd 3.4 to 3.7 needs that directory
 * before it opens or creates a database or a log, and exits with "not a directory". So does a recovery script that
 * copies {@code member/snap/db}.
 */
public final class EtcdGuard {
    private static final String TEXT = """
            This data dir belongs to Binnacle. This file stands where etcd needs a directory, so that etcd does not
            start here and serve an old or an empty store. Do not delete it.

            To go back to etcd, stop the member and run: binnacle export --to-etcd --data-dir DIR
            To make a backup of the stopped member, run: binnacle export FILE --data-dir DIR
            """;

    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private EtcdGuard() {}

    public static boolean isInstalled(DataDir dataDir) throws IOException {
        return DurableFiles.attributesOf(dataDir.etcdSnap())
                .filter(BasicFileAttributes::isRegularFile)
                .isPresent();
    }

    /** Why {@link #install} could not move etcd's directory aside, with the remedy. */
    static Optional<String> obstacle(DataDir dataDir) throws IOException {
        Path snap = dataDir.etcdSnap();
        if (!Files.isDirectory(snap, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(MOUNTS)) {
            return Optional.empty();
        }
        // A bind mount may be of the same device as its parent, so only the table of the mounts tells.
        String field = " " + snap.toRealPath().toString().replace("\\", "\\134").replace(" ", "\\040") + " ";
        return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8).contains(field)
                ? Optional.of(snap
                        + " is a mount point, and the move must rename it. Stop etcd, copy its files into an ordinary"
                        + " directory of that name, and mount the volume at the data dir if you need its space")
                : Optional.empty();
    }

    /** Moves etcd's directory aside, if there is one, and writes the guard durably. The member must hold its locks. */
    public static void install(DataDir dataDir) throws IOException {
        if (isInstalled(dataDir)) {
            return;
        }
        Path unfinished = dataDir.member().resolve("snap.unfinished");
        Files.writeString(unfinished, TEXT);
        DurableFiles.DISK.force(unfinished);
        if (DurableFiles.exists(dataDir.etcdSnap())) {
            DurableFiles.DISK.rename(dataDir.etcdSnap(), DirectoryTree.unusedName(dataDir.etcdSnapBeforeMove()));
        }
        DurableFiles.DISK.rename(unfinished, dataDir.etcdSnap());
        DurableFiles.DISK.forceDirectory(dataDir.member());
    }
}
