package dev.binnacle.checker.report;

import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Opens the files that quote the values of histories. Only its owner can read such a file if it lies in a folder that
 * users share, such as {@code /tmp}, or if it is new and others cannot read the history. Other files get the usual
 * mode, because a job in a container often writes its reports for another user.
 */
public final class ReportFiles {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");
    private static final int STICKY = 1 << 9;
    private static final int READABLE_BY_OTHERS = 1 << 2;
    private static final int BUFFER_CHARS = 1 << 16;

    private ReportFiles() {}

    /** Creates an empty file that only its owner can read. It must not exist. */
    public static void createPrivate(Path file) throws IOException {
        if (hasModes(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE));
        } else {
            Files.createFile(file);
        }
    }

    static Writer open(
            Path file, Collection<Report> reports, Collection<UnreadableFile> unreadable, OpenOption... options)
            throws IOException {
        List<OpenOption> remaining = new ArrayList<>(List.of(options));
        boolean isShared = isInSharedFolder(file);
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS) && (isShared || hasPrivateHistory(reports, unreadable))) {
            createPrivate(file);
            remaining.remove(StandardOpenOption.CREATE_NEW);
        } else if (isShared && Files.isRegularFile(file) && !remaining.contains(StandardOpenOption.CREATE_NEW)) {
            Files.setPosixFilePermissions(file, PRIVATE);
        }
        return new BufferedWriter(
                new OutputStreamWriter(
                        Files.newOutputStream(file, remaining.toArray(new OpenOption[0])), StandardCharsets.UTF_8),
                BUFFER_CHARS);
    }

    private static boolean isInSharedFolder(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        return folder != null && hasModes(folder) && (mode(folder) & STICKY) != 0;
    }

    private static boolean hasPrivateHistory(Collection<Report> reports, Collection<UnreadableFile> unreadable)
            throws IOException {
        boolean isFound = false;
        for (Report report : reports) {
            isFound |= isPrivate(new File(report.header().title()));
        }
        for (UnreadableFile each : unreadable) {
            isFound |= isPrivate(new File(each.title()));
        }
        return isFound;
    }

    private static boolean isPrivate(File history) throws IOException {
        return (history.isFile() || history.isDirectory())
                && hasModes(history.toPath())
                && (mode(history.toPath()) & READABLE_BY_OTHERS) == 0;
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:mode");
    }
}
