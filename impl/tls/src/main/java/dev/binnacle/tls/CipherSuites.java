package dev.binnacle.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks configured cipher suites against those of the JDK, because Netty silently ignores unknown ones. */
final class CipherSuites {
    private static final Logger LOG = LoggerFactory.getLogger(CipherSuites.class);

    /** Suites that etcd accepts and that the JDK has removed or may have disabled. */
    private static final Pattern OLD = Pattern.compile("TLS_(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_"
            + "((RC4_128|3DES_EDE_CBC|AES_128_CBC|AES_256_CBC)_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)");

    private CipherSuites() {}

    /**
     * Returns the suites without the old ones that the library does not have.
     *
     * @throws IOException if a name is unknown, or if leaving out the old suites leaves none for TLS 1.2
     */
    static List<String> usable(List<String> suites) throws IOException {
        Set<String> supported = suitesOfJdk();
        List<String> usable = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String suite : suites) {
            if (supported.contains(suite)) {
                usable.add(suite);
            } else if (OLD.matcher(suite).matches()) {
                missing.add(suite);
            } else {
                throw new IOException("unknown cipher suite " + suite + "; supported: " + supported);
            }
        }
        if (!missing.isEmpty()) {
            if (TlsProtocols.TLS_1_3_SUITES.containsAll(usable)) {
                throw new IOException(
                        "the TLS library has none of the cipher suites " + missing + "; supported: " + supported);
            }
            LOG.warn("the cipher suites {} have no effect: the TLS library does not have them", missing);
        }
        return usable;
    }

    private static Set<String> suitesOfJdk() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[0], new TrustManager[0], null); // the default context would read all authorities
            return new TreeSet<>(List.of(context.getSupportedSSLParameters().getCipherSuites()));
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java does not support TLS: " + e.getMessage(), e);
        }
    }
}
