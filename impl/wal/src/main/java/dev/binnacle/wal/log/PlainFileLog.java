package dev.binnacle.wal.log;

import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalStorage;

/**
 * The log on plain preallocated files. The simulation runs on it, and tests and benchmarks compare Chronicle Queue with
 * it.
 */
public final class PlainFileLog {
    /** Not random, so that a simulation can be repeated. */
    private static final long SALT = 0x5A17_0F7E_57ED_1065L;

    private PlainFileLog() {}

    /**
     * Opens the log in {@code config.directory()}, or creates it if there is none. When this returns, all recovered
     * records are durable and {@link WriteAheadLog#recovered()} returns them.
     *
     * @throws WalException if the directory is locked, belongs to another member, is damaged, or cannot be read and
     *     written
     */
    public static WriteAheadLog open(WalConfig config, WalStorage storage) {
        return LogDamagedException.ifSeenTwice(() ->
                new LogOpener(config, storage, new PlainSegmentFiles(config, storage), "plain", () -> SALT).open());
    }
}
