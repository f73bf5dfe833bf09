package dev.binnacle.tls;

import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The enabled TLS versions and cipher suites.
 *
 * @param minVersion oldest enabled version
 * @param maxVersion newest enabled version
 * @param cipherSuites IANA names of the suites for TLS 1.2; empty for those of etcd. The suites of
 *     TLS 1.3 are always enabled
 */
public record TlsProtocols(TlsVersion minVersion, TlsVersion maxVersion, List<String> cipherSuites) {
    public static final TlsProtocols DEFAULT = new TlsProtocols(TlsVersion.TLS_1_2, TlsVersion.TLS_1_3, List.of());

    static final String DISABLED_PROPERTY = "jdk.tls.disabledAlgorithms";

    static final List<String> TLS_1_3_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private static final List<String> DEFAULT_SUITES = List.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");

    public TlsProtocols {
        cipherSuites = List.copyOf(cipherSuites);
        if (minVersion.compareTo(maxVersion) > 0) {
            throw new IllegalArgumentException(
                    "the minimum TLS version " + minVersion + " is above the maximum " + maxVersion);
        }
        if (minVersion == TlsVersion.TLS_1_3 && !cipherSuites.isEmpty()) {
            throw new IllegalArgumentException(
                    "cipher suites cannot be configured with TLS 1.3 as the minimum version: leave them out");
        }
    }

    /**
     * The JDK disables the suites with RSA key exchange, which etcd uses if they are configured. Changes the whole
     * JVM, and must precede its first use of TLS.
     */
    public void permitConfiguredSuites() {
        String disabled = Security.getProperty(DISABLED_PROPERTY);
        if (disabled != null && cipherSuites.stream().anyMatch(suite -> suite.startsWith("TLS_RSA_"))) {
            Security.setProperty(DISABLED_PROPERTY, disabled.replaceAll(",\\s*TLS_RSA_\\*", ""));
        }
    }

    List<String> names() {
        return Arrays.stream(TlsVersion.values())
                .filter(version -> version.compareTo(minVersion) >= 0 && version.compareTo(maxVersion) <= 0)
                .map(TlsVersion::protocol)
                .toList();
    }

    /** Returns all suites to enable. */
    List<String> suites() {
        List<String> suites = new ArrayList<>(maxVersion == TlsVersion.TLS_1_3 ? TLS_1_3_SUITES : List.of());
        (cipherSuites.isEmpty() ? DEFAULT_SUITES : cipherSuites)
                .stream().map(TlsProtocols::ianaName).forEach(suites::add);
        return suites;
    }

    /** Go, and therefore etcd's flag, also accepts the names of these suites without the hash. */
    private static String ianaName(String suite) {
        return suite.endsWith("_WITH_CHACHA20_POLY1305") ? suite + "_SHA256" : suite;
    }
}
