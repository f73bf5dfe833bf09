package dev.binnacle.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.journal.JournaledBackend;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.backup.ship.BackupSource;
import dev.binnacle.backup.ship.Shipper;
import dev.binnacle.backup.ship.ShippingClock;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.backup.ship.ShippingStatus;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/** One run of a member with a shipper, in virtual time. It leads unless it is told to follow. */
final class TestStore implements BackupSource {
    private static final long APPLY_MS = 20;

    private final VirtualTime time;
    private final long id;
    private final ShippingSetup setup;
    private final MemoryBackend database;
    private final ChangeJournal journal;
    private final KeySpace keySpace;
    private final Shipper shipper;
    private Set<Long> writerIds;
    private @Nullable TestStore leader;
    private boolean isRestored;
    private long clockErrorMs;
    private long nextRoundMs;

    TestStore(VirtualTime time, long id, ShippingSetup setup) {
        this(time, id, setup, new MemoryBackend(), 0);
    }

    private TestStore(VirtualTime time, long id, ShippingSetup setup, MemoryBackend database, long clockErrorMs) {
        this.time = time;
        this.id = id;
        this.setup = setup;
        this.database = database;
        this.clockErrorMs = clockErrorMs;
        writerIds = Set.of(id);
        journal = new ChangeJournal(setup.policy().journalBytesMax());
        keySpace = JournaledBackend.openKeySpace(database, journal, StoreConfig.DEFAULT);
        journal.add(point().with(Point.Timing.LATE), time.nowMs());
        shipper = new Shipper(
                this,
                setup,
                new ShippingClock(time::nowMs, this::wallTimeMs),
                Runnable::run,
                new Random(id + time.nowMs()));
    }

    /** The next run on the same data, as after a kill. */
    TestStore restart() {
        return restart(setup, clockErrorMs);
    }

    TestStore restart(ShippingSetup newSetup, long newClockErrorMs) {
        TestStore next = new TestStore(time, id, newSetup, database, newClockErrorMs);
        next.isRestored = isRestored;
        next.writerIds = writerIds;
        return next;
    }

    /** One of several alternative next runs, which must not change the data. */
    TestStore restartIn(VirtualTime otherTime, ShippingSetup newSetup) {
        return new TestStore(otherTime, id, newSetup, database, 0);
    }

    /** A new cluster with the state of a backup. */
    static TestStore restored(VirtualTime time, long id, ShippingSetup setup, Replay replay, long clockErrorMs)
            throws IOException {
        MemoryBackend database = new MemoryBackend();
        database.markApplied(replay.passOn(new StateBuilder(database)).index(), 1);
        TestStore store = new TestStore(time, id, setup, database, clockErrorMs);
        store.markRestored();
        return store;
    }

    private long wallTimeMs() {
        return time.nowMs() + clockErrorMs;
    }

    private Point point() {
        return new Point(keySpace.appliedIndex(), revision(), wallTimeMs());
    }

    long revision() {
        return keySpace.view().revision();
    }

    View view() {
        return keySpace.view();
    }

    long nowMs() {
        return time.nowMs();
    }

    ShippingSetup setup() {
        return setup;
    }

    Shipper shipper() {
        return shipper;
    }

    ShippingStatus status() {
        return shipper.status();
    }

    void markRestored() {
        isRestored = true;
    }

    void follow(TestStore other) {
        leader = other;
        writerIds = Set.of(id, other.id);
    }

    void setClockError(long errorMs) {
        clockErrorMs = errorMs;
    }

    void skip(long durationMs) {
        time.advanceTo(time.nowMs() + durationMs);
    }

    void apply(Command command) {
        skip(APPLY_MS);
        applyAtOnce(command, Point.Timing.EXACT);
    }

    void applyAtOnce(Command command, Point.Timing timing) {
        keySpace.apply(keySpace.appliedIndex() + 1, 1, command);
        keySpace.compactStep(1_000_000);
        database.flush();
        journal.add(point().with(timing), time.nowMs());
    }

    static Command putOf(String key, String value) {
        return new TxnOp.Put(key.getBytes(UTF_8), value.getBytes(UTF_8), 0, false, false, false);
    }

    void put(String key, String value) {
        apply(putOf(key, value));
    }

    /** Runs the shipper for this long. */
    void ship(int seconds) {
        shipUntil(List.of(this), time.nowMs() + 1000L * seconds);
    }

    /** Runs the shippers of these members side by side, each with the pauses that it asks for. */
    static void shipUntil(List<TestStore> members, long endMs) {
        VirtualTime time = members.get(0).time;
        while (time.nowMs() < endMs) {
            long nextMs = endMs;
            for (TestStore member : members) {
                if (member.nextRoundMs <= time.nowMs()) {
                    member.nextRoundMs =
                            time.nowMs() + Math.max(1, member.shipper.round().toMillis());
                }
                nextMs = Math.min(nextMs, member.nextRoundMs);
            }
            time.advanceTo(nextMs);
        }
    }

    /** Runs only the rounds that the shipper asks for in less than a second, so that long times pass quickly. */
    void shipOnce() {
        for (long pauseMs = shipper.round().toMillis();
                pauseMs < 1000;
                pauseMs = shipper.round().toMillis()) {
            skip(1);
        }
    }

    @Override
    public Identity identity() {
        return new Identity(7, false, id, writerIds, isRestored);
    }

    @Override
    public ChangeJournal journal() {
        return journal;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public boolean isLeader() {
        return leader == null;
    }

    @Override
    public CompletableFuture<byte[]> askLeader() {
        return CompletableFuture.completedFuture(leader == null ? new byte[0] : leader.shipper.report());
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        return CompletableFuture.completedFuture(keySpace.appliedIndex());
    }

    @Override
    public CompletableFuture<Snapshot> openSnapshot() {
        return CompletableFuture.completedFuture(new Snapshot(point(), new MemoryStateCopy(database)));
    }

    @Override
    public Optional<StateHash> hash() {
        return StateHash.of(keySpace.view(), wallTimeMs());
    }

    @Override
    public long sizeBytes() {
        return 0;
    }
}
