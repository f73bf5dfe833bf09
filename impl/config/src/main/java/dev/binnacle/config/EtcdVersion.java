package dev.binnacle.config;

/** The version of etcd that this server is compatible with. Clients select their features by it. */
public final class EtcdVersion {
    /** The release whose API and semantics the server implements. */
    public static final String SERVER = "3.7.1";

    /** The cluster version of such servers. */
    public static final String CLUSTER = "3.7.0";

    private EtcdVersion() {}

    public static String json(String clusterVersion) {
        String cluster = clusterVersion.isEmpty() ? "not_decided" : clusterVersion;
        return "{\"etcdserver\":\"" + SERVER + "\",\"etcdcluster\":\"" + cluster + "\",\"storage\":\"" + CLUSTER
                + "\"}";
    }
}
