package dev.binnacle.harness.network;

import dev.binnacle.local.FreePort;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The port of a proxy, which is open only while its target listens. A refused call has certainly had no effect, and a
 * proxy that accepted it would take that knowledge from the caller. Thread-safe.
 */
final class MirroredListener extends ServerSocket {
    private static final int BACKLOG = 100;
    private static final int PROBE_TIMEOUT_MS = 1_000;
    private static final long PROBE_INTERVAL_MS = 40;
    private static final long CLOSING_NS_MAX = 10_000_000_000L;

    private final InetSocketAddress target;
    private final int port = FreePort.next();
    private final Set<Integer> probePorts = ConcurrentHashMap.newKeySet();
    private @Nullable ServerSocket open; // guarded by this
    private boolean isAccepting; // guarded by this

    MirroredListener(InetSocketAddress target) throws IOException {
        this.target = target;
        follow(SocketTable.listeningPorts(ProcessHandle.current().pid(), "tcp"));
    }

    /** @param listeningPorts ports of this machine that need no probe, which a server would notice */
    synchronized void follow(Set<Integer> listeningPorts) throws IOException {
        if (!(target.getAddress().isLoopbackAddress() && listeningPorts.contains(target.getPort())) && refuses()) {
            shut();
        } else if (open == null && !isClosed()) {
            open = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
        }
    }

    private boolean refuses() {
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(target, PROBE_TIMEOUT_MS);
            probePorts.add(probe.getLocalPort());
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** Refuses until the target listens again. Java closes a port only when the thread that accepts there has left. */
    synchronized void shut() {
        ServerSocket listener = open;
        if (listener == null) {
            return;
        }
        open = null;
        long endNs = System.nanoTime() + CLOSING_NS_MAX;
        try {
            listener.close();
            while (isAccepting && open == null && endNs - System.nanoTime() > 0) {
                wait(PROBE_INTERVAL_MS);
            }
        } catch (IOException e) {
            // The port is not used again before the next one has been opened.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized boolean hasProbedFrom(int callerPort) {
        return probePorts.contains(callerPort);
    }

    @Override
    public Socket accept() throws IOException {
        while (true) {
            ServerSocket listener = awaitOpen();
            try {
                return listener.accept();
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    throw e;
                }
            } finally {
                endAccepting();
            }
        }
    }

    private synchronized void endAccepting() {
        isAccepting = false;
        notifyAll();
    }

    private synchronized ServerSocket awaitOpen() throws IOException {
        while (open == null) {
            if (isClosed()) {
                throw new IOException("the proxy is closed");
            }
            try {
                wait(PROBE_INTERVAL_MS);
                if (open == null && !isClosed()) {
                    follow(Set.of());
                }
            } catch (BindException taken) {
                // Somebody has looked whether the port is free, so the next attempt gets it.
            } catch (InterruptedException e) {
                throw new IOException("the proxy was interrupted", e);
            }
        }
        isAccepting = true;
        return open;
    }

    @Override
    public int getLocalPort() {
        return port;
    }

    @Override
    public synchronized void close() throws IOException {
        super.close();
        shut();
    }
}
