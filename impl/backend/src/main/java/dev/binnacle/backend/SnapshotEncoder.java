package dev.binnacle.backend;

import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.backend.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.OutputStream;

/** Encodes a state as a snapshot for a follower. */
final class SnapshotEncoder implements EncodedCopy.Encoder {
    private final PairCursor pairs;
    private final SnapshotWriter writer;
    private boolean isFinished;

    SnapshotEncoder(ReadSnapshot state, byte[] membership, OutputStream target) throws IOException {
        writer = new SnapshotWriter(target, new SnapshotHeader(state.appliedPosition(), membership));
        pairs = state.pairs();
    }

    @Override
    public boolean encodeNext() throws IOException {
        if (isFinished) {
            return false;
        }
        if (!pairs.next(writer)) {
            writer.finish();
            isFinished = true;
        }
        return true;
    }

    @Override
    public void close() {
        pairs.close();
    }
}
