package dev.binnacle.backup.ship;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.EffectCodec;
import dev.binnacle.backup.format.EffectWriter;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Writes one base, a piece with each task of its executor. */
final class BaseUpload implements StateCopy.Visitor {
    private final BackupSource.Snapshot snapshot;
    private final EffectWriter writer;
    private final Executor executor;
    private final CompletableFuture<BackupFile.Base> result = new CompletableFuture<>();
    private long compactRevision;

    private BaseUpload(
            ShippingContext context, TimelineFolder folder, BackupSource.Snapshot snapshot, Executor executor) {
        this.snapshot = snapshot;
        this.executor = executor;
        this.writer = new EffectWriter(
                folder, snapshot.point().index(), context.policy().partBytes(), new EffectCodec(), context.random());
    }

    /** Closes the snapshot in the end. Cancelling the result ends the upload. */
    static CompletableFuture<BackupFile.Base> start(
            ShippingContext context, TimelineFolder folder, BackupSource.Snapshot snapshot, Executor executor) {
        BaseUpload upload = new BaseUpload(context, folder, snapshot, executor);
        executor.execute(upload::step);
        return upload.result;
    }

    private void step() {
        try {
            if (result.isCancelled()) {
                throw new IOException("the base is no longer needed");
            }
            if (snapshot.contents().readNext(this)) {
                executor.execute(this::step);
                return;
            }
            snapshot.contents().close();
            BackupFile.Base base = new BackupFile.Base(snapshot.point(), writer.sizeBytes(), compactRevision);
            writer.finish(base);
            result.complete(base);
        } catch (IOException | RuntimeException e) {
            snapshot.contents().close();
            writer.discard(e);
            result.completeExceptionally(e);
        }
    }

    @Override
    public void onRecord(int sub, MvccKeyValue record) throws IOException {
        writer.onRecord(sub, record);
    }

    @Override
    public void onEntry(Table table, byte[] key, byte[] value) throws IOException {
        if (TableChange.isInBase(table, key)) {
            writer.onTableChange(
                    new TableChange(snapshot.point().index(), snapshot.point().revision(), table, key, value));
            if (table == Table.META) {
                compactRevision = Math.max(compactRevision, EtcdRecordCodec.mainRevision(value));
            }
        }
    }
}
