package dev.binnacle.faults.bench;

import dev.binnacle.faults.api.KVGrpc;
import dev.binnacle.faults.api.MaintenanceGrpc;
import dev.binnacle.faults.api.StatusRequest;
import dev.binnacle.faults.api.StatusResponse;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A member process with a client. */
final class BenchMember implements AutoCloseable {
    private static final long CALL_TIMEOUT_S = 900;
    private static final long STOP_TIMEOUT_S = 60;
    /** Enough for ten million keys. */
    private static final long QUOTA_BYTES = 8L << 30;
    /** The name and the ports of a member. */
    record MemberAddress(String name, int clientPort, int peerPort) {
        String clientUrl() {
            return "http://127.0.0.1:" + clientPort;
        }

        String peerUrl() {
            return "http://127.0.0.1:" + peerPort;
        }

        MemberSpec specIn(Path directory) {
            return new MemberSpec(name, directory.resolve(name), clientUrl(), peerUrl());
        }
    }

    private final MemberAddress address;
    private final ManagedProcess process;
    private final ManagedChannel channel;

    private BenchMember(MemberAddress address, ManagedProcess process) {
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
        command.addAll(address.specIn(directory)
                .flags(cluster.stream().map(each -> each.specIn(directory)).toList()));
        command.add("--quota-backend-bytes=" + QUOTA_BYTES);
        Path log = directory.resolve(address.name() + ".log");
        return new BenchMember(address, ManagedProcess.start(command, Map.of(), log));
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

    /** Sends SIGTERM, and SIGKILL if the member has not ended after a minute. */
    void stop() {
        channel.shutdownNow();
        process.terminate(TimeUnit.SECONDS.toMillis(STOP_TIMEOUT_S));
    }

    /** Sends SIGKILL. */
    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        kill();
    }
}
