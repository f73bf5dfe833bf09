package dev.binnacle.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where a member keeps its data and how it is reached. The flags that say so are the same for Binnacle and for etcd.
 *
 * @param clientUrls on which it listens for clients, and which it advertises; separated by commas
 * @param peerUrl that it advertises to its peers
 * @param peerListenUrl differs from {@code peerUrl} if a proxy is in between
 */
public record MemberSpec(String name, Path dataDir, String clientUrls, String peerUrl, String peerListenUrl) {
    /** Describes a member that its peers reach directly. */
    public MemberSpec(String name, Path dataDir, String clientUrls, String peerUrl) {
        this(name, dataDir, clientUrls, peerUrl, peerUrl);
    }

    /** Describes a member on two free ports of 127.0.0.1. */
    public static MemberSpec onFreePorts(String name, Path dataDir, boolean usesTls) throws IOException {
        String host = (usesTls ? "https" : "http") + "://127.0.0.1:";
        return new MemberSpec(name, dataDir, host + FreePort.next(), host + FreePort.next());
    }

    /** Returns a copy that its peers reach through a proxy on this port of the same host. */
    public MemberSpec behindPeerPort(int port) {
        return new MemberSpec(name, dataDir, clientUrls, peerUrl.replaceFirst("\\d+$", "" + port), peerListenUrl);
    }

    /** Of the first URL for clients. */
    public InetSocketAddress clientAddress() {
        URI url = URI.create(clientUrls.split(",", 2)[0]);
        return new InetSocketAddress(url.getHost(), url.getPort());
    }

    public int peerListenPort() {
        return URI.create(peerListenUrl).getPort();
    }

    /** Returns the flags that a restore and a start have in common, for a cluster that includes this member. */
    public List<String> identityFlags(List<MemberSpec> cluster) {
        String initialCluster =
                cluster.stream().map(each -> each.name + "=" + each.peerUrl).collect(Collectors.joining(","));
        return List.of(
                "--name=" + name,
                "--data-dir=" + dataDir,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=" + initialCluster);
    }

    /** Returns the flags of a start. The list may be extended. */
    public List<String> flags(List<MemberSpec> cluster) {
        List<String> flags = new ArrayList<>(identityFlags(cluster));
        flags.add("--listen-client-urls=" + clientUrls);
        flags.add("--advertise-client-urls=" + clientUrls);
        flags.add("--listen-peer-urls=" + peerListenUrl);
        return flags;
    }
}
