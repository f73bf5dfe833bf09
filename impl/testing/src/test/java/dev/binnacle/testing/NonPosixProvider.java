package dev.binnacle.testing;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A default file system for a JVM that refuses what Windows refuses: POSIX attributes, and opening a directory. It has
 * no {@code /proc}, {@code /sys} or {@code /dev/shm}. Its files are real, so that native libraries find them. It does
 * not imitate that Windows refuses to delete files which are in use.
 */
public final class NonPosixProvider extends FileSystemProvider {
    private final FileSystemProvider real;
    private final NonPosixFileSystem files;

    public NonPosixProvider(FileSystemProvider real) {
        this.real = real;
        this.files = new NonPosixFileSystem(this, real.getFileSystem(URI.create("file:///")));
    }

    private static Path visible(Path path) {
        Path file = NonPosixFileSystem.unwrap(path);
        boolean isOfLinux = file.startsWith("/proc") || file.startsWith("/sys") || file.startsWith("/dev/shm");
        return isOfLinux ? file.resolve("/proc/absent") : file;
    }

    private static void requireBasic(boolean isBasic) {
        if (!isBasic) {
            throw new UnsupportedOperationException("this file system has only basic attributes");
        }
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        requireBasic(attributes.length == 0);
        if (Files.isDirectory(path)) {
            throw new AccessDeniedException(path.toString());
        }
        return real.newFileChannel(visible(path), options);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        requireBasic(attributes.length == 0);
        real.createDirectory(visible(path));
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type == BasicFileAttributeView.class ? real.getFileAttributeView(visible(path), type, options) : null;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        requireBasic(type == BasicFileAttributes.class);
        return real.readAttributes(visible(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        requireBasic(!names.contains(":"));
        return real.readAttributes(visible(path), names, options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        requireBasic(!name.contains(":"));
        real.setAttribute(visible(path), name, value, options);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        DirectoryStream<Path> entries =
                real.newDirectoryStream(visible(path), entry -> filter.accept(files.wrap(entry)));
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return files.wrapAll(entries).iterator();
            }

            @Override
            public void close() throws IOException {
                entries.close();
            }
        };
    }

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) throws IOException {
        return real.newFileSystem(uri, environment);
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return files;
    }

    @Override
    public Path getPath(URI uri) {
        return files.wrap(real.getPath(uri));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        real.createLink(visible(link), visible(existing));
    }

    @Override
    public void delete(Path path) throws IOException {
        real.delete(visible(path));
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        real.copy(visible(from), visible(to), options);
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        real.move(visible(from), visible(to), options);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return real.isSameFile(visible(one), visible(other));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
        return real.isHidden(visible(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        throw new IOException("the type of this file system is unknown");
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        real.checkAccess(visible(path), modes);
    }
}
