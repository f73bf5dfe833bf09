package dev.binnacle.faults.bench;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.faults.delay.SyncDelay;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.local.SharedCertificate;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member process with a client. */
final class BenchMember implements AutoCloseable {
    private static final long CALL_TIMEOUT_S = 900;
    private static final long STOP_TIMEOUT_S = 60;
    /** Enough for ten million objects. */
    private static final long QUOTA_BYTES = 64L << 30;
    /** @param peerPort differs from {@code peerListenPort} if a relay delays the links */
    record MemberAddress(
            String name,
            int clientPort,
            int peerPort,
            int peerListenPort,
            @Nullable SharedCertificate tls) {
        private String url(int port) {
            return (tls == null ? "http" : "https") + "://127.0.0.1:" + port;
        }

        String clientUrl() {
            return url(clientPort);
        }

        String peerUrl() {
            return url(peerPort);
        }

        MemberSpec specIn(Path directory) {
            return new MemberSpec(name, directory.resolve(name), clientUrl(), peerUrl(), url(peerListenPort));
        }
    }

    private final MemberAddress address;
    private final ManagedProcess process;
    private final ManagedChannel channel;

    private BenchMember(MemberAddress address, ManagedProcess process) throws IOException {
        this.address = address;
        this.process = process;
        this.channel = newChannel();
    }

    private ManagedChannel newChannel() throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress("127.0.0.1", address.clientPort());
        return (address.tls == null ? builder.usePlaintext() : builder.sslContext(clientContext(address.tls)))
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .disableRetry()
                .directExecutor()
                .build();
    }

    private static SslContext clientContext(SharedCertificate tls) throws IOException {
        return GrpcSslContexts.forClient()
                .keyManager(tls.certificate().toFile(), tls.key().toFile())
                .trustManager(tls.certificate().toFile())
                .build();
    }

    /** Starts the process without waiting until it serves requests. */
    static BenchMember start(
            BenchSystem system,
            MemberAddress address,
            List<MemberAddress> cluster,
            Path directory,
            Delays delays,
            String... flags)
            throws IOException {
        Path log = directory.resolve(address.name() + ".log");
        List<MemberSpec> specs =
                cluster.stream().map(each -> each.specIn(directory)).toList();
        StoreFile store = system.store();
        if (store != null) {
            List<String> start = store.prepareStart(address.specIn(directory), specs, "new", directory, List.of());
            return new BenchMember(
                    address, ManagedProcess.startGroup(SyncDelay.around(start, delays.syncUs()), Map.of(), log));
        }
        List<String> command = new ArrayList<>(system.command());
        command.addAll(address.specIn(directory).flags(specs));
        command.add("--quota-backend-bytes=" + QUOTA_BYTES);
        command.addAll(address.tls == null ? List.of() : address.tls.memberFlags());
        command.addAll(List.of(flags));

        return new BenchMember(
                address, ManagedProcess.start(SyncDelay.around(command, delays.syncUs()), Map.of(), log));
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

    Stream<Long> pids() {
        return Stream.concat(
                        Stream.of(process.pid()), process.processes().stream().map(ProcessHandle::pid))
                .distinct();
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
        terminate();
    }

    /** As {@link #stop}, but the client stays connected and is not warned. */
    void terminate() {
        process.terminate(TimeUnit.SECONDS.toMillis(STOP_TIMEOUT_S));
    }

    /** Sends SIGSTOP. */
    void freeze() throws IOException {
        ManagedProcess.signal("STOP", List.of(process));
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
