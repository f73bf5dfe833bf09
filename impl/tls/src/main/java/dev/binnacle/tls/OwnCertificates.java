package dev.binnacle.tls;

import dev.binnacle.tls.x509.ChainVerifier;
import dev.binnacle.tls.x509.ChainVerifier.Role;
import dev.binnacle.tls.x509.RefusedCertificateException;
import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** Judges the certificates of a port as the other side of a connection will. It opens no socket. */
public final class OwnCertificates {
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);

    private final TlsFiles files;
    private final List<X509Certificate> chain;
    private final List<X509Certificate> authorities;

    /** @param files with a certificate for accepting connections */
    public OwnCertificates(TlsFiles files) throws IOException {
        Path caFile = files.trust().trustedCaFile();
        this.files = files;
        this.chain =
                PemFile.read(Objects.requireNonNull(files.server()).certFile()).certificates();
        this.authorities = caFile == null ? List.of() : PemFile.read(caFile).certificates();
    }

    /**
     * Why two members with these files could not connect, if one calls the other by the name {@code host}. Each end of
     * the handshake checks the other's certificate.
     */
    public Optional<String> refusalByPeer(String host) throws IOException {
        return failureOf(files, files, host);
    }

    /**
     * Why no client could connect, whatever authorities it trusts: the cipher suites do not fit the key, or the dates
     * of the certificate, of its issuer or of all trusted authorities are wrong.
     */
    public Optional<String> refusalByEveryClient(Instant now) throws IOException {
        TlsFiles anyone = new TlsFiles(files.server(), null, TrustPolicy.ALL_SERVERS, files.protocols());
        Optional<String> failure = failureOf(anyone, anyone, "localhost");
        if (failure.isEmpty() && !authorities.isEmpty() && authorities.stream().noneMatch(each -> isValid(each, now))) {
            return Optional.of("no certificate in " + files.trust().trustedCaFile() + " is valid now");
        }
        return failure.or(() -> verifyAsClient(now)
                .filter(refusal -> refusal.alert() == Alert.CERTIFICATE_EXPIRED)
                .map(Throwable::getMessage));
    }

    /** Why a client might refuse the certificate if it asks for one of {@code hosts}, or be refused itself. */
    public List<String> doubtsOfClients(Collection<String> hosts, Instant now) {
        List<String> doubts = new ArrayList<>();
        verifyAsClient(now).ifPresent(refusal -> doubts.add(String.valueOf(refusal.getMessage())));
        if (doubts.isEmpty()) {
            CertificateNames names = CertificateNames.of(chain.get(0));
            hosts.stream()
                    .filter(host -> !names.covers(host))
                    .forEach(host -> doubts.add("the certificate is valid for " + names.describe() + ", not " + host));
        }
        if (authorities.stream().anyMatch(each -> each.getSigAlgName().startsWith("SHA1"))) {
            doubts.add(
                    "a trusted authority uses SHA-1, and the clients whose certificates it has signed with SHA-1 are refused");
        }
        return doubts;
    }

    /** When the certificate expires, if that is soon. */
    public Optional<Instant> nearExpiry(Instant now) {
        X509Certificate own = chain.get(0);
        return isValid(own, now) && !isValid(own, now.plus(EXPIRY_NOTICE))
                ? Optional.of(own.getNotAfter().toInstant())
                : Optional.empty();
    }

    private static boolean isValid(X509Certificate certificate, Instant at) {
        return !at.isBefore(certificate.getNotBefore().toInstant())
                && !at.isAfter(certificate.getNotAfter().toInstant());
    }

    /** Clients may trust another authority than the member does. Then only the certificate itself is checked. */
    private Optional<RefusedCertificateException> verifyAsClient(Instant now) {
        X500Principal issuer = chain.getLast().getIssuerX500Principal();
        boolean knowsIssuer = authorities.stream()
                .anyMatch(each -> each.getSubjectX500Principal().equals(issuer));
        try {
            ChainVerifier.verify(knowsIssuer ? authorities : chain.subList(0, 1), chain, Role.SERVER, now);
            return Optional.empty();
        } catch (RefusedCertificateException e) {
            return Optional.of(e);
        }
    }

    private static Optional<String> failureOf(TlsFiles server, TlsFiles client, String host) throws IOException {
        try (var connection = new MemoryConnection(server.serverContext(List.of()), client.clientContext(), host)) {
            return connection.failure().map(cause -> String.valueOf(cause.getMessage()));
        }
    }
}
