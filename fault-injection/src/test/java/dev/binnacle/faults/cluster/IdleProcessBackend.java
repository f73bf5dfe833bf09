package dev.binnacle.faults.cluster;

import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A backend whose members are idle processes. All clients connect to the same port, where a test may run a server.
 *
 * @param onMemberStopped called with the name of each member whose process has ended
 * @param memberNetwork null for tests without link faults
 */
record IdleProcessBackend(
        int port,
        Consumer<String> onMemberStopped,
        @Nullable MemberNetwork memberNetwork) implements ClusterBackend {
    IdleProcessBackend(int port, Consumer<String> onEnd) {
        this(port, onEnd, null);
    }

    IdleProcessBackend(int port) {
        this(port, member -> {});
    }

    @Override
    public void prepareMember(String member) {}

    @Override
    public Endpoint clientEndpoint(String member) {
        return new Endpoint("127.0.0.1", port);
    }

    @Override
    public Endpoint peerEndpoint(String member) {
        return clientEndpoint(member);
    }

    @Override
    public Endpoint peerListenEndpoint(String member) {
        return clientEndpoint(member);
    }

    @Override
    public ManagedProcess launch(MemberLaunch memberLaunch) throws IOException {
        return new ManagedProcess(new ProcessBuilder("sleep", "60").start().toHandle());
    }

    @Override
    public void memberStopped(String member) {
        onMemberStopped.accept(member);
    }

    @Override
    public MemberNetwork network() {
        return Objects.requireNonNull(memberNetwork, "this test has no network");
    }

    @Override
    public void close() {}
}
