package dev.binnacle.backend;

import dev.binnacle.statemachine.file.DurableFiles;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Opens backends whose group commits wait for the test's permission or fail on request. */
public final class CommitControl implements AutoCloseable {
    private static final int UNLIMITED = 1 << 20;

    private final Semaphore permits;
    private final Semaphore arrivals = new Semaphore(0);
    private volatile @Nullable RuntimeException failure;

    private CommitControl(int permits) {
        this.permits = new Semaphore(permits);
    }

    public static CommitControl allowing() {
        return new CommitControl(UNLIMITED);
    }

    static CommitControl holding() {
        return new CommitControl(0);
    }

    public RocksBackend openBackend(Path directory, BackendConfig config) {
        return RocksBackend.open(config, new Database(directory, config, DurableFiles.DISK) {
            @Override
            EntryBoundary commit(EntryBoundary from, EntryBoundary target) {
                awaitPermit();
                return super.commit(from, target);
            }

            @Override
            void flush() {
                throwIfFailing();
                super.flush();
            }
        });
    }

    private void awaitPermit() {
        arrivals.release();
        permits.acquireUninterruptibly();
        throwIfFailing();
    }

    private void throwIfFailing() {
        RuntimeException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
    }

    /** Waits until the commit thread has started a commit. */
    void awaitCommit() {
        arrivals.acquireUninterruptibly();
    }

    void allow() {
        permits.release(UNLIMITED);
    }

    /** Allows all commits: a backend whose commits are held cannot be closed. */
    @Override
    public void close() {
        allow();
    }

    public void succeedFromNowOn() {
        failure = null;
    }

    public void fillDisk() {
        failFromNowOn(new DiskFullException("No space left on device", false, null));
    }

    public void failFromNowOn(RuntimeException cause) {
        failure = cause;
    }
}
