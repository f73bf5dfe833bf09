package dev.binnacle.backup.console;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.location.Retries;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.StateFinder;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A backup that a command reads, with the threads for that. */
public final class OpenBackup implements AutoCloseable {
    /** The description of the option {@code --backup-key-file}. */
    public static final String KEY_FILE_HELP = "Key of an encrypted backup (default: $ETCD_BACKUP_KEY_FILE).";

    /** The description of the option {@code --timeline}. */
    public static final String TIMELINE_HELP = "Timeline of the backup, if several have that point.";

    /** The description of the option {@code --retry-for}. */
    public static final String RETRY_HELP =
            "How long a request to the backup is repeated while it fails (default: 5m).";

    private static final Duration RETRY_LIMIT = Duration.ofMinutes(5);
    private static final int THREAD_COUNT = 8;

    private final BackupTarget target;
    private final List<BackupKey> keys;
    private final ExecutorService threads;
    private final ReadOptions options;
    private final PrintStream messages;

    /**
     * @param keyFile empty for that of the variable that members read, too
     * @param progress gets a line now and then while files are read, and warnings
     */
    public OpenBackup(String url, String keyFile, PrintStream progress) throws IOException {
        this(urlOf(url), List.of(keyOf(keyFile)), RETRY_LIMIT, progress);
    }

    /**
     * @param keys at least one
     * @param retryLimit how long each request is repeated after errors that may pass
     */
    public OpenBackup(BackupUrl url, List<BackupKey> keys, Duration retryLimit, PrintStream progress) {
        LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        this.keys = List.copyOf(keys);
        messages = progress;
        target = url.open(
                System.getenv(),
                retryLimit.isZero() ? Retries.NONE : new ConsoleRetries(retryLimit, progress, clockMs, Thread::sleep));
        threads = Executors.newFixedThreadPool(
                THREAD_COUNT, Thread.ofPlatform().daemon().name("backup-reader").factory());
        options = new ReadOptions(threads, new ConsoleProgress(progress, clockMs));
    }

    public static BackupKey keyOf(String file) throws IOException {
        return BackupKey.read(file.isEmpty() ? System.getenv().getOrDefault("ETCD_BACKUP_KEY_FILE", "") : file);
    }

    /** Whether the argument is the URL of a backup, or the path of a directory with one. */
    public static boolean isBackup(String argument) {
        return BackupUrl.isUrl(argument) || new File(argument, "timelines").isDirectory() || hasTimeline(argument);
    }

    private static boolean hasTimeline(String directory) {
        String[] names = new File(directory).list((parent, name) -> Timeline.isName(name));
        return names != null && names.length > 0;
    }

    /** On the command line, a directory may also have a relative path. */
    public static BackupUrl urlOf(String argument) throws IOException {
        try {
            return BackupUrl.parse(argument.contains(":/") ? argument : new File(argument).getAbsolutePath());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** In the zone of this machine, unless the text has one. */
    public static Instant timeOf(String option, String text) throws IOException {
        try {
            return Times.parse(text, Instant.now(), ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw new IOException(option + ": " + e.getMessage(), e);
        }
    }

    /** @param text of the option {@code --retry-for}; empty for the default */
    public static Duration retryLimitOf(String text) throws IOException {
        try {
            return text.isEmpty()
                    ? RETRY_LIMIT
                    : text.equals("0") ? Duration.ZERO : Times.parseDuration(text, Duration.ZERO);
        } catch (IllegalArgumentException e) {
            throw new IOException("--retry-for: " + e.getMessage(), e);
        }
    }

    public BackupTarget target() {
        return target;
    }

    /** The first of the given keys. */
    public BackupKey key() {
        return keys.get(0);
    }

    public ReadOptions options() {
        return options;
    }

    public Catalog readCatalog() throws IOException {
        return Catalog.read(target, keys);
    }

    /** Finds a state, and prints the warnings about it. */
    public Replay find(Catalog catalog, Moment moment, String timeline) throws IOException {
        StateFinder.Found found = StateFinder.find(catalog, moment, timeline, System.currentTimeMillis(), options);
        found.warnings().forEach(warning -> messages.println("warning: " + warning));
        return found.replay();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        target.close();
    }
}
