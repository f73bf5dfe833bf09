package dev.binnacle.faults.bench;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;

/**
 * An HTTP/2 connection that repeats one prepared gRPC call. A general client would use more processor time than the
 * servers under test; this one writes prepared bytes and parses only what it needs from the responses. Used by one
 * thread.
 */
final class BenchConnection implements AutoCloseable {
    /** Receives the completion of each call. */
    interface ResponseListener {
        /** {@code startNs} is the argument of {@link #send}. */
        void onResponse(BenchConnection connection, long startNs, boolean isOk);
    }

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int WINDOW_UPDATE_BYTES = 1 << 26;
    private static final int OUTSTANDING_MAX = 1 << 14;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final PreparedRequest request;
    private final ResponseListener listener;
    private final GrpcStatusDecoder status;
    private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final byte[] firstHeaders;
    private final byte[] laterHeaders = Http2Frames.laterHeaders();
    /** Start times of pending calls, by stream; 0 for a free slot. */
    private final long[] startsNs = new long[OUTSTANDING_MAX];

    private int nextStream = 1;
    private int outstanding;
    private long concurrentStreamsMax = OUTSTANDING_MAX / 2;
    private long sendWindowBytes = Http2Frames.WINDOW_BYTES;
    private int consumedBytes;
    /** Whether the socket did not accept all bytes of the buffer. */
    private boolean hasUnsentBytes;

    private BenchConnection(
            SocketChannel channel,
            Selector selector,
            InetSocketAddress address,
            PreparedRequest request,
            ResponseListener listener)
            throws IOException {
        this.channel = channel;
        this.request = request;
        this.listener = listener;
        this.status = new GrpcStatusDecoder();
        this.firstHeaders = Http2Frames.firstHeaders(request.path(), address.getHostString() + ":" + address.getPort());
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        this.key = channel.register(selector, SelectionKey.OP_READ, this);
        Http2Frames.preface(out);
        flush();
    }

    static BenchConnection open(
            InetSocketAddress address, Selector selector, PreparedRequest request, ResponseListener listener)
            throws IOException {
        return new BenchConnection(SocketChannel.open(address), selector, address, request, listener);
    }

    int outstanding() {
        return outstanding;
    }

    /** Whether a call can be sent now: there is room in the server's flow-control window and in the buffer. */
    boolean hasRoom() {
        int bytes = 2 * Http2Frames.HEADER_BYTES + firstHeaders.length + request.message().length;
        return outstanding < concurrentStreamsMax
                && startsNs[slot(nextStream)] == 0
                && sendWindowBytes >= request.message().length
                && out.remaining() >= bytes + 64; // leaves room for acknowledgements
    }

    /** Writes a call to the buffer; {@link #flush} sends it. */
    void send(long startNs, long number) {
        byte[] headers = nextStream == 1 ? firstHeaders : laterHeaders;
        Http2Frames.header(out, headers.length, Http2Frames.HEADERS, Http2Frames.END_HEADERS, nextStream);
        out.put(headers);
        Http2Frames.header(out, request.message().length, Http2Frames.DATA, Http2Frames.END_STREAM, nextStream);
        request.write(out, number);
        sendWindowBytes -= request.message().length;
        startsNs[slot(nextStream)] = startNs;
        outstanding++;
        nextStream += 2;
    }

    void flush() throws IOException {
        if (out.position() == 0) {
            return;
        }
        out.flip();
        channel.write(out);
        out.compact();
        boolean hasUnsent = out.position() > 0;
        if (hasUnsent != hasUnsentBytes) {
            hasUnsentBytes = hasUnsent;
            key.interestOps(hasUnsent ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        }
    }

    /** Reads the available bytes and reports every completed call. */
    void receive() throws IOException {
        if (channel.read(in) < 0) {
            throw new EOFException("the server closed the connection");
        }
        in.flip();
        while (in.remaining() >= Http2Frames.HEADER_BYTES) {
            int length = ((in.get(in.position()) & 0xff) << 16) | (in.getShort(in.position() + 1) & 0xffff);
            if (in.remaining() < Http2Frames.HEADER_BYTES + length) {
                break;
            }
            int type = in.get(in.position() + 3);
            int flags = in.get(in.position() + 4);
            int stream = in.getInt(in.position() + 5);
            in.position(in.position() + Http2Frames.HEADER_BYTES);
            int end = in.position() + length;
            onFrame(type, flags, stream, length);
            in.position(end);
        }
        in.compact();
    }

    private void onFrame(int type, int flags, int stream, int length) throws IOException {
        switch (type) {
            case Http2Frames.DATA -> onData(length);
            case Http2Frames.HEADERS -> onHeaders(flags, stream, length);
            case Http2Frames.RST_STREAM -> onStreamEnd(stream, false);
            case Http2Frames.SETTINGS -> onSettings(flags, length);
            case Http2Frames.PING -> onPing(flags, length);
            case Http2Frames.GOAWAY ->
                throw new IOException("the server sent GOAWAY, error " + in.getInt(in.position() + 4));
            case Http2Frames.WINDOW_UPDATE -> sendWindowBytes += stream == 0 ? in.getInt() : 0;
            case Http2Frames.CONTINUATION -> throw new IOException("the server sent a header block in two frames");
            default -> {
                // Unknown frame types must be ignored (RFC 9113, section 5.5).
            }
        }
    }

    private void onHeaders(int flags, int stream, int length) throws IOException {
        if ((flags & Http2Frames.END_STREAM) != 0) {
            byte[] block = new byte[length];
            in.get(block);
            onStreamEnd(stream, status.isOk(block));
        }
    }

    private void onStreamEnd(int stream, boolean isOk) {
        int slot = slot(stream);
        long startNs = startsNs[slot];
        if (startNs != 0) {
            startsNs[slot] = 0;
            outstanding--;
            listener.onResponse(this, startNs, isOk);
        }
    }

    private void onData(int bytes) {
        consumedBytes += bytes;
        if (consumedBytes >= WINDOW_UPDATE_BYTES) {
            Http2Frames.windowUpdate(out, consumedBytes);
            consumedBytes = 0;
        }
    }

    private void onSettings(int flags, int length) {
        if ((flags & Http2Frames.ACK) != 0) {
            return;
        }
        for (int offset = 0; offset + 6 <= length; offset += 6) {
            int setting = in.getShort();
            long value = in.getInt() & 0xffff_ffffL;
            if (setting == Http2Frames.SETTINGS_MAX_CONCURRENT_STREAMS) {
                concurrentStreamsMax = Math.min(value, OUTSTANDING_MAX / 2);
            }
        }
        Http2Frames.header(out, 0, Http2Frames.SETTINGS, Http2Frames.ACK, 0);
    }

    private void onPing(int flags, int length) {
        if ((flags & Http2Frames.ACK) == 0) {
            Http2Frames.header(out, length, Http2Frames.PING, Http2Frames.ACK, 0);
            out.putLong(in.getLong());
        }
    }

    private static int slot(int stream) {
        return (stream >>> 1) & (OUTSTANDING_MAX - 1);
    }

    /** Start times of the calls that have no response. */
    long[] unansweredNs() {
        return Arrays.stream(startsNs).filter(startNs -> startNs != 0).toArray();
    }

    @Override
    public void close() throws IOException {
        key.cancel();
        channel.close();
    }
}
