package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.Http2Slices;
import io.netty.buffer.ByteBuf;

/** The first bytes of an HTTP/2 connection: a fixed text, the settings of the client, and perhaps a request. */
final class Http2Preface {

    private static final int FRAME_HEADER_BYTES = 9;
    private static final int FRAME_TYPE_OFFSET = 3;
    private static final int HEADERS = 1;

    private Http2Preface() {}

    /**
     * Whether the client has sent a request before it got the settings of the server. gRPC clients do not do that: they
     * choose a server only after it has sent its settings.
     */
    static boolean hasRequest(ByteBuf in) {
        int frame = in.readerIndex() + Http2Slices.PREFACE_BYTES;
        while (in.writerIndex() - frame >= FRAME_HEADER_BYTES) {
            if (in.getByte(frame + FRAME_TYPE_OFFSET) == HEADERS) {
                return true;
            }
            frame += FRAME_HEADER_BYTES + in.getUnsignedMedium(frame);
        }
        return false;
    }
}
