package dev.binnacle.replication.fake;

import dev.binnacle.replication.storage.SmallFile;
import java.io.IOException;
import java.util.Optional;

/** A small file in memory. */
public final class MemoryFile implements SmallFile {
    public Optional<byte[]> content = Optional.empty();
    public int writeCount;
    public boolean isFull;
    public boolean isUnreadable;

    @Override
    public Optional<byte[]> read() throws IOException {
        if (isUnreadable) {
            throw new IOException("Input/output error");
        }
        return content;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        if (isFull) {
            throw new IOException("No space left on device");
        }
        content = Optional.of(bytes);
        writeCount++;
    }
}
