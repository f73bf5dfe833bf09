package dev.binnacle.backup;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The state that a database in memory had when this copy was made. */
final class MemoryStateCopy implements StateCopy {
    private final List<Item> items = new ArrayList<>();

    private interface Item {
        void passTo(Visitor visitor) throws IOException;
    }

    MemoryStateCopy(StorageBackend database) {
        database.scan(0, Long.MAX_VALUE, (main, sub, record) -> items.add(visitor -> visitor.onRecord(sub, record)));
        for (StorageBackend.Table table : StorageBackend.Table.REPLICATED) {
            database.forEach(table, (key, value) -> items.add(visitor -> visitor.onEntry(table, key, value)));
        }
    }

    @Override
    public boolean readNext(Visitor visitor) throws IOException {
        for (Item item : items) {
            item.passTo(visitor);
        }
        return false;
    }

    @Override
    public void close() {}
}
