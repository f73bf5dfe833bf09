package dev.binnacle.tls.x509;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.PolicyConstraints;
import org.jspecify.annotations.Nullable;

/**
 * Certificate policies (RFC 5280, section 6.1). A member asks for no policy, so a chain fails only if an authority
 * requires one and none reaches down to the last certificate. For that, the lowest level of the RFC's tree is enough.
 */
final class PolicyValidation {
    private static final ASN1ObjectIdentifier ANY_POLICY = new ASN1ObjectIdentifier("2.5.29.32.0");

    private Set<ASN1ObjectIdentifier> expected = Set.of(ANY_POLICY);
    // Each of these counts the certificates that may follow before its restriction applies.
    private int untilPolicyRequired = Integer.MAX_VALUE;
    private int untilMappingInhibited = Integer.MAX_VALUE;
    private int untilAnyPolicyInhibited = Integer.MAX_VALUE;

    private PolicyValidation() {}

    /** @param chain from the certificate of the other side to the root, whose policies do not count */
    static void check(List<ParsedCertificate> chain) throws RefusedCertificateException {
        PolicyValidation validation = new PolicyValidation();
        for (int i = chain.size() - 2; i >= 0; i--) {
            validation.add(chain.get(i), i > 0);
        }
        if (validation.untilPolicyRequired <= 0 && validation.expected.isEmpty()) {
            throw new RefusedCertificateException("x509: no valid chains built: invalid policies: an authority"
                    + " requires a certificate policy that " + chain.get(0) + " does not have");
        }
    }

    private void add(ParsedCertificate certificate, boolean isAuthority) {
        boolean isCounted = !isAuthority || !certificate.namesAsIssuer(certificate);
        Set<ASN1ObjectIdentifier> valid = new HashSet<>();
        for (ASN1Encodable information : entries(certificate, Extension.certificatePolicies)) {
            ASN1ObjectIdentifier policy = idAt(information, 0);
            if (policy.equals(ANY_POLICY)) {
                valid.addAll(untilAnyPolicyInhibited > 0 || !isCounted ? expected : Set.of());
            } else if (expected.contains(policy) || expected.contains(ANY_POLICY)) {
                valid.add(policy);
            }
        }
        expected = isAuthority ? mapped(valid, entries(certificate, Extension.policyMappings)) : valid;
        if (isCounted) {
            untilPolicyRequired--;
            untilMappingInhibited--;
            untilAnyPolicyInhibited--;
        }
        addConstraints(certificate);
    }

    private Set<ASN1ObjectIdentifier> mapped(Set<ASN1ObjectIdentifier> valid, List<ASN1Encodable> mappings) {
        Set<ASN1ObjectIdentifier> result = new HashSet<>(valid);
        mappings.forEach(mapping -> result.remove(idAt(mapping, 0)));
        for (ASN1Encodable mapping : mappings) {
            if (idAt(mapping, 0).equals(ANY_POLICY) || idAt(mapping, 1).equals(ANY_POLICY)) {
                throw new IllegalArgumentException("a policy mapping contains anyPolicy");
            }
            if (untilMappingInhibited > 0 && (valid.contains(idAt(mapping, 0)) || valid.contains(ANY_POLICY))) {
                result.add(idAt(mapping, 1));
            }
        }
        return result;
    }

    private void addConstraints(ParsedCertificate certificate) {
        PolicyConstraints constraints =
                PolicyConstraints.getInstance(certificate.extension(Extension.policyConstraints));
        if (constraints != null) {
            untilPolicyRequired = lower(untilPolicyRequired, constraints.getRequireExplicitPolicyMapping());
            untilMappingInhibited = lower(untilMappingInhibited, constraints.getInhibitPolicyMapping());
        }
        ASN1Integer inhibitAny = ASN1Integer.getInstance(certificate.extension(Extension.inhibitAnyPolicy));
        untilAnyPolicyInhibited = lower(untilAnyPolicyInhibited, inhibitAny == null ? null : inhibitAny.getValue());
    }

    private static int lower(int count, @Nullable BigInteger limit) {
        return limit == null || limit.signum() < 0
                ? count
                : limit.min(BigInteger.valueOf(count)).intValue();
    }

    private static List<ASN1Encodable> entries(ParsedCertificate certificate, ASN1ObjectIdentifier extension) {
        byte[] sequence = certificate.extension(extension);
        return sequence == null
                ? List.of()
                : List.of(ASN1Sequence.getInstance(sequence).toArray());
    }

    private static ASN1ObjectIdentifier idAt(ASN1Encodable sequence, int index) {
        return ASN1ObjectIdentifier.getInstance(
                ASN1Sequence.getInstance(sequence).getObjectAt(index));
    }
}
