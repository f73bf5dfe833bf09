package dev.binnacle.backup.location;

import dev.binnacle.backend.file.FileOwner;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A directory whose files only their owner may read. Several machines may share it. */
final class DirectoryTarget implements BackupTarget {
    /** More than a member needs on its own disk, which may be this one. */
    private static final long RESERVE_BYTES_MAX = 2L << 30;

    /** A directory is read in no order, so a listing reads a larger one several times. */
    private static final int SORTED_NAMES_MAX = 1 << 15;

    private static final String UNFINISHED = ".unfinished";
    private static final Duration UNFINISHED_AGE_MAX = Duration.ofHours(1);

    private final BackupUrl url;
    private final Path root;
    private final Retries retries;
    private volatile boolean hasExisted;
    private volatile boolean hasWritten;

    DirectoryTarget(BackupUrl url, Retries retries) {
        this.url = url;
        this.root = Path.of(url.path());
        this.retries = retries;
    }

    @Override
    public String url() {
        return url.toString();
    }

    @Override
    public boolean isBilled() {
        return false;
    }

    /** A directory that disappears is most likely a disk that is no longer mounted, so it is not created again. */
    private void requireRoot() throws IOException {
        if (isFolder("")) {
            hasExisted = true;
        } else if (Files.exists(root)) {
            throw new IOException(root + " is not a directory");
        } else if (hasExisted) {
            throw new IOException("the directory " + root + " is gone; mount or create it again");
        }
    }

    /** {@link Files#isDirectory} says no if its call fails, and a listing would then lack the whole folder. */
    private boolean isFolder(String name) throws IOException {
        return attributesOf(name).filter(BasicFileAttributes::isDirectory).isPresent();
    }

    private Optional<BasicFileAttributes> attributesOf(String name) throws IOException {
        return read(name, () -> DurableFiles.attributesOf(root.resolve(name)));
    }

    /** A network file system can fail for a moment. */
    private <T> T read(String name, Retries.Attempt<T> call) throws IOException {
        return retries.run(() -> {
            try {
                return call.run();
            } catch (NoSuchFileException e) {
                throw e;
            } catch (AccessDeniedException | NotDirectoryException e) {
                throw explain("read", e);
            } catch (IOException e) {
                String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
                throw new TransientTargetException("cannot read " + root.resolve(name) + ": " + reason, true);
            }
        });
    }

    /** A disk that is unmounted leaves its mount point behind, without the folders that writes have created. */
    private void requireMounted(String name) throws IOException {
        if (hasWritten
                && !Files.isDirectory(root.resolve(UNFINISHED))
                && !Files.exists(root.resolve(name.split("/", 2)[0]))) {
            throw new IOException("the directory " + root + " has lost the files of the backup; mount it again");
        }
    }

    @Override
    public long put(String name, byte[] bytes) throws IOException {
        requireRoot();
        requireMounted(name);
        try {
            FileOwner owner = FileOwner.of(root.resolve(name)); // root may run a command in the backup of a service
            DurableFiles.DISK.createDirectories(root.resolve(UNFINISHED), DurableFiles.OWNER_ONLY_DIRECTORY);
            owner.give(root.resolve(UNFINISHED));
            hasWritten = true;
            requireSpace(bytes.length);
            return write(root.resolve(name), bytes, owner);
        } catch (FileSystemException e) {
            throw explain("write", e);
        }
    }

    private void requireSpace(long sizeBytes) throws IOException {
        long reserveBytes = Math.min(root.toFile().getTotalSpace() / 4, RESERVE_BYTES_MAX);
        if (root.toFile().getTotalSpace() > 0 && root.toFile().getUsableSpace() < reserveBytes + sizeBytes) {
            throw new IOException("the disk of " + root + " is nearly full, and the backup leaves "
                    + (reserveBytes >> 20) + " MiB free; free space, or shorten the retention");
        }
    }

