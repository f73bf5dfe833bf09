package dev.binnacle.harness.cluster;

import dev.binnacle.harness.host.StartedProcesses;
import dev.binnacle.local.ProcessExit;
import dev.binnacle.local.Shell;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a member: a plain directory, or a file system on a loop device that can be filled, frozen,
 * slowed down and shut down.
 */
public final class Volume {
    private static final long SIZE_BYTES = 1L << 30; // sparse: uses only the space that is written
    private static final long FREE_BYTES_WHEN_FULL = 64L << 10;
    private static final int BLOCK_BYTES = 4 << 10;
    /** Calls EXT4_IOC_SHUTDOWN with flag 2, which does not even write ext4's journal. */
    private static final String SHUTDOWN_SCRIPT =
            "open(my $d, '<', $ARGV[0]) or die $!; my $f = pack('L', 2); ioctl($d, 0x8004587d, $f) or die $!";

    /** Ends after the current freeze when it receives SIGTERM; otherwise the file system could stay frozen. */
    private static final String FREEZE_LOOP =
            "trap exit TERM; while :; do fsfreeze -f \"$0\"; sleep 0.15; fsfreeze -u \"$0\"; sleep 0.05; done";

    private final Path directory;
    private final @Nullable Path image; // null for a plain directory
    private @Nullable Process freezeLoop;
    private boolean isFrozen;

    private Volume(Path directory, @Nullable Path image) {
        this.directory = directory;
        this.image = image;
    }

    public static Volume inDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        return new Volume(directory, null);
    }

    public static Volume onLoopDevice(Path directory, Path image) throws IOException {
        Files.createDirectories(directory);
        Files.createDirectories(image.getParent());
        Shell.run("truncate", "-s", Long.toString(SIZE_BYTES), image.toString());
        // No blocks reserved for root, since members may run as root.
        Shell.run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_itable_init=1,nodiscard", image.toString());
        Volume volume = new Volume(directory, image);
        volume.mount();
        return volume;
    }

    public Path directory() {
        return directory;
    }

    /** The member's data directory. */
    public Path dataDirectory() {
        return directory.resolve("data");
    }

    private void mount() throws IOException {
        Shell.run("mount", "-o", "loop", String.valueOf(image), directory.toString());
    }

    /** A member in this JVM may leave files open or mapped when it stops. */
    private void unmount() throws IOException {
        Shell.run("umount", "--lazy", directory.toString());
    }

    /** Leaves less than 64 KiB of free space. */
    public void fill() throws IOException {
        FileStore store = Files.getFileStore(directory);
        for (int fileNumber = 0; store.getUsableSpace() >= FREE_BYTES_WHEN_FULL && fileNumber < 20; fileNumber++) {
            long size = Math.max(4096, store.getUsableSpace() - (16 << 10));
            Shell.succeeds(
                    "fallocate", "-l", Long.toString(size), ballast(fileNumber).toString());
        }
        syncBallast();
    }

    /** Like {@link #fill}, and then writes until that fails. */
    public void fillCompletely() throws IOException {
        fill();
        try (OutputStream last = new FileOutputStream(ballast(0).toFile(), true)) {
            for (long bytes = 0; bytes <= FREE_BYTES_WHEN_FULL; bytes += BLOCK_BYTES) {
                last.write(new byte[BLOCK_BYTES]);
            }
        } catch (IOException full) {
            syncBallast();
            return;
        }
        freeSpace();
        throw new IOException("the disk at " + directory + " still takes writes after it was filled");
    }

    /** Leaves at most {@code freeBytes} of free space, until {@link #freeSpace}. */
    public void limitFreeSpace(long freeBytes) throws IOException {
        long surplusBytes = Files.getFileStore(directory).getUsableSpace() - freeBytes;
        if (surplusBytes > 0) {
            Shell.run("fallocate", "-l", Long.toString(surplusBytes), ballast(0).toString());
            syncBallast();
        }
    }

    private Path ballast(int fileNumber) {
        return directory.resolve("ballast-" + fileNumber);
    }

    public boolean isFull() throws IOException {
        return Files.getFileStore(directory).getUsableSpace() < FREE_BYTES_WHEN_FULL;
    }

    public void freeSpace() throws IOException {
        for (int fileNumber = 0; fileNumber < 20; fileNumber++) {
            Files.deleteIfExists(ballast(fileNumber));
        }
        syncBallast();
    }

    /** Otherwise a power cut would undo the change, and a disk would be full although no fault says so. */
    private void syncBallast() throws IOException {
        Shell.run("sync", directory.toString());
    }

    /** Blocks all writes. */
    public void freeze() throws IOException {
        Shell.run("fsfreeze", "-f", directory.toString());
        isFrozen = true;
    }

    /** A process that writes to a frozen disk cannot even be killed. */
    public boolean isFrozen() {
        return isFrozen;
    }

    public void thaw() throws IOException {
        Shell.run("fsfreeze", "-u", directory.toString());
        isFrozen = false;
    }

    /** Freezes the file system for three quarters of the time. */
    public void slowDown() throws IOException {
        ProcessBuilder loop = new ProcessBuilder("bash", "-c", FREEZE_LOOP, directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        loop.environment().putAll(StartedProcesses.environment(directory));
        freezeLoop = loop.start();
    }

    public boolean isSlow() {
        return freezeLoop != null && freezeLoop.isAlive();
    }

    public void speedUp() {
        if (freezeLoop != null) {
            freezeLoop.destroy();
            ProcessExit.await(freezeLoop);
            freezeLoop = null;
            Shell.succeeds("fsfreeze", "-u", directory.toString()); // fails if it is not frozen at this moment
        }
    }

    /** Makes every access fail. Data that was not synced is lost. */
    public void cutPower() throws IOException {
        Shell.run("perl", "-e", SHUTDOWN_SCRIPT, directory.toString());
    }

    /** Whether a write fails. */
    public boolean isWriteFailing() {
        try {
            Path probe = directory.resolve("probe");
            Files.writeString(probe, "alive", StandardCharsets.UTF_8);
            Files.delete(probe);
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Mounts the file system again with the data that was synced. Files that are still open keep failing. */
    public void restorePower() throws IOException {
        unmount();
        mount();
        if (isWriteFailing()) {
            mountCopy();
        }
        if (isWriteFailing() && !isFull()) {
            throw new IOException("the disk at " + directory + " still fails after it was mounted again");
        }
    }

    /**
     * An open file, or another mount namespace such as that of a container, can keep the failed file system alive, and
     * a mount of the same image then gets that one again. Its last writes may come at any time, so they must not reach
     * the new one.
     */
    private void mountCopy() throws IOException {
        Path copy = Path.of(image + ".copy");
        unmount();
        Shell.run("cp", "--sparse=always", String.valueOf(image), copy.toString());
        Files.move(copy, Objects.requireNonNull(image), StandardCopyOption.REPLACE_EXISTING);
        mount();
    }

    public void close() throws IOException {
        speedUp();
        if (image != null) {
            Shell.succeeds("fsfreeze", "-u", directory.toString());
            unmount();
            Files.deleteIfExists(image);
        }
    }
}
