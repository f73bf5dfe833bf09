package dev.binnacle.local;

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
