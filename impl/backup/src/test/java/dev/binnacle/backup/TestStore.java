package dev.binnacle.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.journal.JournaledBackend;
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
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.Snapshot;

/** A store of one member with a shipper, on a clock that the test advances. */
final class TestStore implements BackupSource, AutoCloseable {
    static final long START_MS = 1_800_000_000_000L;

    private final long id;
    private final ChangeJournal journal;
    private final RocksBackend database;
    private final KeySpace keySpace;
    private final Shipper shipper;
    private boolean isRestored;
    private long nowMs = START_MS;

    TestStore(Path directory, long id, ShippingSetup setup) {
        this.id = id;
        journal = new ChangeJournal(setup.policy().journalBytesMax());
        database = RocksBackend.open(directory, BackendConfig.DEFAULT);
        keySpace = JournaledBackend.openKeySpace(database, journal, StoreConfig.DEFAULT);
        journal.add(point(), nowMs);
        shipper = new Shipper(this, setup, new ShippingClock(() -> nowMs, () -> nowMs), Runnable::run, new Random(id));
    }

    private Point point() {
        return new Point(keySpace.appliedIndex(), revision(), nowMs);
    }

    long revision() {
        return keySpace.view().revision();
    }

    View view() {
        return keySpace.view();
    }

    long nowMs() {
        return nowMs;
    }

    ShippingStatus status() {
        return shipper.status();
    }

    void markRestored() {
        isRestored = true;
    }

    void skip(long durationMs) {
        nowMs += durationMs;
    }

    void apply(Command command) {
        keySpace.apply(keySpace.appliedIndex() + 1, 1, command);
        keySpace.compactStep(1_000_000);
        nowMs += 20;
        journal.add(point(), nowMs);
    }

    void put(String key, String value) {
        apply(new TxnOp.Put(key.getBytes(UTF_8), value.getBytes(UTF_8), 0, false, false, false));
    }

    /** Runs the shipper for this long. */
    void ship(int seconds) {
        long endMs = nowMs + 1000L * seconds;
        while (nowMs < endMs) {
            nowMs += Math.max(1, shipper.round().toMillis());
        }
    }

    @Override
    public Identity identity() {
        return new Identity(7, false, id, Set.of(id), isRestored);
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
        return true;
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        return CompletableFuture.completedFuture(keySpace.appliedIndex());
    }

    @Override
    public CompletableFuture<Snapshot> openSnapshot() {
        return CompletableFuture.completedFuture(
                new Snapshot(point(), database.openState().join()));
    }

    @Override
    public Optional<StateHash> hash() {
        return StateHash.of(keySpace.view(), nowMs);
    }

    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public void close() {
        database.close();
    }
}
