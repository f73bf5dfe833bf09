package dev.binnacle.local;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Forwards TCP connections to a local port. A {@link Router} observes their data and decides when it is delivered. */
public final class TcpRelay implements AutoCloseable {
    private static final int CHUNK_BYTES = 16 << 10;
    private static final int CHUNKS_MAX = 256;
    private static final int CONNECTIONS_MAX = 1024;
    private static final long CLOSE_TIMEOUT_MS = 10_000;
    private static final long CONNECT_WAIT_SECONDS_MAX = 2;

    /** Called for each accepted connection, before the relay connects to its target. It may wait. */
    public interface Router {
        /** @throws IOException to reset the connection */
        Route route(Socket caller) throws IOException, InterruptedException;

        /** Called when the target has refused a connection, before the caller's is reset. */
        default void noteRefusal() {}

        /** Whether a half-close and a reset reach the other side as they are. Otherwise each closes both sides. */
        default boolean passesEnds() {
            return false;
        }

        /** Each connection needs five threads. */
        default Thread.Builder threads() {
            return Thread.ofPlatform().daemon();
        }
    }

    /** The two directions of a connection. */
    public record Route(Direction toTarget, Direction toCaller) {}

    /** @param observer gets the data as soon as it is read */
    public record Direction(Consumer<byte[]> observer, Delivery delivery) {}

    public interface Delivery {
        /** Waits until data that was read at {@code readNs} is due. Returns false to reset the connection instead. */
        boolean await(int sizeBytes, long readNs) throws InterruptedException;
    }

    /** Received bytes with the time of their arrival; empty at the end of the stream. */
    private record Chunk(byte[] bytes, long readNs, boolean isReset) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket server;
    private final InetAddress targetHost;
    private final IntSupplier targetPort;
    private final Router router;
    private final Thread acceptor;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<Integer> callerPorts = ConcurrentHashMap.newKeySet();
    private final Set<CountDownLatch> connects = ConcurrentHashMap.newKeySet(); // those under way

    /** Starts to accept connections of {@code server}, which belongs to the relay from now on. */
    public TcpRelay(ServerSocket server, int targetPort, Router router) {
        this(server, () -> targetPort, router);
    }

    /** As a load balancer does, this relay chooses the target anew for each connection. */
    public TcpRelay(ServerSocket server, IntSupplier targetPort, Router router) {
        this(server, server.getInetAddress(), targetPort, router);
    }

    /** For a target on another host than that of {@code server}. */
    public TcpRelay(ServerSocket server, InetAddress targetHost, IntSupplier targetPort, Router router) {
        this.server = server;
        this.targetHost = targetHost;
        this.targetPort = targetPort;
        this.router = router;
        this.acceptor = newThread(this::accept);
        acceptor.start();
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Whether the relay has ever connected to its target from this port. It waits for connects that are under way. */
    public boolean hasCalledFrom(int port) {
        try {
            for (CountDownLatch connect : List.copyOf(connects)) {
                if (!callerPorts.contains(port) && !connect.await(CONNECT_WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
                    connects.remove(connect);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return callerPorts.contains(port);
    }

    private Thread newThread(Runnable work) {
        return router.threads().name("relay on " + port()).unstarted(work);
    }

    private void accept() {
        try {
            while (true) {
                Connection connection = new Connection(server.accept());
                if (connections.size() < CONNECTIONS_MAX) {
                    connections.add(connection);
                    connection.start(connection::connect);
                } else {
                    connection.close(true);
                }
            }
        } catch (IOException closed) {
            resetConnections();
        }
    }

    /** Resets the open connections and discards their undelivered data. */
    public void resetConnections() {
        connections.forEach(connection -> connection.close(true));
    }

    /** Resets all connections and waits until their threads have ended. */
    @Override
    public void close() throws IOException {
        server.close();
        try {
            acceptor.join(CLOSE_TIMEOUT_MS);
            for (Connection connection : connections) {
                for (Thread thread : connection.threads) {
                    thread.join(CLOSE_TIMEOUT_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Connection {
        private final Socket caller;
        private final Socket target = new Socket(Proxy.NO_PROXY);
        private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        private final AtomicInteger openDirectionCount = new AtomicInteger(2);
        private boolean isClosed; // guarded by this

        Connection(Socket caller) {
            this.caller = caller;
        }

        synchronized void start(Task task) {
            if (!isClosed) {
                Thread thread = newThread(() -> run(task));
                threads.add(thread);
                thread.start();
            }
        }

        private void run(Task task) {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                close(true);
            } finally {
                threads.remove(Thread.currentThread());
                if (threads.isEmpty()) {
                    connections.remove(this);
                }
            }
        }

        void connect() throws IOException, InterruptedException {
            Route route = router.route(caller);
            connectTarget();
            caller.setTcpNoDelay(true);
            forward(route.toTarget(), caller, target);
            forward(route.toCaller(), target, caller);
        }

        private void connectTarget() throws IOException {
            CountDownLatch connect = new CountDownLatch(1);
            connects.add(connect);
            try {
                target.setTcpNoDelay(true);
                target.connect(new InetSocketAddress(targetHost, targetPort.getAsInt()));
                callerPorts.add(target.getLocalPort());
            } catch (ConnectException refusal) {
                router.noteRefusal();
                throw refusal;
            } finally {
                connect.countDown();
                connects.remove(connect);
            }
        }

        private void forward(Direction direction, Socket from, Socket to) {
            BlockingQueue<Chunk> queue = new LinkedBlockingQueue<>(CHUNKS_MAX);
            start(() -> read(from, direction.observer(), queue));
            start(() -> write(queue, direction.delivery(), to));
        }

        private void read(Socket from, Consumer<byte[]> observer, BlockingQueue<Chunk> queue)
                throws InterruptedException {
            byte[] buffer = new byte[CHUNK_BYTES];
            boolean isReset = false;
            try {
                InputStream in = from.getInputStream();
                for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                    byte[] bytes = Arrays.copyOf(buffer, length);
                    observer.accept(bytes);
                    queue.put(new Chunk(bytes, System.nanoTime(), false));
                }
            } catch (IOException reset) {
                queue.clear();
                isReset = true;
            }
            queue.put(new Chunk(new byte[0], System.nanoTime(), isReset));
        }

        private void write(BlockingQueue<Chunk> queue, Delivery delivery, Socket to)
                throws IOException, InterruptedException {
            Chunk chunk = queue.take();
            while (chunk.bytes().length > 0 && delivery.await(chunk.bytes().length, chunk.readNs())) {
                to.getOutputStream().write(chunk.bytes());
                chunk = queue.take();
            }
            if (chunk.bytes().length > 0 || (chunk.isReset() && router.passesEnds())) {
                close(true);
            } else if (router.passesEnds()) {
                passHalfClose(to);
            } else {
                close(false);
            }
        }

        private void passHalfClose(Socket to) throws IOException {
            to.shutdownOutput();
            if (openDirectionCount.decrementAndGet() == 0) {
                close(false);
            }
        }

        synchronized void close(boolean resets) {
            isClosed = true;
            for (Socket socket : List.of(caller, target)) {
                try (socket) {
                    socket.setSoLinger(resets, 0);
                } catch (IOException alreadyClosed) {
                    // nothing is left to do
                }
            }
            threads.forEach(Thread::interrupt);
        }
    }
}
