package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** The entries of one append, wherever their bytes are. The parameter {@code i} counts from 0. Not thread-safe. */
public interface EntryBatch {
    static EntryBatch of(List<Entry> entries) {
        return new ListedEntries(entries);
    }

    int size();

    default boolean isEmpty() {
        return size() == 0;
    }

    long index(int i);

    long term(int i);

    EntryKind kind(int i);

    /** Returns a view of exactly the payload, which is valid until the next call. */
    DirectBuffer payload(int i);

    /** Copies the entries. */
    default List<Entry> toList() {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            DirectBuffer payload = payload(i);
            byte[] bytes = new byte[payload.capacity()];
            payload.getBytes(0, bytes);
            entries.add(new Entry(index(i), term(i), kind(i), bytes));
        }
        return entries;
    }
}
