package dev.binnacle.tls;

import dev.binnacle.tls.x509.ChainVerifier;
import dev.binnacle.tls.x509.ChainVerifier.Role;
import dev.binnacle.tls.x509.RefusedCertificateException;
import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRL;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Validates certificate chains with the {@link ChainVerifier} and then applies a {@link TrustPolicy}: revoked serial
 * numbers, allowed common names and allowed hostnames. A resumed session is checked again.
 */
final class PolicyTrustManager extends X509ExtendedTrustManager implements ResumableX509ExtendedTrustManager {
    private final List<X509Certificate> authorities;
    private final TrustPolicy trust;
    private final Set<BigInteger> revokedSerials;

    PolicyTrustManager(TrustPolicy trust, FileContents contents) throws IOException {
        Path file = trust.trustedCaFile();
        this.authorities = file == null
                ? SystemAuthorities.read(System.getenv())
                : PemFile.of(file, contents).certificates();
        this.trust = trust;
        this.revokedSerials = revokedSerials(trust, contents);
    }

    /** Like etcd, compares serial numbers only and ignores the issuer and the signature of the list. */
    private static Set<BigInteger> revokedSerials(TrustPolicy trust, FileContents contents) throws IOException {
        Path file = trust.crlFile();
        Set<BigInteger> serials = new HashSet<>();
        if (file == null) {
            return serials;
        }
        try {
            ByteArrayInputStream in = new ByteArrayInputStream(contents.of(file));
            for (CRL crl : CertificateFactory.getInstance("X.509").generateCRLs(in)) {
                Set<? extends X509CRLEntry> entries = ((X509CRL) crl).getRevokedCertificates();
                if (entries != null) {
                    entries.forEach(entry -> serials.add(entry.getSerialNumber()));
                }
            }
            return serials;
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " holds no certificate revocation list: " + e.getMessage(), e);
        }
    }

    private void check(X509Certificate[] chain, Role role, SSLEngine engine) throws RefusedCertificateException {
        try {
            ChainVerifier.verify(authorities, List.of(chain), role, Instant.now());
            CertificateNames names = CertificateNames.of(chain[0]);
            if (role == Role.SERVER && !names.covers(String.valueOf(engine.getPeerHost()))) {
                throw new RefusedCertificateException(
                        "x509: certificate is valid for " + names.describe() + ", not " + engine.getPeerHost());
            }
            checkPolicy(chain, names);
        } catch (RefusedCertificateException e) {
            JdkAlerts.send(engine, role == Role.CLIENT ? e.alert() : Alert.BAD_CERTIFICATE, e); // as Go does
            throw e;
        }
    }

    /**
     * Checks the chain of an open connection. It need not be valid any more, as long as it was at the handshake: an
     * expiry that nobody has noticed must not end all connections of a cluster in one moment.
     */
    void checkAgain(X509Certificate[] chain, Role role, Instant handshake) throws RefusedCertificateException {
        try {
            ChainVerifier.verify(authorities, List.of(chain), role, handshake);
        } catch (RefusedCertificateException e) { // a renewed authority may be younger than the connection
            ChainVerifier.verify(authorities, List.of(chain), role, Instant.now());
        }
        checkPolicy(chain, CertificateNames.of(chain[0]));
    }

    private void checkPolicy(X509Certificate[] chain, CertificateNames names) throws RefusedCertificateException {
        for (X509Certificate certificate : chain) {
            if (revokedSerials.contains(certificate.getSerialNumber())) {
                throw new RefusedCertificateException(
                        Alert.CERTIFICATE_REVOKED,
                        "certificate with serial number "
                                + certificate.getSerialNumber().toString(16) + " is revoked");
            }
        }
        List<String> commonNames = trust.allowedCommonNames();
        String commonName = CertificateNames.commonName(chain[0]).orElse("");
        if (!commonNames.isEmpty() && !commonNames.contains(commonName)) {
            throw new RefusedCertificateException("common name \"" + commonName + "\" is not among " + commonNames);
        }
        List<String> hostnames = trust.allowedHostnames();
        if (!hostnames.isEmpty() && hostnames.stream().noneMatch(names::covers)) {
            throw new RefusedCertificateException("certificate is valid for none of the hostnames " + hostnames);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, Role.CLIENT, engine);
    }

    @Override
    public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine) throws CertificateException {
        check(chain, Role.CLIENT, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, Role.SERVER, engine);
    }

    @Override
    public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine) throws CertificateException {
        check(chain, Role.SERVER, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw withoutEngine();
    }

    private static CertificateException withoutEngine() {
        return new CertificateException("only the connections of an SSLEngine can be checked");
    }

    /** A server names these to its clients. Those of the system would be too many. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.trustedCaFile() == null ? new X509Certificate[0] : authorities.toArray(X509Certificate[]::new);
    }
}
