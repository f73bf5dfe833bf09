package dev.binnacle.distribution;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Writes tar archives whose bytes depend only on the names and contents of the files. */
final class TarWriter implements AutoCloseable {
    static final int EXECUTABLE = 0755;
    static final int READABLE = 0644;
    private static final int BUFFER_BYTES = 1 << 16;

    private final TarArchiveOutputStream tar;
    private final FileTime fileTime;

    /** Adds the contents of an archive. */
    @FunctionalInterface
    interface Contents {
        void addTo(TarWriter archive) throws IOException;
    }

    private TarWriter(OutputStream out, PackageInfo info) {
        this.tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        this.fileTime = FileTime.from(info.fileTime());
    }

    static void write(Path file, PackageInfo info, Contents contents) throws IOException {
        GzipParameters gzip = new GzipParameters();
        gzip.setModificationInstant(info.fileTime());
        try (OutputStream out = new GzipCompressorOutputStream(create(file), gzip);
                TarWriter archive = new TarWriter(out, info)) {
            contents.addTo(archive);
        }
    }

    static void writeUncompressed(Path file, PackageInfo info, Contents contents) throws IOException {
        try (TarWriter archive = new TarWriter(create(file), info)) {
            contents.addTo(archive);
        }
    }

    private static OutputStream create(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        return new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES);
    }

    /** Adds a folder with all that it contains as {@code name}. Files are executable for all users or for none. */
    void addTree(Path folder, String name) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> sorted = files.sorted().toList();
            for (Path file : sorted) {
                String relative = folder.relativize(file).toString();
                add(file, relative.isEmpty() ? name : name + "/" + relative);
            }
        }
    }

    private void add(Path file, String name) throws IOException {
        if (Files.isSymbolicLink(file)) {
            addLink(name, Files.readSymbolicLink(file).toString());
        } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            addFolder(name, EXECUTABLE);
        } else {
            addFile(name, file, Files.isExecutable(file) ? EXECUTABLE : READABLE);
        }
    }

    void addFile(String name, Path file, int mode) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(Files.size(file));
        begin(entry, mode);
        Files.copy(file, tar);
        tar.closeArchiveEntry();
    }

    void addFolder(String name, int mode) throws IOException {
        begin(new TarArchiveEntry(name + "/"), mode);
        tar.closeArchiveEntry();
    }

    /** A folder that only this user and the group root may use. */
    void addFolderOf(int userId, String name) throws IOException {
        begin(new TarArchiveEntry(name + "/"), 0770, userId);
        tar.closeArchiveEntry();
    }

    void addLink(String name, String target) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        begin(entry, 0777);
        tar.closeArchiveEntry();
    }

    void addText(String name, int mode, String text) throws IOException {
        addBytes(name, mode, text.getBytes(StandardCharsets.UTF_8));
    }

    void addBytes(String name, int mode, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(content.length);
        begin(entry, mode);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private void begin(TarArchiveEntry entry, int mode) throws IOException {
        begin(entry, mode, 0);
    }

    private void begin(TarArchiveEntry entry, int mode, int userId) throws IOException {
        entry.setMode(mode);
        entry.setLastModifiedTime(fileTime);
        entry.setIds(userId, 0);
        entry.setNames(userId == 0 ? "root" : "", "root");
        tar.putArchiveEntry(entry);
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
