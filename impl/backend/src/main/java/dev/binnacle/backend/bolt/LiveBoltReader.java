package dev.binnacle.backend.bolt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Reads a bbolt file that another process writes, without a lock. The parts of a bucket come from different moments, so
 * the result serves for estimates, but never as a copy.
 */
public final class LiveBoltReader implements BucketSource {
    private static final int PART_BYTES = 1 << 18;
    private static final int ATTEMPTS_MAX = 20;

    private final Path file;

    public LiveBoltReader(Path file) {
        this.file = file;
    }

    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        byte[] lastKey = {};
        long sizeBytes;
        do {
            sizeBytes = 0;
            for (Map.Entry<byte[], byte[]> entry : readPart(bucket, lastKey)) {
                lastKey = entry.getKey();
                sizeBytes += (long) lastKey.length + entry.getValue().length;
                visitor.visit(lastKey, entry.getValue());
            }
        } while (sizeBytes >= PART_BYTES);
    }

    /** The writer reuses the pages of a transaction only after it has committed the next one. */
    private List<Map.Entry<byte[], byte[]>> readPart(String bucket, byte[] afterKey) throws IOException {
        IOException failure = new IOException("it changes too quickly to be read");
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            try (BoltReader before = new BoltReader(file, Files.size(file))) {
                List<Map.Entry<byte[], byte[]>> part = before.readAfter(bucket, afterKey, PART_BYTES);
                try (BoltReader after = new BoltReader(file, Files.size(file))) {
                    if (after.transaction() == before.transaction()) {
                        return part;
                    }
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    @Override
    public void close() {}
}
