package dev.binnacle.etcd.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** The one compression that etcd has. */
public final class Gzip {
    /** Other calls share the threads that compress, and the default level takes three times as long. */
    public static final int LEVEL = Deflater.BEST_SPEED;

    static final AsciiString NAME = AsciiString.of("gzip");
    static final int BUFFER_BYTES = 4 << 10;

    /** No compressed byte stands for more. */
    static final int RATIO_MAX = 1_032;

    private Gzip() {}

    /** Takes over a message with its prefix, and returns the compressed one with its own. */
    static ByteBuf compress(ByteBuf message) {
        ByteBuf compressed = Unpooled.buffer().writeBoolean(true).writeInt(0);
        try (OutputStream gzip = new GZIPOutputStream(new ByteBufOutputStream(compressed), BUFFER_BYTES) {
            {
                def.setLevel(LEVEL);
            }
        }) {
            message.skipBytes(TransportCall.PREFIX_BYTES).readBytes(gzip, message.readableBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible: both are in memory
        } finally {
            message.release();
        }
        int contentBytes = compressed.readableBytes() - TransportCall.PREFIX_BYTES;
        return compressed.setInt(1, contentBytes).capacity(compressed.readableBytes());
    }
}
