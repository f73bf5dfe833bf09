package dev.binnacle.store.storage;

import dev.binnacle.store.MvccKeyValue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A backend that passes each call to another one, unless it overrides the method. {@link #clear} is not passed on, so
 * that {@link #delete} sees each entry.
 */
public interface ForwardingBackend extends StorageBackend {
    StorageBackend delegate();

    @Override
    default void append(long main, int sub, MvccKeyValue record) {
        delegate().append(main, sub, record);
    }

    @Override
    default void remove(long main, int sub) {
        delegate().remove(main, sub);
    }

    @Override
    default void put(Table table, byte[] key, byte[] value) {
        delegate().put(table, key, value);
    }

    @Override
    default void delete(Table table, byte[] key) {
        delegate().delete(table, key);
    }

    @Override
    default void markApplied(long index, long term) {
        delegate().markApplied(index, term);
    }

    @Override
    default long appliedIndex() {
        return delegate().appliedIndex();
    }

    @Override
    default long appliedTerm() {
        return delegate().appliedTerm();
    }

    @Override
    default @Nullable MvccKeyValue read(long main, int sub) {
        return delegate().read(main, sub);
    }

    @Override
    default @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs) {
        return delegate().readMany(mains, subs);
    }

    @Override
    default PinnedRecords pinRecords() {
        return delegate().pinRecords();
    }

    @Override
    default void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        delegate().scan(fromMain, throughMain, visitor);
    }

    @Override
    default <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        delegate().scanInParts(throughMain, visitors, inOrder);
    }

    @Override
    default void scanKeys(long fromMain, int fromSub, long throughMain, KeyVisitor visitor) {
        delegate().scanKeys(fromMain, fromSub, throughMain, visitor);
    }

    @Override
    default byte @Nullable [] get(Table table, byte[] key) {
        return delegate().get(table, key);
    }

    @Override
    default void forEach(Table table, EntryVisitor visitor) {
        delegate().forEach(table, visitor);
    }

    @Override
    default Size size() {
        return delegate().size();
    }
}
