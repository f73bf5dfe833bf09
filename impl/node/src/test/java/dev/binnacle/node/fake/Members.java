package dev.binnacle.node.fake;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.store.ClusterMember;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Members with small ids, and the flags of the first one. Nothing listens on their URLs, or connects to them. */
public final class Members {
    private Members() {}

    public static URI peerUrl(long id) {
        return URI.create("http://127.0.0." + id + ":2380");
    }

    /** A voter that has started. */
    public static ClusterMember voter(long id) {
        return unstarted(id).published("m" + id, List.of("http://127.0.0." + id + ":2379"));
    }

    public static List<ClusterMember> voters(long... ids) {
        return LongStream.of(ids).mapToObj(Members::voter).toList();
    }

    /** A voter that was added, and has never run. */
    public static ClusterMember unstarted(long id) {
        return new ClusterMember(id, "", List.of(peerUrl(id).toString()), List.of(), false);
    }

    public static ClusterMember learner(long id) {
        ClusterMember voter = voter(id);
        return new ClusterMember(id, voter.name(), voter.peerUrls(), voter.clientUrls(), true);
    }

    /** The flag that names these members. */
    public static String initialCluster(long... ids) {
        return LongStream.of(ids)
                .mapToObj(id -> "m" + id + "=" + peerUrl(id))
                .collect(Collectors.joining(",", "initial-cluster=", ""));
    }

    /** @param flags each as {@code name=value} */
    public static MemberConfig configOfFirst(String... flags) {
        Map<String, String> values = new HashMap<>();
        values.put("name", "m1");
        values.put("listen-peer-urls", peerUrl(1).toString());
        values.put("initial-advertise-peer-urls", peerUrl(1).toString());
        values.put("listen-client-urls", "http://127.0.0.1:2379");
        values.put("advertise-client-urls", "http://127.0.0.1:2379");
        for (String flag : flags) {
            values.put(flag.substring(0, flag.indexOf('=')), flag.substring(flag.indexOf('=') + 1));
        }
        try {
            return ConfigLoader.load(values, Map.of()).config();
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
