package dev.binnacle.etcd.shapes;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.RecordHead;
import dev.binnacle.store.storage.StorageBackend;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Like a database on disk, it takes no heap for a record, and each read allocates. All values consist of zeros. */
final class FlatBackend implements StorageBackend {
    private static final int RECORD_COUNT_MAX = 1 << 15;

    private final MemoryBackend tables = new MemoryBackend();
    private final ByteBuffer heads = ByteBuffer.allocate(16 << 20);
    private final long[] positions = new long[RECORD_COUNT_MAX];
    private final int[] offsets = new int[RECORD_COUNT_MAX];
    private final BitSet removed = new BitSet(RECORD_COUNT_MAX);
    private int count;

    private int slotOf(long main, int sub) {
        return Arrays.binarySearch(positions, 0, count, (main << Integer.SIZE) | sub);
    }

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        positions[count] = (main << Integer.SIZE) | sub;
        offsets[count++] = heads.position();
        heads.putInt(record.key().length)
                .put(record.key())
                .putLong(record.createRevision())
                .putLong(main)
                .putLong(record.version())
                .putInt(record.value().length)
                .putLong(record.lease());
    }

    private RecordHead headAt(int slot) {
        ByteBuffer head = heads.duplicate().position(offsets[slot]);
        byte[] key = new byte[head.getInt()];
        head.get(key);
        return new RecordHead(key, head.getLong(), head.getLong(), head.getLong(), head.getInt(), head.getLong());
    }

    private static MvccKeyValue recordOf(RecordHead head) {
        return new MvccKeyValue(
                head.key(),
                head.createRevision(),
                head.modRevision(),
                head.version(),
                new byte[head.valueSizeBytes()],
                head.lease());
    }

    @Override
    public void remove(long main, int sub) {
        removed.set(slotOf(main, sub));
    }

    @Override
    public @Nullable MvccKeyValue read(long main, int sub) {
        int slot = slotOf(main, sub);
        return slot < 0 || removed.get(slot) ? null : recordOf(headAt(slot));
    }

    @Override
    public PinnedRecords pinRecords() {
        return (mains, subs, buffer) -> IntStream.range(0, mains.length)
                .mapToObj(i -> KeyValueSlice.of(recordOf(headAt(slotOf(mains[i], subs[i])))))
                .toArray(KeyValueSlice[]::new);
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        scanKeys(fromMain, throughMain, (main, sub, head) -> visitor.visit(main, sub, recordOf(head)));
    }

    @Override
    public void scanKeys(long fromMain, int fromSub, long throughMain, KeyVisitor visitor) {
        int first = slotOf(fromMain, fromSub);
        for (int slot = first < 0 ? ~first : first; slot < count; slot++) {
            long main = positions[slot] >>> Integer.SIZE;
            if (main > throughMain
                    || (!removed.get(slot) && !visitor.visit(main, (int) positions[slot], headAt(slot)))) {
                return;
            }
        }
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        tables.put(table, key, value);
    }

    @Override
    public void delete(Table table, byte[] key) {
        tables.delete(table, key);
    }

    @Override
    public void markApplied(long index, long term) {
        tables.markApplied(index, term);
        tables.flush();
    }

    @Override
    public long appliedIndex() {
        return tables.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return tables.appliedTerm();
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return tables.get(table, key);
    }

    @Override
    public void forEach(Table table, EntryVisitor visitor) {
        tables.forEach(table, visitor);
    }

    @Override
    public Size size() {
        return new Size(heads.position(), heads.position());
    }
}
