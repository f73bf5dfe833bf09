package dev.binnacle.backend;

import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.backend.snapshot.SnapshotReader;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds the database of a snapshot in {@link DatabaseDirectory#unfinished}. */
final class FileSnapshotReceiver implements SnapshotReceiver {
    /** A transfer stops before it has filled the disk. */
    private static final long SPACE_KEPT_BYTES = 16L << 20;

    private final DatabaseDirectory directory;
    private final BackendConfig config;
    private final Supplier<FreeSpace> freeSpace;
    private @Nullable Transfer transfer;
    private long receivedBytes;

    private record Transfer(SnapshotReader reader, TreeDecoder decoder, DatabaseBuilder builder) {}

    private record Received(LogPosition applied) implements ReceivedSnapshot {}

    FileSnapshotReceiver(DatabaseDirectory directory, BackendConfig config, Supplier<FreeSpace> freeSpace) {
        this.freeSpace = freeSpace;
        this.directory = directory;
        this.config = config;
    }

    @Override
    public long storeChunk(long offset, byte[] bytes) throws IOException {
        if (offset == 0) {
            discard();
        } else if (offset != receivedBytes) {
            return receivedBytes;
        }
        try {
            requireSpace(bytes.length + SPACE_KEPT_BYTES);
            if (transfer == null) {
                DatabaseBuilder builder = new DatabaseBuilder(directory.unfinished(), config);
                TreeDecoder decoder = new TreeDecoder(builder);
                transfer = new Transfer(new SnapshotReader(decoder), decoder, builder);
            }
            transfer.reader.accept(bytes);
            receivedBytes += bytes.length;
            return receivedBytes;
        } catch (IOException | RuntimeException e) {
            throw discardAfter(e);
        }
    }

    private IOException discardAfter(Exception failure) throws IOException {
        discard();
        return failure instanceof IOException checked ? checked : new IOException(failure.getMessage(), failure);
    }

    @Override
    public byte @Nullable [] header() {
        SnapshotHeader header = wholeHeader();
        return header == null ? null : header.membership();
    }

    private @Nullable SnapshotHeader wholeHeader() {
        return transfer == null ? null : transfer.reader.header();
    }

    @Override
    public void requireSpace(long sizeBytes) throws IOException {
        freeSpace.get().require(directory.path(), sizeBytes, "a snapshot from the leader");
    }

    @Override
    public ReceivedSnapshot finish() throws IOException {
        SnapshotHeader header = wholeHeader();
        try {
            if (transfer == null || header == null || !transfer.reader.isComplete()) {
                throw new SnapshotException("is truncated");
            }
            transfer.decoder.finish();
            transfer.builder.finish(header.applied());
            close();
            return new Received(header.applied().inLog());
        } catch (IOException | RuntimeException e) {
            throw discardAfter(e);
        }
    }

    @Override
    public void discard() throws IOException {
        close();
        DurableFiles.deleteTree(directory.unfinished());
    }

    @Override
    public void close() {
        if (transfer != null) {
            transfer.builder.close();
        }
        transfer = null;
        receivedBytes = 0;
    }
}
