package dev.binnacle.backend.file;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user and group of a directory. A command that root runs gives them the files that it creates there, because the
 * user of a service could not open them otherwise. For any other user, this class changes nothing.
 */
public final class FileOwner {
    private static final Logger LOG = LoggerFactory.getLogger(FileOwner.class);
    private static final int ROOT = 0;
    /** Deeper than any data dir. It ends a cycle of links. */
    private static final int DEPTH_MAX = 8;

    private static final boolean IS_RUN_BY_ROOT = isRunByRoot();

    private final Path existing;
    private final int user;
    private final int group;
    private volatile boolean hasFailed;

    private FileOwner(Path existing, int user, int group) {
        this.existing = existing;
        this.user = user;
        this.group = group;
    }

    /** In a container, root may have no name. */
    private static boolean isRunByRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(ROOT);
        } catch (IOException | UnsupportedOperationException e) {
            return "root".equals(System.getProperty("user.name"));
        }
    }

    /** The owner of {@code path}, or of the nearest directory above it that exists. Call it before creating files. */
    public static FileOwner of(Path path) {
        Path existing = path.toAbsolutePath().normalize();
        if (!IS_RUN_BY_ROOT) {
            return new FileOwner(existing, ROOT, ROOT);
        }
        try {
            return new FileOwner(existing, (int) Files.getAttribute(existing, "unix:uid"), (int)
                    Files.getAttribute(existing, "unix:gid"));
        } catch (IOException | UnsupportedOperationException e) {
            Path parent = existing.getParent();
            return e instanceof NoSuchFileException && parent != null
                    ? of(parent)
                    : new FileOwner(existing, ROOT, ROOT);
        }
    }

    /** Whether root runs this process, and the owner is another user. */
    public boolean isOtherUser() {
        return user != ROOT;
    }

    /**
     * Gives this owner what root owns in {@code tree}, and in the directories between the one of {@link #of} and {@code
     * tree}. It follows no link to the files of other users. A failure is logged, because the files are whole anyway.
     */
    public void give(Path tree) {
        Path path = tree.toAbsolutePath().normalize();
        if (!isOtherUser() || hasFailed) {
            return;
        }
        try {
            for (Path above = path.getParent();
                    above != null && above.startsWith(existing);
                    above = above.getParent()) {
                giveTree(above, 0);
            }
            giveTree(path, DEPTH_MAX);
        } catch (IOException | DirectoryIteratorException e) {
            hasFailed = true;
            LOG.warn("cannot give {} to user {} ({}); use chown before that user needs it", path, user, e.toString());
        }
    }

    private void giveTree(Path path, int depthMax) throws IOException {
        try {
            boolean isDirectory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
            if (Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(ROOT)
                    && (isDirectory
                            || Files.getAttribute(path, "unix:nlink", LinkOption.NOFOLLOW_LINKS)
                                    .equals(1))) {
                giveEntry(path);
            }
            if (depthMax > 0
                    && Files.isDirectory(path)
                    && Files.getAttribute(path, "unix:uid").equals(user)) {
                try (DirectoryStream<Path> entries =
                        Files.newDirectoryStream(path, entry -> !entry.endsWith("lost+found"))) {
                    for (Path entry : entries) {
                        giveTree(entry, depthMax - 1);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            return; // it was not created, or a running member has deleted it
        }
    }

    private void giveEntry(Path path) throws IOException {
        boolean wasWritable = Files.isWritable(path);
        Files.setAttribute(path, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
        if (wasWritable && !Files.isWritable(path)) { // root in a container without CAP_DAC_OVERRIDE
            Files.setAttribute(path, "unix:uid", ROOT, LinkOption.NOFOLLOW_LINKS);
            throw new IOException("this process could no longer write to " + path);
        }
    }
}