    private long write(Path file, byte[] bytes, FileOwner owner) throws IOException {
        Path unfinished = Files.createTempFile(root.resolve(UNFINISHED), null, null); // private from the start
        try {
            Files.write(unfinished, bytes);
            owner.give(unfinished);
            DurableFiles.DISK.force(unfinished);
            long writtenAtMs = Files.getLastModifiedTime(unfinished).toMillis();
            Path folder = Objects.requireNonNull(file.getParent());
            DurableFiles.DISK.createDirectories(folder, DurableFiles.OWNER_ONLY_DIRECTORY);
            owner.give(file); // its new folders
            DurableFiles.DISK.rename(unfinished, file);
            DurableFiles.DISK.forceDirectory(folder);
            return writtenAtMs;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        requireRoot();
        return read(name, () -> Files.readAllBytes(root.resolve(name)));
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        requireRoot();
        visitFolder(folder, startAfter, visitor);
    }

    @Override
    public void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        requireRoot();
        Set<String> others = new TreeSet<>(); // changes come first, so a file that is merged meanwhile is not missed
        forEachEntry(folder, name -> {
            if (Files.isRegularFile(root.resolve(name))) {
                visitor.accept(name);
            } else if (!name.equals(UNFINISHED)) {
                others.add(name);
            }
        });
        for (String name : others) {
            if (isFolder(name)) {
                listInAnyOrder(name + "/", visitor);
            } else {
                visitor.accept(name);
            }
        }
    }

    /** Returns false if the visitor has ended the listing. */
    private boolean visitFolder(String folder, String startAfter, NameVisitor visitor) throws IOException {
        String done = "";
        NavigableSet<String> entries;
        do {
            String after = done;
            entries = firstEntries(
                    folder,
                    name -> name.compareTo(after) > 0
                            && (name.compareTo(startAfter) > 0 || startAfter.startsWith(name)));
            // The slash counts for the order: "a-b" comes before "a/b".
            NavigableSet<String> names = new TreeSet<>();
            for (String name : entries) {
                names.add(isFolder(name) ? name + "/" : name);
            }
            for (String name : names) {
                boolean goesOn = name.endsWith("/")
                        ? name.equals(UNFINISHED + "/") || visitFolder(name, startAfter, visitor)
                        : name.compareTo(startAfter) <= 0 || visitor.visit(name);
                if (!goesOn) {
                    return false;
                }
            }
            done = entries.isEmpty() ? done : entries.last();
        } while (entries.size() == SORTED_NAMES_MAX);
        return true;
    }

    private NavigableSet<String> firstEntries(String folder, Predicate<String> isWanted) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        forEachEntry(folder, name -> {
            boolean isFull = names.size() == SORTED_NAMES_MAX;
            if ((!isFull || name.compareTo(names.last()) < 0) && isWanted.test(name) && names.add(name) && isFull) {
                names.pollLast();
            }
        });
        return names;
    }

    private void forEachEntry(String folder, Consumer<String> visitor) throws IOException {
        boolean exists = read(folder, () -> {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(folder))) {
                entries.forEach(entry -> visitor.accept(folder + entry.getFileName()));
                return true;
            } catch (NoSuchFileException e) {
                return false;
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        });
        if (!exists) {
            requireRoot(); // otherwise the folder has no files yet, or no more
        }
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        requireRoot();
        List<String> folders = new ArrayList<>();
        for (String name : firstEntries("", each -> each.startsWith(start) && !each.equals(UNFINISHED))) {
            if (folders.size() < PAGE_SIZE && isFolder(name)) {
                folders.add(name);
            }
        }
        return folders;
    }

    @Override
    public void delete(List<String> names) throws IOException {
        requireRoot();
        try {
            Set<Path> folders = new TreeSet<>(Comparator.reverseOrder());
            for (String name : names) {
                Path file = root.resolve(name);
                Files.deleteIfExists(file);
                for (Path folder = file.getParent();
                        folder != null && !folder.equals(root);
                        folder = folder.getParent()) {
                    folders.add(folder);
                }
            }
            // This fails for a folder that is not empty.
            folders.forEach(folder -> folder.toFile().delete());
            deleteUnfinished();
        } catch (FileSystemException e) {
            throw explain("delete", e);
        }
    }

    /** A writer that is killed leaves its file behind. */
    private void deleteUnfinished() throws IOException {
        long limitMs = System.currentTimeMillis() - UNFINISHED_AGE_MAX.toMillis();
        for (String name : firstNames(UNFINISHED + "/", "", PAGE_SIZE)) {
            if (attributesOf(name)
                    .filter(file -> file.lastModifiedTime().toMillis() < limitMs)
                    .isPresent()) {
                Files.deleteIfExists(root.resolve(name));
            }
        }
    }

    private static IOException explain(String verb, FileSystemException cause) {
        String reason = cause instanceof AccessDeniedException
                ? "permission denied; only the user of the members may use the files of a backup"
                : Objects.requireNonNullElse(cause.getReason(), cause.getClass().getSimpleName());
        return new IOException("cannot " + verb + " " + cause.getFile() + ": " + reason, cause);
    }
}
