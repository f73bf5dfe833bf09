package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A batch of entries that are objects on the heap. */
final class ListedEntries implements EntryBatch {
    private final List<Entry> entries;
    private final UnsafeBuffer payload = new UnsafeBuffer();

    ListedEntries(List<Entry> entries) {
        this.entries = entries;
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public long index(int i) {
        return entries.get(i).index();
    }

    @Override
    public long term(int i) {
        return entries.get(i).term();
    }

    @Override
    public EntryKind kind(int i) {
        return entries.get(i).kind();
    }

    @Override
    public DirectBuffer payload(int i) {
        payload.wrap(entries.get(i).payload());
        return payload;
    }
}
