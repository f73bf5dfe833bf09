package dev.binnacle.system.e2e.clients;

import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** The way from one client to one member. It counts the client's calls, and can withhold what the member sends. */
final class Link implements AutoCloseable {
    final Driver driver;
    private final TcpRelay relay;
    private final Optional<ManagedProcess> proxy;
    private final int port;
    private final AtomicLong attemptCount = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();
    private volatile boolean isStalled;

    /** @param member names the member that gets the next connection */
    Link(Driver driver, Members members, IntSupplier member, String etcd) throws Exception {
        this.driver = driver;
        relay = new TcpRelay(
                new ServerSocket(0, 0, InetAddress.getLoopbackAddress()),
                () -> members.port(member.getAsInt()),
                caller -> newRoute());
        port = driver.isBehindProxy() ? FreePort.next() : relay.port();
        proxy = driver.isBehindProxy()
                ? Optional.of(startProxy(etcd, members.logOf("proxy-" + port)))
                : Optional.empty();
    }

    private TcpRelay.Route newRoute() {
        attemptCount.incrementAndGet();
        Consumer<byte[]> counter =
                new CallCounter(attemptCount::incrementAndGet).andThen(bytes -> sentBytes.addAndGet(bytes.length));
        return new TcpRelay.Route(
                new TcpRelay.Direction(counter, (size, readNs) -> true),
                new TcpRelay.Direction(bytes -> {}, (size, readNs) -> awaitFlow()));
    }

    private ManagedProcess startProxy(String etcd, Path log) throws Exception {
        List<String> command = List.of(
                etcd,
                "grpc-proxy",
                "start",
                "--endpoints=127.0.0.1:" + relay.port(),
                "--listen-addr=" + endpoint(),
                "--advertise-client-url=" + endpoint(),
                "--max-send-bytes=8000000",
                "--data-dir=" + log + ".data");
        ManagedProcess process = ManagedProcess.start(command, Map.of(), log);
        process.awaitLog(log, Waits.PATIENCE, "started gRPC proxy");
        return process;
    }

    private boolean awaitFlow() throws InterruptedException {
        while (isStalled) {
            Thread.sleep(100);
        }
        return true;
    }

    String endpoint() {
        return "127.0.0.1:" + port;
    }

    /** The connections and calls that the client has begun. */
    long attemptCount() {
        return attemptCount.get();
    }

    /** By the client. */
    long sentBytes() {
        return sentBytes.get();
    }

    void setStalled(boolean stalls) {
        isStalled = stalls;
    }

    void dropConnections() {
        relay.resetConnections();
    }

    boolean hasCrashed() {
        return !driver.isAlive()
                || proxy.filter(ManagedProcess::hasEndedByItself).isPresent();
    }

    @Override
    public void close() throws IOException {
        proxy.ifPresent(ManagedProcess::kill);
        relay.close();
    }
}
