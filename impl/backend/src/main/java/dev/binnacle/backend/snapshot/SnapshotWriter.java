package dev.binnacle.backend.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.TableEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** Encodes a snapshot. It is not complete before {@link #finish} returns. */
public final class SnapshotWriter implements KeyValueConsumer {
    private static final int KEY_VALUE_HEADER_SIZE_BYTES = 1 + Short.BYTES + Integer.BYTES;

    private final MessageDigest hash = TableEntry.sha256();
    private final DigestOutputStream out;
    private ByteBuffer block = ByteBuffer.allocate(2 * SnapshotFormat.BLOCK_SIZE_BYTES);

    /** Writes the header to {@code target}. */
    public SnapshotWriter(OutputStream target, SnapshotHeader header) throws IOException {
        out = new DigestOutputStream(target, hash);
        out.write(SnapshotFormat.encode(header));
    }

    @Override
    public void startTree(String name) throws IOException {
        byte[] bytes = name.getBytes(UTF_8);
        reserve(2 + bytes.length);
        block.put(SnapshotFormat.TREE).put((byte) bytes.length).put(bytes);
    }

    @Override
    public void accept(byte[] key, byte[] value) throws IOException {
        reserve(KEY_VALUE_HEADER_SIZE_BYTES + key.length + value.length);
        block.put(SnapshotFormat.KEY_VALUE).putShort((short) key.length).putInt(value.length);
        block.put(key).put(value);
    }

    private void reserve(int sizeBytes) throws IOException {
        if (block.position() >= SnapshotFormat.BLOCK_SIZE_BYTES) {
            endBlock();
        }
        if (block.remaining() < sizeBytes) {
            ByteBuffer larger = ByteBuffer.allocate(block.position() + sizeBytes);
            block = larger.put(block.flip());
        }
    }

    private void endBlock() throws IOException {
        ByteBuffer header = ByteBuffer.allocate(SnapshotFormat.BLOCK_HEADER_SIZE_BYTES)
                .putInt(block.position())
                .putInt(SnapshotFormat.checksum(block.array(), block.position()));
        out.write(header.array());
        out.write(block.array(), 0, block.position());
        block.clear();
    }

    /** Writes the last block and the trailer. */
    public void finish() throws IOException {
        if (block.position() > 0) {
            endBlock();
        }
        endBlock();
        out.on(false);
        out.write(hash.digest());
    }
}
