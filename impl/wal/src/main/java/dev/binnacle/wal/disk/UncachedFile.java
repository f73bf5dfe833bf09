package dev.binnacle.wal.disk;

import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.agrona.BufferUtil;

/** Reads a file with {@code O_DIRECT}, so that a check sees the disk and not the page cache. */
final class UncachedFile implements WalStorage.StorageFile {
    private static final int READ_BYTES_MIN = 64 << 10;
    private static final int BLOCK_BYTES_MAX = 4 << 20;

    private final FileChannel channel;
    private final int blockBytes;

    // For a buffer on the heap, the JDK would look for an aligned one in the thread's cache, and leak each one that it
    // finds unaligned (sun.nio.ch.Util.getTemporaryAlignedDirectBuffer).
    private final ByteBuffer memory;
    private final ByteBuffer blocks;
    private boolean isClosed;

    private UncachedFile(FileChannel channel, int blockBytes) {
        this.channel = channel;
        this.blockBytes = blockBytes;
        this.memory = ByteBuffer.allocateDirect(Math.max(READ_BYTES_MIN, blockBytes) + blockBytes);
        this.blocks = memory.alignedSlice(blockBytes);
    }

    /** Returns nothing if the file cannot be opened in this way, as on file systems without {@code O_DIRECT}. */
    static Optional<WalStorage.StorageFile> open(Path file) {
        try {
            long blockBytes = Files.getFileStore(file).getBlockSize();
            if (Long.bitCount(blockBytes) != 1 || blockBytes > BLOCK_BYTES_MAX) {
                return Optional.empty();
            }
            // By name, because the compiler warns of every use of the module jdk.unsupported.
            OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return Optional.of(
                    new UncachedFile(FileChannel.open(file, StandardOpenOption.READ, direct), (int) blockBytes));
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int skippedBytes = (int) (position % blockBytes);
        int readBytes = channel.read(blocks.clear(), position - skippedBytes);
        if (readBytes <= skippedBytes) {
            return -1;
        }
        int sizeBytes = Math.min(readBytes - skippedBytes, target.remaining());
        target.put(blocks.slice(skippedBytes, sizeBytes));
        return sizeBytes;
    }

    @Override
    public void write(ByteBuffer source, long position) {
        throw new NonWritableChannelException();
    }

    @Override
    public void force() {
        throw new NonWritableChannelException();
    }

    @Override
    public void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            BufferUtil.free(memory);
            channel.close();
        }
    }
}
