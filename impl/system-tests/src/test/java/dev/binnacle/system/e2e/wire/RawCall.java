package dev.binnacle.system.e2e.wire;

import com.google.gson.JsonObject;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A call on a connection of its own. No library reads its response, so it sees how the server has cut it. */
abstract class RawCall implements Closeable {
    static final int TIMEOUT_MS = 60_000;

    final Socket socket;
    final DataInputStream in;

    RawCall(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Waits for the next message; null once the server has ended the call. */
    abstract @Nullable JsonObject next() throws IOException;

    /** Reads what the server has sent by the time it has answered a later call, and says what it has seen. */
    abstract Map<String, String> describe() throws IOException;

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
