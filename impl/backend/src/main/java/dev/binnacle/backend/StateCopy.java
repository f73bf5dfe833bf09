package dev.binnacle.backend;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;

/** The records and replicated tables of a database as of one log entry, which one thread reads piece by piece. */
public interface StateCopy extends AutoCloseable {
    /** Passes some more to the visitor, records in their order. Returns false after the last piece. */
    boolean readNext(Visitor visitor) throws IOException;

    @Override
    void close();

    /** Receives the contents. */
    interface Visitor {
        void onRecord(int sub, MvccKeyValue record) throws IOException;

        void onEntry(Table table, byte[] key, byte[] value) throws IOException;
    }
}
