package dev.binnacle.tls.x509;

import io.netty.util.NetUtil;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.jspecify.annotations.Nullable;

/**
 * The names for which an authority may issue certificates (RFC 5280, section 4.2.1.10). They limit the subject
 * alternative names only, not the subject.
 */
record NameConstraints(ParsedCertificate authority, List<GeneralName> permitted, List<GeneralName> excluded) {
    private static final Set<Integer> KNOWN_TYPES = Set.of(
            GeneralName.dNSName, GeneralName.iPAddress, GeneralName.rfc822Name, GeneralName.uniformResourceIdentifier);

    static NameConstraints of(ParsedCertificate authority) {
        byte[] extension = authority.extension(Extension.nameConstraints);
        if (extension == null) {
            return new NameConstraints(authority, List.of(), List.of());
        }
        var parsed = org.bouncycastle.asn1.x509.NameConstraints.getInstance(extension);
        return new NameConstraints(
                authority, names(parsed.getPermittedSubtrees()), names(parsed.getExcludedSubtrees()));
    }

    private static List<GeneralName> names(GeneralSubtree @Nullable [] subtrees) {
        return subtrees == null
                ? List.of()
                : Arrays.stream(subtrees).map(GeneralSubtree::getBase).toList();
    }

    static boolean hasKnownType(GeneralName name) {
        return KNOWN_TYPES.contains(name.getTagNo());
    }

    boolean hasOnlyKnownTypes() {
        return Stream.concat(permitted.stream(), excluded.stream()).allMatch(NameConstraints::hasKnownType);
    }

    /** Checks a certificate that the authority has issued, directly or through others. */
    void check(ParsedCertificate certificate) throws RefusedCertificateException {
        if (permitted.isEmpty() && excluded.isEmpty()) {
            return;
        }
        for (GeneralName name : certificate.alternativeNames()) {
            if (hasKnownType(name) && !allows(name)) {
                String text = name.getTagNo() == GeneralName.iPAddress
                        ? NetUtil.bytesToIpAddress(octets(name))
                        : name.getName().toString();
                throw new RefusedCertificateException("x509: a root or intermediate certificate is not authorized to"
                        + " sign for this name: the name constraints of " + authority + " forbid " + text);
            }
        }
    }

    private boolean allows(GeneralName name) {
        List<GeneralName> permits = ofType(permitted, name);
        return (permits.isEmpty() || permits.stream().anyMatch(subtree -> contains(subtree, name)))
                && ofType(excluded, name).stream()
                        .noneMatch(subtree -> contains(subtree, name) || wildcardReaches(subtree, name));
    }

    private static List<GeneralName> ofType(List<GeneralName> subtrees, GeneralName name) {
        return subtrees.stream()
                .filter(subtree -> subtree.getTagNo() == name.getTagNo())
                .toList();
    }

    private static boolean contains(GeneralName subtree, GeneralName name) {
        return switch (name.getTagNo()) {
            case GeneralName.iPAddress -> isInNetwork(octets(name), octets(subtree));
            case GeneralName.rfc822Name ->
                text(subtree).contains("@")
                        ? text(subtree).equals(text(name))
                        : isInDomain(text(name).substring(text(name).lastIndexOf('@') + 1), text(subtree));
            case GeneralName.uniformResourceIdentifier -> isInDomain(hostOfUri(text(name)), text(subtree));
            default -> isInDomain(text(name), text(subtree));
        };
    }

    /** {@code *.example} is also valid for an excluded {@code secret.example}. */
    private static boolean wildcardReaches(GeneralName subtree, GeneralName name) {
        if (name.getTagNo() != GeneralName.dNSName || !text(name).startsWith("*.")) {
            return false;
        }
        int dot = text(subtree).indexOf('.');
        return dot >= 0 && text(subtree).substring(dot).equals(text(name).substring(1));
    }

    private static String hostOfUri(String uri) {
        String host = URI.create(uri).getHost();
        if (host == null || NetUtil.isValidIpV4Address(host) || host.startsWith("[")) {
            throw new IllegalArgumentException("name constraints need a host name in the URI " + uri);
        }
        return host;
    }

    /** A domain that starts with a dot contains only its subdomains. */
    private static boolean isInDomain(String host, String domain) {
        return domain.isEmpty() || host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain);
    }

    /** @param network an address and a mask of the same length */
    private static boolean isInNetwork(byte[] address, byte[] network) {
        boolean matches = network.length == 2 * address.length;
        for (int i = 0; matches && i < address.length; i++) {
            matches = ((address[i] ^ network[i]) & network[address.length + i]) == 0;
        }
        return matches;
    }

    private static byte[] octets(GeneralName name) {
        return ASN1OctetString.getInstance(name.getName()).getOctets();
    }

    private static String text(GeneralName name) {
        return name.getName().toString().toLowerCase(Locale.ROOT);
    }
}
