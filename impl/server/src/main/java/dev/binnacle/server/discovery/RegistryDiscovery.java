package dev.binnacle.server.discovery;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.server.discovery.RegistryClient.RegisteredValue;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the members through keys in another etcd cluster, as etcd 3.6 and later do: {@code
 * /_etcd/registry/TOKEN/_config/size} has the size of the new cluster, and each member writes its name and URLs to
 * {@code /_etcd/registry/TOKEN/members/ID}. The first members to register form the cluster.
 */
final class RegistryDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryDiscovery.class);
    private static final String ROOT = "/_etcd/registry/";
    private static final long POLL_INTERVAL_MS = 500;

    private final RegistryClient registry;
    private final String prefix;

    RegistryDiscovery(RegistryClient registry, String token) {
        this.registry = registry;
        this.prefix = ROOT + token;
    }

    /** Registers this member and waits until all have. */
    Map<String, List<URI>> join(long memberId, String name, List<URI> peerUrls) throws StartException {
        int size = clusterSize();
        String ownKey = prefix + "/members/" + Long.toHexString(memberId);
        if (position(members(), ownKey) >= size) {
            throw full(size);
        }
        registry.put(
                ownKey,
                String.join(",", peerUrls.stream().map(url -> name + "=" + url).toList()));
        List<RegisteredValue> members = members();
        LOG.atInfo()
                .addKeyValue("cluster-size", size)
                .addKeyValue("found-peers", members.size())
                .log("waiting for peers from discovery service");
        while (members.size() < size) {
            RegistryClient.pause(POLL_INTERVAL_MS);
            members = members();
        }
        if (position(members, ownKey) >= size) {
            throw full(size);
        }
        return initialCluster(members.subList(0, size));
    }

    private StartException full(int size) {
        return new StartException("discovery: cluster is full: " + size + " other members have registered under "
                + shown(prefix) + "; do not reuse a token, create a new one");
    }

    /** Whoever knows the token can enter a member of their own, so messages lack it. */
    private String shown(String key) {
        return ROOT + "TOKEN" + key.substring(prefix.length());
    }

    private int clusterSize() throws StartException {
        String key = prefix + "/_config/size";
        String size = registry.get(key)
                .orElseThrow(() -> new StartException("discovery: size key not found: put the number of members into "
                        + shown(key) + " of the discovery service"));
        if (!size.strip().matches("[1-9][0-9]{0,3}")) {
            throw new StartException(
                    "discovery: size key is bad: " + shown(key) + " is \"" + size + "\", not a number");
        }
        return Integer.parseInt(size.strip());
    }

    /** In the order of their registration. */
    private List<RegisteredValue> members() throws StartException {
        return registry.list(prefix + "/members/").stream()
                .sorted(Comparator.comparingLong(RegisteredValue::createRevision))
                .toList();
    }

    /** The number of members before the one with this key. */
    private static int position(List<RegisteredValue> members, String key) {
        List<String> keys = members.stream().map(RegisteredValue::key).toList();
        return keys.contains(key) ? keys.indexOf(key) : keys.size();
    }

    private Map<String, List<URI>> initialCluster(List<RegisteredValue> members) throws StartException {
        Map<String, List<URI>> initial = new TreeMap<>();
        for (RegisteredValue member : members) {
            for (String part : member.value().strip().split(",", -1)) {
                String[] pair = part.split("=", 2);
                if (pair.length < 2) {
                    throw new StartException(
                            "discovery: the value of " + shown(member.key()) + " is not name=URL: " + part);
                }
                initial.computeIfAbsent(pair[0], name -> new ArrayList<>()).add(URI.create(pair[1]));
            }
        }
        return initial;
    }
}
