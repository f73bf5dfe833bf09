package dev.binnacle.harness.host;

import dev.binnacle.local.Directories;
import dev.binnacle.local.ProcessExit;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reservation of a number and a directory for one running cluster on this machine. All resources of the cluster
 * have the number in their names. The reservation is a file lock that the kernel releases when the process ends, so
 * everything found under a free number is left from a crash and is removed.
 */
public final class ClusterReservation implements AutoCloseable {
    private static final int RESERVATIONS_MAX = 60;

    /** Without this file, namespaces with the same number belong to a campaign of another user. */
    private static final String NAMESPACES_MARK = "has-namespaces";

    /** Their files must not be opened again: closing any descriptor of a file releases the process's lock on it. */
    private static final Set<Integer> HELD_NUMBERS = ConcurrentHashMap.newKeySet();

    private final int number;
    private final Path directory;
    private final FileChannel lockFile;
    /** Removes the resources if the process is ended by a signal. */
    private final Thread shutdownHook = new Thread(this::cleanAtExit, "clean at exit");

    /** Removes the resources that only the backend knows. */
    private LeftoverCleaner backendCleaner = reservation -> List.of();

    private ClusterReservation(int number, Path directory, FileChannel lockFile) {
        this.number = number;
        this.directory = directory;
        this.lockFile = lockFile;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    private void cleanAtExit() {
        try {
            clean();
        } catch (IOException e) {
            System.err.println("campaign: " + e.getMessage() + "; run binnacle campaign clean to try again");
        }
    }

    /** Acquires the first free number and removes leftovers under it. */
    public static ClusterReservation acquire() throws IOException {
        for (int number = 1; number <= RESERVATIONS_MAX; number++) {
            ClusterReservation reservation = tryAcquire(number);
            if (reservation != null) {
                reservation.clean();
                Files.createDirectories(reservation.directory);
                return reservation;
            }
        }
        throw new IOException("all " + RESERVATIONS_MAX + " reservations in " + baseDirectory() + " are in use");
    }

    /** Removes resources of a reservation and returns their names. */
    public interface LeftoverCleaner {
        List<String> clean(ClusterReservation reservation) throws IOException;
    }

    /**
     * Removes the leftovers of all reservations that are not in use.
     *
     * @param cleaner removes the resources of a backend
     * @return the names of the removed items
     */
    public static List<String> cleanAll(LeftoverCleaner cleaner) throws IOException {
        List<String> removed = new ArrayList<>();
        for (int number = 1; number <= RESERVATIONS_MAX; number++) {
            if (Files.exists(lockFile(number))) {
                try (ClusterReservation reservation = tryAcquire(number)) {
                    if (reservation != null) {
                        reservation.setBackendCleaner(cleaner);
                        removed.addAll(reservation.clean());
                    }
                }
            }
        }
        return removed;
    }

    private static Path lockFile(int number) {
        return baseDirectory().resolve("slot-" + number + ".lock");
    }

    /** Each user has a folder of their own. Only root creates resources outside it. */
    private static Path baseDirectory() {
        String suffix = HostCapabilities.isRoot() ? "" : "-" + HostCapabilities.userId();
        return Path.of(System.getProperty("java.io.tmpdir"), "binnacle-campaigns" + suffix)
                .toAbsolutePath();
    }

    private static void createBaseDirectory() throws IOException {
        String remedy = "; choose another temporary folder with BINNACLE_JAVA_OPTS=-Djava.io.tmpdir=FOLDER";
        try {
            Files.createDirectories(baseDirectory());
        } catch (IOException e) {
            throw new IOException("cannot create " + baseDirectory() + remedy, e);
        }
        if (!Files.getAttribute(baseDirectory(), "unix:uid", LinkOption.NOFOLLOW_LINKS)
                .equals(HostCapabilities.userId())) {
            throw new IOException(baseDirectory() + " belongs to another user" + remedy);
        }
    }

    private static synchronized @Nullable ClusterReservation tryAcquire(int number) throws IOException {
        if (HELD_NUMBERS.contains(number)) {
            return null;
        }
        createBaseDirectory();
        FileChannel file = FileChannel.open(lockFile(number), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (file.tryLock() == null) {
            file.close();
            return null;
        }
        HELD_NUMBERS.add(number);
        return new ClusterReservation(number, baseDirectory().resolve("slot-" + number), file);
    }

    /** Counted from 1. */
    public int number() {
        return number;
    }

    /** The directory for everything that is not part of the result. */
    public Path directory() {
        return directory;
    }

    /** Frees the names of {@link #namespace}, and lets {@link #clean} remove the namespaces that get them. */
    public void claimNamespaces() throws IOException {
        Files.writeString(directory.resolve(NAMESPACES_MARK), "");
        deleteNamespaces(new ArrayList<>());
    }

    /** The name of a network namespace of this reservation. */
    public String namespace(String part) {
        return "binnacle" + number + "-" + part;
    }

    /** Sets what {@link #clean} calls first, also when the process is ended by a signal. */
    public void setBackendCleaner(LeftoverCleaner cleaner) {
        backendCleaner = cleaner;
    }

    /** Removes processes, namespaces, mounts and files of this reservation. Returns the names of the removed items. */
    public List<String> clean() throws IOException {
        List<String> removed = new ArrayList<>(backendCleaner.clean(this));
        killProcesses(removed);
        if (Files.exists(directory.resolve(NAMESPACES_MARK))) {
            deleteNamespaces(removed);
        }
        unmount(removed);
        if (Files.exists(directory)) {
            removed.add(directory.toString());
            Directories.delete(directory);
        }
        return removed;
    }

    /** Finds the members' processes by the directory in their command lines. */
    private void killProcesses(List<String> removed) {
        String directoryPrefix = directory + "/";
        ProcessHandle.allProcesses()
                .filter(process -> process.pid() != ProcessHandle.current().pid()
                        && commandLine(process).contains(directoryPrefix))
                .forEach(process -> {
                    removed.add("process " + process.pid());
                    process.destroyForcibly();
                    ProcessExit.await(process);
                });
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "cmdline"),
                    java.nio.charset.StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    private void deleteNamespaces(List<String> removed) throws IOException {
        Path names = Path.of("/run/netns");
        if (!Files.isDirectory(names)) {
            return;
        }
        List<String> namespaces;
        try (Stream<Path> each = Files.list(names)) {
            namespaces = each.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith(namespace("")))
                    .toList();
        }
        for (String name : namespaces) {
            removed.add("network namespace " + name);
            Shell.run("ip", "netns", "delete", name);
        }
    }

    private void unmount(List<String> removed) throws IOException {
        List<String> mounts = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("/proc/self/mounts"))) {
            String mountPoint = line.split(" ", -1)[1];
            if (mountPoint.startsWith(directory + "/")) {
                mounts.add(0, mountPoint);
            }
        }
        for (String mountPoint : mounts) {
            removed.add("mount " + mountPoint);
            Shell.succeeds("fsfreeze", "-u", mountPoint);
            Shell.run("umount", "-l", mountPoint);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            return; // the shutdown hook is running; the lock is released when the process ends
        }
        lockFile.close();
        HELD_NUMBERS.remove(number);
    }
}
