package dev.binnacle.tls.x509;

import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a valid chain from the certificate of the other side to a trusted one. The other side may send its
 * intermediates in any order, and needless ones too. Any certificate may be trusted, not only a self-signed one.
 */
public final class ChainVerifier {
    /** Bounds the search among certificates that sign each other. */
    private static final int SIGNATURE_CHECKS_MAX = 100;

    private final List<ParsedCertificate> trusted;
    private final List<ParsedCertificate> presented;
    private final Role role;
    private final Instant now;
    private final List<ParsedCertificate> chain = new ArrayList<>();
    private int signatureCheckCount;
    /** Why a certificate with the name of an issuer is not that issuer. */
    private String issuerProblem = "";
    /** Why a chain of real issuers is invalid. */
    private @Nullable RefusedCertificateException chainProblem;

    /** What the other side is in the connection. */
    public enum Role {
        CLIENT("clientAuth"),
        SERVER("serverAuth");

        private final String usageName;

        Role(String usageName) {
            this.usageName = usageName;
        }

        private KeyPurposeId purpose() {
            return this == CLIENT ? KeyPurposeId.id_kp_clientAuth : KeyPurposeId.id_kp_serverAuth;
        }
    }

    private ChainVerifier(List<X509Certificate> trusted, List<X509Certificate> presented, Role role, Instant now) {
        this.trusted = trusted.stream().map(ParsedCertificate::new).toList();
        this.presented = presented.stream().map(ParsedCertificate::new).toList();
        this.role = role;
        this.now = now;
    }

    /** @param presented what the other side sent, its own certificate first */
    public static void verify(List<X509Certificate> trusted, List<X509Certificate> presented, Role role, Instant now)
            throws RefusedCertificateException {
        try {
            new ChainVerifier(trusted, presented, role, now).verify();
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException e) {
            throw new RefusedCertificateException("x509: malformed extension: " + e.getMessage());
        }
    }

    private void verify() throws RefusedCertificateException {
        ParsedCertificate own = presented.get(0);
        own.check(now);
        Algorithms.checkKey(own);
        chain.add(own);
        if (trusted.contains(own) ? isValidChain() : findChain()) {
            return;
        }
        if (chainProblem != null) {
            throw chainProblem;
        }
        String hint = issuerProblem.isEmpty()
                ? own + " was issued by \""
                        + own.x509().getIssuerX500Principal().getName()
                        + "\", and no chain leads from there to a trusted certificate"
                : issuerProblem;
        throw new RefusedCertificateException(
                Alert.UNKNOWN_CA, "x509: certificate signed by unknown authority: " + hint);
    }

    /** Tries each issuer of the last certificate of the chain. */
    private boolean findChain() {
        return trusted.stream().anyMatch(root -> findChainThrough(root, true))
                || presented.stream().skip(1).anyMatch(intermediate -> findChainThrough(intermediate, false));
    }

    private boolean findChainThrough(ParsedCertificate issuer, boolean isRoot) {
        ParsedCertificate last = chain.getLast();
        if (!last.namesAsIssuer(issuer)
                || chain.stream().anyMatch(issuer::hasSameIdentity)
                || signatureCheckCount++ >= SIGNATURE_CHECKS_MAX) {
            return false;
        }
        try {
            Algorithms.checkSignature(last, issuer);
            issuer.checkMaySign();
        } catch (RefusedCertificateException e) {
            issuerProblem = issuerProblem.isEmpty() ? String.valueOf(e.getMessage()) : issuerProblem;
            return false;
        }
        try {
            issuer.check(now);
            issuer.checkPlace(isRoot, chain.size() - 1);
        } catch (RefusedCertificateException e) {
            chainProblem = e;
            return false;
        }
        chain.add(issuer);
        boolean isFound = isRoot ? isValidChain() : findChain();
        chain.removeLast();
        return isFound;
    }

    /** The rules that concern a whole chain. */
    private boolean isValidChain() {
        try {
            for (int i = 0; i < chain.size(); i++) {
                if (!chain.get(i).allows(role.purpose())) {
                    throw new RefusedCertificateException("x509: certificate specifies an incompatible key usage: "
                            + chain.get(i) + " has extended key usages, and " + role.usageName + " is not among them");
                }
                NameConstraints constraints = NameConstraints.of(chain.get(i));
                for (ParsedCertificate below : chain.subList(0, i)) {
                    constraints.check(below);
                }
            }
            PolicyValidation.check(chain);
            return true;
        } catch (RefusedCertificateException e) {
            chainProblem = e;
            return false;
        }
    }
}
