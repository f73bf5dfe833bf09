package dev.binnacle.tls.x509;

import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;

/**
 * One certificate and the rules that concern it alone. Methods that read an extension throw an {@link
 * IllegalArgumentException} if it is malformed.
 */
public record ParsedCertificate(X509Certificate x509) {
    private static final int KEY_CERT_SIGN_BIT = 5;
    private static final Set<Integer> ADDRESS_LENGTHS = Set.of(4, 16);
    private static final Set<ASN1ObjectIdentifier> UNDERSTOOD_EXTENSIONS = Set.of(
            Extension.basicConstraints,
            Extension.certificatePolicies,
            Extension.cRLDistributionPoints,
            Extension.extendedKeyUsage,
            Extension.inhibitAnyPolicy,
            Extension.keyUsage,
            Extension.policyConstraints,
            Extension.policyMappings);

    /** Returns the subject alternative names. */
    public List<GeneralName> alternativeNames() {
        byte[] names = extension(Extension.subjectAlternativeName);
        return names == null
                ? List.of()
                : List.of(GeneralNames.getInstance(names).getNames());
    }

    byte @Nullable [] extension(ASN1ObjectIdentifier id) {
        byte[] wrapped = x509.getExtensionValue(id.getId());
        return wrapped == null ? null : ASN1OctetString.getInstance(wrapped).getOctets();
    }

    /** Checks what must hold for every certificate of a chain, the root included. */
    void check(Instant now) throws RefusedCertificateException {
        if (x509.getSerialNumber().signum() < 0) {
            throw new RefusedCertificateException(Alert.DECODE_ERROR, "x509: negative serial number in " + this);
        }
        for (String id : Objects.requireNonNullElse(x509.getCriticalExtensionOIDs(), Set.<String>of())) {
            if (!isUnderstood(new ASN1ObjectIdentifier(id))) {
                throw new RefusedCertificateException("x509: unhandled critical extension " + id + " in " + this);
            }
        }
        if (alternativeNames().stream().anyMatch(ParsedCertificate::isMalformedAddress)) {
            throw new RefusedCertificateException(Alert.DECODE_ERROR, "x509: cannot parse IP address in " + this);
        }
        Instant start = x509.getNotBefore().toInstant();
        Instant end = x509.getNotAfter().toInstant();
        if (now.isBefore(start) || now.isAfter(end)) {
            throw new RefusedCertificateException(
                    Alert.CERTIFICATE_EXPIRED,
                    "x509: certificate has expired or is not yet valid: " + this + " is valid from " + start + " to "
                            + end);
        }
    }

    private static boolean isMalformedAddress(GeneralName name) {
        return name.getTagNo() == GeneralName.iPAddress
                && !ADDRESS_LENGTHS.contains(
                        ASN1OctetString.getInstance(name.getName()).getOctets().length);
    }

    private boolean isUnderstood(ASN1ObjectIdentifier id) {
        if (id.equals(Extension.subjectAlternativeName)) {
            return alternativeNames().stream().anyMatch(NameConstraints::hasKnownType);
        }
        return id.equals(Extension.nameConstraints)
                ? NameConstraints.of(this).hasOnlyKnownTypes()
                : UNDERSTOOD_EXTENSIONS.contains(id);
    }

    /** A certificate of version 1 cannot say whether it may sign others. */
    void checkMaySign() throws RefusedCertificateException {
        if (x509.getVersion() >= 3 && x509.getBasicConstraints() < 0) {
            throw notAnAuthority();
        }
        boolean[] usages = x509.getKeyUsage();
        if (usages != null && !usages[KEY_CERT_SIGN_BIT] && !Arrays.equals(usages, new boolean[usages.length])) {
            throw new RefusedCertificateException(this + " has key usages, and keyCertSign is not among them");
        }
    }

    /** Checks the place of an authority in a chain that has {@code authoritiesBelow} more of them below it. */
    void checkPlace(boolean isRoot, int authoritiesBelow) throws RefusedCertificateException {
        if (x509.getVersion() < 3 && !isRoot) {
            throw notAnAuthority();
        }
        if (x509.getVersion() >= 3 && authoritiesBelow > x509.getBasicConstraints()) {
            throw new RefusedCertificateException("x509: too many intermediates for path length constraint of " + this);
        }
    }

    private RefusedCertificateException notAnAuthority() {
        return new RefusedCertificateException(this + " is not an authority: it lacks basicConstraints=CA:TRUE");
    }

    boolean allows(KeyPurposeId purpose) {
        byte[] extension = extension(Extension.extendedKeyUsage);
        if (extension == null || ASN1Sequence.getInstance(extension).size() == 0) {
            return true;
        }
        ExtendedKeyUsage usages = ExtendedKeyUsage.getInstance(extension);
        return usages.hasKeyPurposeId(purpose) || usages.hasKeyPurposeId(KeyPurposeId.anyExtendedKeyUsage);
    }

    /** Compares the bytes of the names; the JDK would ignore their case and their string types. */
    boolean namesAsIssuer(ParsedCertificate other) {
        return Arrays.equals(
                x509.getIssuerX500Principal().getEncoded(),
                other.x509.getSubjectX500Principal().getEncoded());
    }

    /** Whether both are the same authority, perhaps signed by different ones. */
    boolean hasSameIdentity(ParsedCertificate other) {
        return x509.getSubjectX500Principal().equals(other.x509.getSubjectX500Principal())
                && x509.getPublicKey().equals(other.x509.getPublicKey())
                && alternativeNames().equals(other.alternativeNames());
    }

    @Override
    public String toString() {
        return "\"" + x509.getSubjectX500Principal().getName() + "\"";
    }
}
