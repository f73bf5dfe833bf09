package dev.binnacle.server;

import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.DataDirOwner;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A member that root starts on the data dir of another user, such as that of the service, gives that user its new
 * files. RocksDB creates files on its own threads, so a timer does this.
 */
final class RunAsRoot {
    private static final long INTERVAL_MS = 250;

    private RunAsRoot() {}

    /** Returns a last step for a member that closes its files while the JVM is already shutting down. */
    static Runnable keepOwnerOf(DataDir dataDir) {
        DataDirOwner owner = new DataDirOwner(dataDir);
        if (!owner.isOtherUser()) {
            return () -> {};
        }
        var _ = Executors.newSingleThreadScheduledExecutor(task -> {
                    Thread thread = new Thread(task, "file-owner");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(owner::giveFiles, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);

        Runtime.getRuntime().addShutdownHook(new Thread(owner::giveFiles, "file-owner"));
        return owner::giveFiles;
    }
}
