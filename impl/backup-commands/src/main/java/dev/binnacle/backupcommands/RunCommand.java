package dev.binnacle.backupcommands;

import dev.binnacle.backup.console.OpenBackup;
import dev.binnacle.backup.console.Times;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RefusedTargetException;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.Shipper;
import dev.binnacle.backup.ship.ShippingClock;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.backupcommands.etcd.EtcdSource;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.inspect.ConnectionOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code binnacle backup run}. */
@Command(
        name = "run",
        sortOptions = false,
        description = "Writes a continuous backup of a cluster of etcd 3.4 to 3.7, until it is stopped.")
final class RunCommand extends BackupTask {
    private static final long LAST_ROUND_TIMEOUT_MS = 5_000;

    /** The last file of a cluster that was just stopped makes its timeline look busy for some seconds. */
    private static final int REFUSALS_MAX = 8;

    @Option(
            names = "--backup-retention",
            paramLabel = "<duration>",
            description = "How far back every moment stays restorable (default: 14d).")
    private @Nullable String retention;

    @Option(
            names = "--backup-base-interval",
            paramLabel = "<duration>",
            description = "Time between two snapshots (default: 6h).")
    private @Nullable String baseInterval;

    @Option(
            names = "--backup-interval",
            paramLabel = "<duration>",
            description = "Time between two files of changes (default: 1s).")
    private @Nullable String interval;

    @Option(
            names = "--backup-keep-daily",
            paramLabel = "<n>",
            description = "Number of days whose first snapshot is kept beyond the retention.")
    private int dailyCount;

    @Option(
            names = "--backup-keep-weekly",
            paramLabel = "<n>",
            description = "Number of weeks whose first snapshot is kept beyond the retention.")
    private int weeklyCount;

    @Option(
            names = "--backup-keep-monthly",
            paramLabel = "<n>",
            description = "Number of months whose first snapshot is kept beyond the retention.")
    private int monthlyCount;

    @Option(
            names = "--new-timeline",
            description = "The cluster was restored, and may go on at the URL of the former one.")
    private boolean isRestored;

    @Option(names = "--listen-metrics", paramLabel = "<host:port>", description = "Serve /metrics at this address.")
    private @Nullable String metricsAddress;

    @ArgGroup(exclusive = false, heading = "%nConnection, also from the variables ETCDCTL_...:%n")
    private ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private EncryptionOptions encryption = new EncryptionOptions();

    @Override
    OpenBackup open(BackupUrl url, List<BackupKey> keys, PrintStream err) throws IOException {
        if (keys.size() > 1) {
            throw new IOException("a backup is written with one key; give --backup-key-file once");
        }
        return new OpenBackup(encryption.applyTo(url), keys, Duration.ZERO, err); // the shipper tries again itself
    }

    @Override
    int run(OpenBackup backup, PrintStream out, PrintStream err) throws IOException, InterruptedException {
        ShippingPolicy policy = policy();
        ShippingClock clock =
                new ShippingClock(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), System::currentTimeMillis);
        LogSetup.apply(new MemberConfig.LogSettings("info", false, List.of("stderr"), Optional.empty()));
        ExecutorService slowThread = Executors.newSingleThreadExecutor();
        try (EtcdSource source = EtcdSource.connect(
                connection.client(System.getenv(), null),
                new ChangeJournal(policy.journalBytesMax()),
                clock,
                isRestored,
                slowThread)) {
            Shipper shipper = new Shipper(
                    source,
                    new ShippingSetup(backup.target(), backup.key(), policy, KnownTimeline.inMemory()),
                    clock,
                    slowThread,
                    new SecureRandom());
            if (metricsAddress != null) {
                MetricsPort.open(metricsAddress, shipper.status(), source::silentSeconds);
            }
            ship(shipper, source);
            return ExitCodes.SUCCESS;
        } finally {
            slowThread.shutdownNow();
        }
    }

    private static void ship(Shipper shipper, EtcdSource source) throws IOException, InterruptedException {
        CountDownLatch stop = new CountDownLatch(1);
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            stopped.completeOnTimeout(false, LAST_ROUND_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
        }));
        try {
            int refusalCount = 0;
            while (!stop.await(shipper.round().toMillis(), TimeUnit.MILLISECONDS)) {
                source.beginOtherHistory(shipper::leaveTimeline);
                // A target that has lost the timeline may be mounted again, so that is only an error in the log.
                Optional<RefusedTargetException> refusal =
                        shipper.status().refusal().filter(each -> each.reason() != RefusedTargetException.Reason.LOST);
                refusalCount = refusal.isPresent() ? refusalCount + 1 : 0;
                if (refusal.isPresent() && refusalCount == REFUSALS_MAX) {
                    throw refusal.get();
                }
            }
            shipper.lastRound();
        } finally {
            shipper.close();
            stopped.complete(true);
        }
    }

    private ShippingPolicy policy() throws IOException {
        if (dailyCount < 0 || weeklyCount < 0 || monthlyCount < 0) {
            throw new IOException("the number of daily, weekly or monthly snapshots cannot be negative");
        }
        Duration window = durationOf(
                "--backup-retention", retention, RetentionPolicy.DEFAULT.window(), ShippingPolicy.DURATION_MIN);
        return ShippingPolicy.of(
                durationOf("--backup-interval", interval, ShippingPolicy.INTERVAL, ShippingPolicy.INTERVAL_MIN),
                durationOf(
                        "--backup-base-interval",
                        baseInterval,
                        ShippingPolicy.BASE_INTERVAL,
                        ShippingPolicy.DURATION_MIN),
                new RetentionPolicy(window, dailyCount, weeklyCount, monthlyCount),
                Runtime.getRuntime().maxMemory());
    }

    private static Duration durationOf(String option, @Nullable String text, Duration fallback, Duration minimum)
            throws IOException {
        try {
            return text == null ? fallback : Times.parseDuration(text, minimum);
        } catch (IllegalArgumentException e) {
            throw new IOException(option + ": " + e.getMessage(), e);
        }
    }
}
