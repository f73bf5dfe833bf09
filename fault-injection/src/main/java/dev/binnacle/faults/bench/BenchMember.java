package dev.binnacle.faults.bench;

import dev.binnacle.faults.api.KVGrpc;
import dev.binnacle.faults.api.MaintenanceGrpc;
import dev.binnacle.faults.api.StatusRequest;
import dev.binnacle.faults.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A member process with a client. */
final class BenchMember implements AutoCloseable {
    private static final long CALL_TIMEOUT_S = 900;
    private static final long STOP_TIMEOUT_S = 60;
    /** Enough for ten million keys. */
    private static final long QUOTA_BYTES = 8L << 30;
    /** Killed by a shutdown hook, so that an interrupted bench leaves no member running. */
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill members"));
    }

    /** The name and the ports of a member. */
    record MemberAddress(String name, int clientPort, int peerPort) {
        String clientUrl() {
            return "http://127.0.0.1:" + clientPort;
        }

        String peerUrl() {
            return "http://127.0.0.1:" + peerPort;
        }
    }

    private final MemberAddress address;
    private final Process process;
    private final ManagedChannel channel;

    private BenchMember(MemberAddress address, Process process) {
        this.address = address;
        this.process = process;
        this.channel = NettyChannelBuilder.forAddress("127.0.0.1", address.clientPort())
                .usePlaintext()
                .disableRetry()
                .directExecutor()
                .build();
    }

    /** Starts the process without waiting until it serves requests. */
    static BenchMember start(BenchSystem system, MemberAddress address, List<MemberAddress> cluster, Path directory)
            throws IOException {
        List<String> command = new ArrayList<>(system.command());
        command.addAll(List.of(
                "--name",
                address.name(),
                "--data-dir",
                directory.resolve(address.name()).toString()));
        command.addAll(
                List.of("--listen-client-urls", address.clientUrl(), "--advertise-client-urls", address.clientUrl()));
        command.addAll(
                List.of("--listen-peer-urls", address.peerUrl(), "--initial-advertise-peer-urls", address.peerUrl()));
        List<String> initialCluster =
                cluster.stream().map(each -> each.name() + "=" + each.peerUrl()).toList();
        command.addAll(
                List.of("--initial-cluster", String.join(",", initialCluster), "--initial-cluster-state", "new"));
        command.addAll(List.of("--quota-backend-bytes", Long.toString(QUOTA_BYTES)));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(address.name() + ".log").toFile()))
                .start();
        RUNNING.add(process);
        return new BenchMember(address, process);
    }

    MemberAddress address() {
        return address;
    }

    InetSocketAddress clientAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), address.clientPort());
    }

    ManagedChannel channel() {
        return channel;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(clientAddress());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** For frequent attempts: resets the back-off, so that a member that was not reachable is dialled at once. */
    KVGrpc.KVStub asyncKeyValueStub(long deadlineMs) {
        channel.resetConnectBackoff();
        return KVGrpc.newStub(channel).withDeadlineAfter(deadlineMs, TimeUnit.MILLISECONDS);
    }

    KVGrpc.KVBlockingStub keyValueStub() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_TIMEOUT_S, TimeUnit.SECONDS);
    }

    /** Returns nothing while the member does not serve requests. */
    Optional<StatusResponse> status() {
        try {
            return Optional.of(MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .status(StatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /** Sends SIGTERM and waits for the end. */
    void stop() {
        channel.shutdownNow();
        process.destroy();
        process.onExit().orTimeout(STOP_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    /** Sends SIGKILL. */
    void kill() {
        process.destroyForcibly().onExit().join();
        RUNNING.remove(process);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        kill();
    }
}
