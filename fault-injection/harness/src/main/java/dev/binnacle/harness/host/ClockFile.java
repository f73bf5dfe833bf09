package dev.binnacle.harness.host;

import dev.binnacle.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The file from which libfaketime takes the error of a member's wall clock.
 *
 * @param directory that of the cluster
 */
public record ClockFile(Path directory, String member) {
    private static final String READ_TIME = "lastAccessTime";
    private static final FileTime NEVER = FileTime.fromMillis(0);

    /** Why {@link #hasBeenRead} cannot work in the temporary folder, if it cannot. */
    public static Optional<String> unobservableReason() {
        try {
            ClockFile probe = new ClockFile(Files.createTempDirectory("binnacle-clock"), "probe");
            try {
                Files.readString(probe.create().path());
                return probe.hasBeenRead()
                        ? Optional.empty()
                        : Optional.of("the temporary folder is mounted with noatime, so nothing would show that a node"
                                + " reads its clock; name another, such as -Djava.io.tmpdir=/dev/shm");
            } finally {
                Directories.delete(probe.directory());
            }
        } catch (IOException e) {
            return Optional.of("the temporary folder takes no file for a clock: " + e);
        }
    }

    private Path path() {
        return directory.resolve("clocks").resolve(member);
    }

    /** A new clock is right. */
    public ClockFile create() throws IOException {
        if (!Files.exists(path())) {
            Files.createDirectories(path().getParent());
            setOffset(0);
        }
        return this;
    }

    /** The environment of a process whose wall clock follows this file. */
    public Map<String, String> environment() throws IOException {
        create();
        return HostCapabilities.fakeTimeEnvironment(
                HostCapabilities.fakeTimeLibrary().orElseThrow(), path());
    }

    /** The member may read the file at any time, so it is replaced in one step. */
    public void setOffset(long offsetNs) throws IOException {
        Path next = path().resolveSibling(member + ".next");
        Files.writeString(next, String.format(Locale.ROOT, "%+.3f", offsetNs / 1e9));
        Files.setAttribute(next, READ_TIME, NEVER);
        Files.move(next, path(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** libfaketime removes its shared memory only when the first process that has loaded it ends in an orderly way. */
    public static void removeLeftoversOf(long pid) throws IOException {
        Files.deleteIfExists(Path.of("/dev/shm", "faketime_shm_" + pid));
        Files.deleteIfExists(Path.of("/dev/shm", "sem.faketime_sem_" + pid));
    }

    /** Whether some process has read the current offset. */
    public boolean hasBeenRead() throws IOException {
        return !Files.getAttribute(path(), READ_TIME).equals(NEVER);
    }
}
