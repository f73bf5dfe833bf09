package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.QueuedExecutor;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.location.RecordingTarget;
import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A member whose changes, clocks and answers a test sets by hand. It begins as a leader at index 1. */
final class TestMember implements BackupSource {
    static final long HOUR_MS = 3_600_000;

    /** An idle store gets a base every four hours. */
    static final ShippingPolicy POLICY = policyOf(1_000, 1_000, 1 << 20);

    /** The monotonic clock may have any origin. */
    private static final long ORIGIN_MS = -900_000_000_000L;

    // The test owns all of these.
    long elapsedMs;
    long clockErrorMs;
    boolean isLeader = true;
    boolean isReady = true;
    boolean isCurrent = true;
    long sizeBytes;
    Identity identity = new Identity(7, false, 1, Set.of(1L), false);
    CompletableFuture<byte[]> answer = completedFuture(new byte[0]);
    CompletableFuture<Long> read = new CompletableFuture<>();

    @Nullable
    CompletableFuture<Snapshot> snapshot;

    boolean hasHash = true;
    int questionCount;
    int readCount;
    int openedCount;
    int closedCount;
    int hashCount;

    final ShippingClock clock = new ShippingClock(() -> ORIGIN_MS + elapsedMs, () -> trueTimeMs() + clockErrorMs);
    final RecordingTarget target = new RecordingTarget(this::trueTimeMs);
    final QueuedExecutor executor = new QueuedExecutor();

    private final ChangeJournal journal = new ChangeJournal(10_000);
    private Point newest = pointAt(1, 0);

    TestMember() {
        journal.reset(1, 1, null);
        journal.add(newest, ORIGIN_MS);
    }

    static ShippingPolicy policyOf(long intervalMs, int partBytes, long journalBytesMax) {
        RetentionPolicy retention = RetentionPolicy.of(Duration.ofHours(8));
        return new ShippingPolicy(
                Duration.ofMillis(intervalMs), Duration.ofHours(1), retention, partBytes, journalBytesMax, 200);
    }

    static ShippingPolicy policyOf(RetentionPolicy retention) {
        return new ShippingPolicy(Duration.ofSeconds(1), Duration.ofHours(1), retention, 1_000, 1 << 20, 200);
    }

    private long trueTimeMs() {
        return START_MS + elapsedMs;
    }

    ShippingContext context() {
        return context(POLICY);
    }

    ShippingContext context(ShippingPolicy policy) {
        return context(new ShippingSetup(target, BackupKey.NONE, policy, KnownTimeline.inMemory()));
    }

    ShippingContext context(ShippingSetup setup) {
        return new ShippingContext(this, setup, clock, new Random(Seeds.of(1)), new ClockedTarget(target, clock));
    }

    /** The random part of its time until it takes over is half a second. */
    Shipper shipper(ShippingPolicy policy) {
        Random random = new Random(Seeds.of(1));
        RandomGenerator fixedWaits = new RandomGenerator() {
            @Override
            public long nextLong() {
                return random.nextLong();
            }

            @Override
            public int nextInt(int bound) {
                return bound / 2;
            }
        };
        return new Shipper(this, context(policy).setup(), clock, executor, fixedWaits);
    }

    void skip(long durationMs) {
        elapsedMs += durationMs;
    }

    Point newest() {
        return newest;
    }

    /** Applies the next revision. It takes no time, so the journal may drop the point before. */
    Point apply() {
        newest = new Point(newest.index() + 1, newest.revision() + 1, clock.wallTimeMs());
        journal.keep(0, recordOf(newest.revision()));
        journal.add(newest, clock.nowMs());
        return newest;
    }

    /** Applies revisions a second apart. */
    Point applyThrough(long index) {
        while (newest.index() < index) {
            skip(1_000);
            apply();
        }
        return newest;
    }

    /** Gets a later state without the changes that lead to it, as from a snapshot of the leader. */
    Point jumpTo(long index) {
        newest = new Point(index, index, clock.wallTimeMs());
        journal.reset(index, index, null);
        journal.add(newest, clock.nowMs());
        return newest;
    }

    /** It has one piece for each record. */
    Snapshot snapshotAt(Point point) {
        return new Snapshot(point, new StateCopy() {
            private long revision = 1;

            @Override
            public boolean readNext(Visitor visitor) throws IOException {
                if (revision < point.revision()) {
                    visitor.onRecord(0, recordOf(++revision));
                }
                return revision < point.revision();
            }

            @Override
            public void close() {
                closedCount++;
            }
        });
    }

    private Point now() {
        return new Point(newest.index(), newest.revision(), clock.wallTimeMs());
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public ChangeJournal journal() {
        return journal;
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public boolean isLeader() {
        return isLeader;
    }

    @Override
    public boolean isCurrent() {
        return isCurrent;
    }

    @Override
    public CompletableFuture<byte[]> askLeader() {
        questionCount++;
        return answer;
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        readCount++;
        return read;
    }

    @Override
    public CompletableFuture<Snapshot> openSnapshot() {
        openedCount++;
        return snapshot != null ? snapshot : completedFuture(snapshotAt(now()));
    }

    @Override
    public Optional<StateHash> hash() {
        hashCount++;
        return hasHash ? Optional.of(new StateHash(now(), -1, 1, 2)) : Optional.empty();
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }
}
