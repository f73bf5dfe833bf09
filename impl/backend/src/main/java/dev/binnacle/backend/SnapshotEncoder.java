package dev.binnacle.backend;

import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.backend.snapshot.SnapshotWriter;
import dev.binnacle.backend.snapshot.Trees;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Iterator;

/** Encodes a state as a snapshot for a follower. */
final class SnapshotEncoder implements EncodedCopy.Encoder {
    private final ReadSnapshot state;
    private final SnapshotWriter writer;
    private final RecordCursor records;
    private final Iterator<Table> tables = Table.REPLICATED.iterator();
    private Iterator<TableEntry> entries = Collections.emptyIterator();
    private boolean isFinished;

    SnapshotEncoder(ReadSnapshot state, byte[] membership, OutputStream target) throws IOException {
        this.state = state;
        writer = new SnapshotWriter(target, new SnapshotHeader(state.appliedPosition(), membership));
        writer.startTree(Trees.RECORDS);
        records = state.records();
    }

    @Override
    public boolean encodeNext() throws IOException {
        if (isFinished) {
            return false;
        }
        if (records.next()) {
            Trees.write(records.revision(), records.stored(), writer);
        } else if (entries.hasNext()) {
            TableEntry entry = entries.next();
            writer.accept(TableEntry.databaseKey(entry.key()), entry.encode());
        } else if (tables.hasNext()) {
            Table table = tables.next();
            writer.startTree(Trees.nameOf(table));
            entries = state.entries(table).iterator();
        } else {
            writer.finish();
            isFinished = true;
        }
        return true;
    }

    @Override
    public void close() {
        records.close();
    }
}
