package dev.binnacle.inspect.source;

import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A state of a continuous backup as the buckets of etcd. Each pass reads the files again, so that it needs no disk. */
final class BackupBuckets implements BucketSource {
    private final Replay replay;
    private final Consumer<Point> onTime;
    private @Nullable Map<String, Map<byte[], byte[]>> tables;

    /** @param onTime gets each point once */
    BackupBuckets(Replay replay, Consumer<Point> onTime) {
        this.replay = replay;
        this.onTime = onTime;
    }

    /** The history reaches back to the base, whatever was compacted later. */
    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        if (bucket.equals(Table.META.bucket())) {
            visitor.visit(
                    EtcdRecordCodec.text(TableChange.COMPACTION),
                    EtcdRecordCodec.revisionKey(replay.base().compactRevision(), 0, false));
        } else if (bucket.equals(EtcdRecordCodec.RECORDS)) {
            read(visitor);
        } else {
            Map<String, Map<byte[], byte[]>> all = tables != null ? tables : read((key, value) -> {});
            for (var entry : all.getOrDefault(bucket, Map.of()).entrySet()) {
                visitor.visit(entry.getKey(), entry.getValue());
            }
        }
    }

    private Map<String, Map<byte[], byte[]>> read(Visitor ofRecords) throws IOException {
        Map<String, Map<byte[], byte[]>> found = new HashMap<>();
        boolean isFirstPass = tables == null;
        replay.passOn(new EffectVisitor() {
            @Override
            public void onRecord(int sub, MvccKeyValue record) throws IOException {
                ofRecords.visit(
                        EtcdRecordCodec.revisionKey(record.modRevision(), sub, EtcdRecordCodec.isTombstone(record)),
                        EtcdRecordCodec.encodeKeyValue(record));
            }

            @Override
            public void onTableChange(TableChange change) {
                found.computeIfAbsent(change.table().bucket(), table -> new TreeMap<>(Arrays::compareUnsigned))
                        .compute(change.key(), (key, before) -> change.value());
            }

            @Override
            public void onPoint(Point point) {
                if (isFirstPass) {
                    onTime.accept(point);
                }
            }
        });
        tables = found;
        return found;
    }

    @Override
    public void close() {}
}
