package dev.binnacle.backend.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.statemachine.storage.SnapshotException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a snapshot that arrives in pieces, and verifies its checksums. After an exception, and if the snapshot does
 * not become complete, the consumer must discard what it has received.
 */
public final class SnapshotReader {
    /** A block has one item of any size, or a few small ones. Table entries are the largest items. */
    private static final int BLOCK_SIZE_BYTES_MAX = 256 << 20;

    private enum Section {
        HEADER,
        BLOCKS,
        HASH,
        END
    }

    private final KeyValueConsumer consumer;
    private final MessageDigest hash = TableEntry.sha256();
    private ByteBuffer pending = ByteBuffer.allocate(0); // received but not decoded yet
    private Section part = Section.HEADER;
    private @Nullable SnapshotHeader header;

    public SnapshotReader(KeyValueConsumer consumer) {
        this.consumer = consumer;
    }

    /** Null until it has arrived. */
    public @Nullable SnapshotHeader header() {
        return header;
    }

    /** Whether all of the snapshot has arrived and its hash is right. */
    public boolean isComplete() {
        return part == Section.END;
    }

    /**
     * Decodes the next piece.
     *
     * @throws SnapshotException if the snapshot is damaged
     * @throws IOException of the consumer
     */
    public void accept(byte[] bytes) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(pending.remaining() + bytes.length);
        pending = all.put(pending).put(bytes).flip();
        int from = 0;
        while (decodeNext()) {
            if (part != Section.END) {
                hash.update(pending.array(), from, pending.position() - from);
            }
            from = pending.position();
        }
        if (part == Section.END && pending.hasRemaining()) {
            throw new SnapshotException("has extra bytes after its end");
        }
    }

    /** Returns false if the next part has not arrived yet. */
    private boolean decodeNext() throws IOException {
        return switch (part) {
            case HEADER -> decodeHeader();
            case BLOCKS -> decodeBlock();
            case HASH -> checkHash();
            case END -> false;
        };
    }

    private boolean decodeHeader() throws SnapshotException {
        header = SnapshotFormat.decode(pending);
        part = header == null ? Section.HEADER : Section.BLOCKS;
        return header != null;
    }

    private boolean decodeBlock() throws IOException {
        if (pending.remaining() < SnapshotFormat.BLOCK_HEADER_SIZE_BYTES) {
            return false;
        }
        int sizeBytes = pending.getInt(pending.position());
        if (sizeBytes < 0 || sizeBytes > BLOCK_SIZE_BYTES_MAX) {
            throw new SnapshotException("is damaged: invalid size of a block");
        }
        if (pending.remaining() - SnapshotFormat.BLOCK_HEADER_SIZE_BYTES < sizeBytes) {
            return false;
        }
        int checksum = pending.getInt(pending.position() + Integer.BYTES);
        int offset = pending.position() + SnapshotFormat.BLOCK_HEADER_SIZE_BYTES;
        if (SnapshotFormat.checksum(pending.array(), offset, sizeBytes) != checksum) {
            throw new SnapshotException("is damaged: the checksum of a block does not match");
        }
        passOn(pending.array(), offset, sizeBytes);
        pending.position(offset + sizeBytes);
        part = sizeBytes == 0 ? Section.HASH : Section.BLOCKS;
        return true;
    }

    private void passOn(byte[] bytes, int offset, int sizeBytes) throws IOException {
        ByteBuffer block = ByteBuffer.wrap(bytes, offset, sizeBytes);
        try {
            while (block.hasRemaining()) {
                byte kind = block.get();
                if (kind == SnapshotFormat.TREE) {
                    int nameSizeBytes = block.get();
                    consumer.startTree(new String(bytes, skip(block, nameSizeBytes), nameSizeBytes, UTF_8));
                } else if (kind == SnapshotFormat.KEY_VALUE) {
                    int keySizeBytes = block.getShort();
                    int valueSizeBytes = block.getInt();
                    int keyOffset = skip(block, keySizeBytes);
                    int valueOffset = skip(block, valueSizeBytes);
                    consumer.accept(
                            Arrays.copyOfRange(bytes, keyOffset, valueOffset),
                            Arrays.copyOfRange(bytes, valueOffset, valueOffset + valueSizeBytes));
                } else {
                    throw new SnapshotException("contains an item of unknown type " + kind);
                }
            }
        } catch (BufferUnderflowException e) {
            throw new SnapshotException("contains an item that exceeds its block");
        }
    }

    /** Skips the next bytes and returns their offset. */
    private static int skip(ByteBuffer block, int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > block.remaining()) {
            throw new BufferUnderflowException();
        }
        int offset = block.position();
        block.position(offset + sizeBytes);
        return offset;
    }

    private boolean checkHash() throws SnapshotException {
        if (pending.remaining() < SnapshotFormat.HASH_SIZE_BYTES) {
            return false;
        }
        byte[] stored = new byte[SnapshotFormat.HASH_SIZE_BYTES];
        pending.get(stored);
        if (!Arrays.equals(stored, hash.digest())) {
            throw new SnapshotException("is damaged: its hash does not match");
        }
        part = Section.END;
        return true;
    }
}
