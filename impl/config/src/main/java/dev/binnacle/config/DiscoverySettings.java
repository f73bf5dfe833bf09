package dev.binnacle.config;

import java.util.List;

/** How a member of a new cluster finds the others, if {@code --initial-cluster} does not list them. */
public sealed interface DiscoverySettings {
    /**
     * SRV records of a domain.
     *
     * @param domain {@code --discovery-srv}
     * @param serviceSuffix {@code --discovery-srv-name}, may be empty
     */
    record Dns(String domain, String serviceSuffix) implements DiscoverySettings {}

    /**
     * Keys in another etcd cluster.
     *
     * @param token {@code --discovery-token}, the name of the new cluster there
     * @param endpoints {@code --discovery-endpoints}
     */
    record Registry(
            String token, List<String> endpoints, Timeouts timeouts, RegistryTls tls, String user, String password)
            implements DiscoverySettings {
        public Registry {
            endpoints = List.copyOf(endpoints);
        }
    }

    /** The flags {@code --discovery-*-timeout} and {@code --discovery-keepalive-time}. */
    record Timeouts(long dialMs, long requestMs, long keepAliveMs, long keepAliveTimeoutMs) {}

    /**
     * The flags {@code --discovery-insecure-* --discovery-cert --discovery-key --discovery-cacert}; files may be empty.
     */
    record RegistryTls(boolean isOff, boolean trustsAll, String certFile, String keyFile, String caFile) {
        /** As in etcd, the scheme decides; without one, any TLS setting turns TLS on. */
        public boolean isUsedFor(String endpoint) {
            boolean isConfigured = !isOff || trustsAll || !certFile.isEmpty() || !caFile.isEmpty();
            return endpoint.startsWith("https://") || (isConfigured && !endpoint.startsWith("http://"));
        }
    }
}
