package dev.binnacle.faults.bench;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import io.grpc.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One start of a member as an experiment sees it, with a connection that was opened for this start. */
record BenchMember(int number, MemberSpec spec, ManagedProcess process, EtcdClient client) {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    String clientUrl() {
        return spec.clientUrls();
    }

    InetSocketAddress clientAddress() {
        return spec.clientAddress();
    }

    Channel channel() {
        return client.channel();
    }

    KVGrpc.KVBlockingStub keyValueStub() {
        return client.kv(CALL_TIMEOUT.toMillis());
    }

    Stream<Long> pids() {
        return Stream.concat(
                        Stream.of(process.pid()), process.processes().stream().map(ProcessHandle::pid))
                .distinct();
    }

    boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(clientAddress());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends SIGTERM, and SIGKILL if the member has not ended after a minute. */
    void stop() {
        client.close();
        terminate();
    }

    /** As {@link #stop}, but the client stays connected and is not warned. */
    void terminate() {
        process.terminate(STOP_TIMEOUT.toMillis());
    }

    /** Sends SIGSTOP. */
    void freeze() throws IOException {
        ManagedProcess.signal("STOP", List.of(process));
    }

    /** Sends SIGKILL. */
    void kill() {
        process.kill();
    }
}
