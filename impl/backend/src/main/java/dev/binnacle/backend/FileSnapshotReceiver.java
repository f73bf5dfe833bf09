package dev.binnacle.backend;

import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.backend.snapshot.SnapshotException;
import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.backend.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Builds a database from a snapshot that the leader sends in chunks. The only file is the new database beside the
 * current one. Nothing is kept over a restart. Not thread-safe, but successive calls may come from different threads.
 */
final class FileSnapshotReceiver implements SnapshotReceiver {
    static final String FILE = "received.mdb";

    /** A transfer stops before it has filled the disk. */
    private static final long SPACE_KEPT_BYTES = 16L << 20;

    private final Path directory;
    private final BackendConfig config;
    private final DurableFiles files;

    private @Nullable DatabaseFileWriter writer;
    private @Nullable SnapshotReader reader;
    private long receivedBytes;

    FileSnapshotReceiver(Path directory, BackendConfig config, DurableFiles files) {
        this.directory = directory;
        this.config = config;
        this.files = files;
    }

    @Override
    public long storeChunk(long offset, byte[] bytes) throws IOException {
        if (offset == 0) {
            discard();
        } else if (offset != receivedBytes) {
            return receivedBytes;
        }
        try {
            store(bytes);
            return receivedBytes;
        } catch (BackendException e) {
            discard();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            discard();
            throw e;
        }
    }

    private void store(byte[] bytes) throws IOException {
        DurableFiles.requireSpace(directory, bytes.length + SPACE_KEPT_BYTES, "a snapshot from the leader");
        if (writer == null || reader == null) {
            writer = new DatabaseFileWriter(directory.resolve(FILE), config);
            reader = new SnapshotReader(writer);
        }
        reader.accept(bytes);
        writer.commit();
        receivedBytes += bytes.length;
    }

    @Override
    public @Nullable SnapshotHeader header() {
        return reader == null ? null : reader.header();
    }

    @Override
    public ReceivedSnapshot finish() throws IOException {
        SnapshotHeader header = header();
        if (writer == null || reader == null || header == null || !reader.isComplete()) {
            discard();
            throw new SnapshotException("is truncated");
        }
        Path file = directory.resolve(FILE);
        try {
            writer.finish(header.applied());
            closeWriter();
            files.force(file);
            return new ReceivedFile(file, header.applied());
        } catch (IOException | RuntimeException e) {
            discard();
            throw e;
        }
    }

    record ReceivedFile(Path file, dev.binnacle.backend.file.AppliedPosition applied) implements ReceivedSnapshot {}

    @Override
    public void requireSpace(long sizeBytes) throws IOException {
        DurableFiles.requireSpace(directory, sizeBytes, "a snapshot from the leader");
    }

    private void closeWriter() {
        if (writer != null) {
            writer.close();
        }
        writer = null;
        reader = null;
        receivedBytes = 0;
    }

    @Override
    public void discard() throws IOException {
        closeWriter();
        DurableFiles.deleteAll(directory, FILE + "*");
    }

    @Override
    public void close() {
        closeWriter();
    }
}
