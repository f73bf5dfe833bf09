package dev.binnacle.faults.cluster;

import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.ProxyNetwork;
import dev.binnacle.local.ConnectionOwners;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs members as plain processes, with a TCP proxy in front of each peer port. Needs no privileges. */
public final class ProxyBackend implements ClusterBackend {
    private static final String HOST = "127.0.0.1";

    private record ProxiedMember(int clientPort, int peerPort, int proxyPort) {}

    private final Map<String, ProxiedMember> proxiedMembers = new HashMap<>();
    private final ConnectionOwners connectionOwners = new ConnectionOwners();
    private final ProxyNetwork network;

    public ProxyBackend(long seed) {
        this.network = new ProxyNetwork(seed);
    }

    /** Returns the reason why it cannot be used, or an empty string. */
    public static String unavailableReason() {
        return Files.isReadable(Path.of("/proc/net/tcp"))
                ? ""
                : "the owner of a connection is read from /proc/net/tcp, which does not exist";
    }

    /** The capabilities that this backend lacks on this machine, with the reasons. */
    public static Map<Capability, String> missingCapabilities() {
        Map<Capability, String> missing = HostCapabilities.missingCapabilities();
        missing.remove(Capability.DELAYS); // implemented by the proxy
        missing.remove(Capability.BANDWIDTH);
        for (Capability each : List.of(Capability.LOSS, Capability.PACKETS)) {
            missing.put(each, "a proxy transfers bytes, not packets");
        }
        missing.put(Capability.LINK_DOWN, "members share the machine's network");
        return missing;
    }

    @Override
    public void prepareMember(String member) throws IOException {
        int peerPort = FreePort.next();
        int proxyPort = network.addProxy(member, peerPort, connectionOwners::memberOf);
        proxiedMembers.put(member, new ProxiedMember(FreePort.next(), peerPort, proxyPort));
    }

    private ProxiedMember proxiedMember(String member) {
        return Objects.requireNonNull(proxiedMembers.get(member), member);
    }

    @Override
    public Endpoint clientEndpoint(String member) {
        return new Endpoint(HOST, proxiedMember(member).clientPort());
    }

    @Override
    public Endpoint peerEndpoint(String member) {
        return new Endpoint(HOST, proxiedMember(member).proxyPort());
    }

    @Override
    public Endpoint peerListenEndpoint(String member) {
        return new Endpoint(HOST, proxiedMember(member).peerPort());
    }

    @Override
    public ManagedProcess launch(MemberLaunch memberLaunch) throws IOException {
        ManagedProcess process = memberLaunch.asProcess(List.of());
        connectionOwners.addMember(memberLaunch.member(), process.pid());
        return process;
    }

    @Override
    public MemberNetwork network() {
        return network;
    }

    @Override
    public void close() throws IOException {
        network.close();
    }
}
