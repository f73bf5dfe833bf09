package dev.binnacle.node.fake;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.fake.Members;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The flags of the first of the {@link Members}. */
public final class MemberFlags {
    private MemberFlags() {}

    /** The flag that names these members. */
    public static String initialCluster(long... ids) {
        return LongStream.of(ids)
                .mapToObj(id -> "m" + id + "=" + Members.peerUrl(id))
                .collect(Collectors.joining(",", "initial-cluster=", ""));
    }

    /** @param flags each as {@code name=value} */
    public static MemberConfig configOfFirst(String... flags) {
        Map<String, String> values = new HashMap<>();
        values.put("name", "m1");
        values.put("listen-peer-urls", Members.peerUrl(1).toString());
        values.put("initial-advertise-peer-urls", Members.peerUrl(1).toString());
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
