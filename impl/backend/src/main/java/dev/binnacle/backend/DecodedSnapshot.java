package dev.binnacle.backend;

import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.backend.snapshot.SnapshotReader;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a snapshot as a follower does, so its checksums are verified, and it is closed if nobody reads it. */
public final class DecodedSnapshot implements StateCopy, TreeDecoder.Target {
    private static final int PIECE_BYTES = 256 << 10;

    private final CopyStream snapshot;
    private final TreeDecoder trees = new TreeDecoder(this);
    private final SnapshotReader reader = new SnapshotReader(trees);
    private @Nullable Visitor visitor;

    public DecodedSnapshot(CopyStream snapshot) {
        this.snapshot = snapshot;
    }

    @Override
    public boolean readNext(Visitor next) throws IOException {
        visitor = next;
        byte[] piece = new byte[PIECE_BYTES];
        int sizeBytes = snapshot.readNBytes(piece, 0, piece.length);
        reader.accept(sizeBytes == piece.length ? piece : Arrays.copyOf(piece, sizeBytes));
        if (reader.isComplete()) {
            trees.finish();
            return false;
        }
        if (sizeBytes == 0) {
            throw new IOException("the copy of the database ends early");
        }
        return true;
    }

    @Override
    public void addRecord(Revision at, byte[] stored) throws IOException {
        Objects.requireNonNull(visitor).onRecord(at.sub(), KeyValueCodec.decode(at, stored));
    }

    @Override
    public void addEntry(Table table, TableEntry entry) throws IOException {
        Objects.requireNonNull(visitor).onEntry(table, entry.key(), entry.value());
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
