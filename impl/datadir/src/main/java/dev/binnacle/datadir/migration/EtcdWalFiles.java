package dev.binnacle.datadir.migration;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The open files of etcd's write-ahead log, in order. The last one is locked like etcd does it, so that neither etcd
 * nor another migration uses the data at the same time. Nothing is written to the files.
 *
 * <p>All files stay open until {@link #close}, because Linux releases the lock of a process as soon as the process
 * closes the file anywhere.
 */
final class EtcdWalFiles implements Closeable {
    /** Number of the file, and index of its first entry. */
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.wal");

    private final List<WalFile> files = new ArrayList<>();
    private final Lock lock;

    /** @param firstIndex the entries from this index on are in this file and the later ones */
    record WalFile(Path path, long number, long firstIndex, FileChannel channel) {}

    /** What other processes may do while the files are open. */
    enum Lock {
        /** They may not use the data. This needs the permission to write. */
        EXCLUSIVE,
        /** They may read the data. */
        SHARED,
        /** etcd may run. */
        NONE
    }

    private EtcdWalFiles(Lock lock) {
        this.lock = lock;
    }

    /** The paths of the files in {@code directory}, in order; none if it does not exist. */
    static List<Path> list(Path directory) throws IOException {
        if (!DurableFiles.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.filter(path ->
                            NAME.matcher(String.valueOf(path.getFileName())).matches())
                    .sorted()
                    .toList();
        }
    }

    /** @param paths at least one */
    static EtcdWalFiles open(List<Path> paths, Lock lock) throws IOException {
        EtcdWalFiles opened = new EtcdWalFiles(lock);
        try {
            for (Path path : paths) {
                opened.add(path);
            }
            if (lock != Lock.NONE && opened.tryLock(lock == Lock.SHARED) == null) {
                throw new IOException(
                        opened.last().path + " is locked: etcd is still running on this data dir; stop it first");
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private void add(Path path) throws IOException {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        if (!name.matches()) {
            throw new IllegalArgumentException(path + " is not a file of etcd's write-ahead log");
        }
        long number = Long.parseUnsignedLong(name.group(1), 16);
        if (!files.isEmpty() && number != last().number + 1) {
            throw new IOException("the file of the write-ahead log between " + last().path + " and " + path
                    + " is missing; restore the whole data dir from a backup");
        }
        FileChannel channel = lock == Lock.EXCLUSIVE
                ? FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)
                : FileChannel.open(path);
        files.add(new WalFile(path, number, Long.parseUnsignedLong(name.group(2), 16), channel));
    }

    /** Whether etcd runs on these files. */
    boolean isInUse() throws IOException {
        if (lock != Lock.NONE) {
            return false;
        }
        try (FileLock probe = tryLock(true)) {
            return probe == null;
        }
    }

    private @Nullable FileLock tryLock(boolean isShared) throws IOException {
        try {
            return last().channel.tryLock(0, Long.MAX_VALUE, isShared);
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /** The file to which etcd appends. */
    Path lastPath() {
        return last().path;
    }

    private WalFile last() {
        return files.getLast();
    }

    /** Whether the log has all entries of the cluster. */
    boolean isComplete() {
        return files.get(0).firstIndex == 0;
    }

    /** The files with the entries after {@code index}. */
    List<WalFile> after(long index) {
        int first = files.size() - 1;
        while (first > 0 && files.get(first).firstIndex > index) {
            first--;
        }
        return List.copyOf(files.subList(first, files.size()));
    }

    @Override
    public void close() throws IOException {
        for (WalFile file : files) {
            file.channel.close();
        }
    }
}
