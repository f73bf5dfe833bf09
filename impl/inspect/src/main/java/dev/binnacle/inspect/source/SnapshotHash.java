package dev.binnacle.inspect.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Verifies the hash at the end of a snapshot on a thread of its own, while the snapshot is read. */
final class SnapshotHash {
    static final int SIZE_BYTES = 32;
    /** A database has whole pages. With a hash at its end, its size is not a multiple of a page. */
    private static final int PAGE_BYTES_MIN = 512;

    private static final int BUFFER_BYTES = 1 << 20;

    private final FutureTask<Boolean> verification;

    private SnapshotHash(Path file, long databaseBytes) {
        verification = new FutureTask<>(() -> isCorrect(file, databaseBytes));
        Thread.ofPlatform().daemon().name("inspect-hash").start(verification);
    }

    static boolean isAtEndOf(long fileBytes) {
        return fileBytes % PAGE_BYTES_MIN == SIZE_BYTES;
    }

    static SnapshotHash start(Path file, long databaseBytes) {
        return new SnapshotHash(file, databaseBytes);
    }

    private static boolean isCorrect(Path file, long databaseBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[BUFFER_BYTES];
            long remaining = databaseBytes;
            while (remaining > 0 && !Thread.currentThread().isInterrupted()) {
                int count = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining));
                hash.update(buffer, 0, count);
                remaining -= count;
            }
            return Arrays.equals(hash.digest(), in.readNBytes(SIZE_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** Waits for the result; throws if the hash is wrong. */
    void check() throws IOException {
        try {
            if (!verification.get()) {
                throw new IOException("it is damaged: the hash at its end does not match; use another copy");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | CancellationException e) {
            throw new IOException("its hash cannot be computed: " + e.getMessage(), e);
        }
    }

    void close() {
        verification.cancel(true);
    }
}
