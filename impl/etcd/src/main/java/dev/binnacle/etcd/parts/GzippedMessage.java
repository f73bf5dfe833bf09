package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.grpc.Gzip;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.store.Invariant;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * A large gRPC message in gzip (RFC 1952). The reading threads compress each part by itself, into blocks that end at a
 * byte, so that the parts together are one stream. Not every client could read a gzip member for each part.
 *
 * <p>The prefix needs the compressed size, so a first pass gives all parts to {@link #measure} and {@link
 * #addToChecksum}. In the second pass this writer gets them from {@link #compress}. The event loop owns it.
 */
final class GzippedMessage implements PartWriter {
    /** The magic number, the method deflate, no flags, no time, and an unknown system. */
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    private static final byte[] EMPTY_LAST_BLOCK = {3, 0};

    /** The checksum and the uncompressed size. */
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;

    private final PartWriter call;
    private final LongAdder compressedBytes = new LongAdder();
    private final CRC32 checksum = new CRC32();
    private long plainBytes;
    private boolean hasBegun;

    GzippedMessage(PartWriter call) {
        this.call = call;
    }

    /** Returns the same part. Any thread. */
    ByteBuf measure(ByteBuf part) {
        try {
            ByteBuf compressed = compress(part.retain());
            compressedBytes.add(compressed.readableBytes());
            compressed.release();
            return part;
        } catch (RuntimeException | Error e) {
            part.release();
            throw e;
        }
    }

    /** Must get the parts in their order. */
    void addToChecksum(ByteBuf part) {
        checksum.update(part.nioBuffer());
        plainBytes += part.readableBytes();
    }

    /** Takes over the part. Equal parts give equal results. Any thread. */
    static ByteBuf compress(ByteBuf part) {
        Deflater deflater = new Deflater(Gzip.LEVEL, true);
        try {
            int sizeBytesMax = part.readableBytes() + part.readableBytes() / 7 + 64; // nine bits for each byte
            ByteBuf compressed = ByteBufAllocator.DEFAULT.ioBuffer(sizeBytesMax);
            deflater.setInput(part.nioBuffer());
            int sizeBytes = deflater.deflate(compressed.nioBuffer(0, sizeBytesMax), Deflater.SYNC_FLUSH);
            Invariant.check(sizeBytes < sizeBytesMax, "a compressed part fits its buffer", sizeBytes, sizeBytesMax);
            return compressed.writerIndex(sizeBytes).capacity(sizeBytes);
        } finally {
            deflater.end();
            part.release();
        }
    }

    @Override
    public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
        ByteBuf before = hasBegun ? Unpooled.EMPTY_BUFFER : beginning();
        hasBegun = true;
        call.write(Unpooled.wrappedBuffer(before, part, isLast ? end() : Unpooled.EMPTY_BUFFER), isLast, onWritten);
    }

    /** The size in the prefix is unsigned. */
    private ByteBuf beginning() {
        long sizeBytes = HEADER.length + compressedBytes.sum() + EMPTY_LAST_BLOCK.length + TRAILER_BYTES;
        return Unpooled.buffer().writeBoolean(true).writeInt((int) sizeBytes).writeBytes(HEADER);
    }

    private ByteBuf end() {
        return Unpooled.buffer()
                .writeBytes(EMPTY_LAST_BLOCK)
                .writeIntLE((int) checksum.getValue())
                .writeIntLE((int) plainBytes);
    }

    @Override
    public void reset() {
        call.reset();
    }
}
