package dev.binnacle.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates ports for members that start later or restart. The ports are below the ephemeral range: an outgoing
 * connection, for example between members, could otherwise occupy the port when its owner starts to listen.
 */
public final class FreePort {
    private static final int FIRST = 10_000;
    private static final int COUNT = 20_000;
    private static final int PER_PROCESS = 64; // different start values for concurrent processes
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * PER_PROCESS % COUNT));

    private FreePort() {}

    /** Returns a port that is free now and was not returned recently. */
    public static int next() throws IOException {
        IOException lastFailure = new IOException("no port was tried");
        for (int i = 0; i < COUNT; i++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (IOException e) {
                lastFailure = e;
            }
        }
        throw lastFailure;
    }
}
