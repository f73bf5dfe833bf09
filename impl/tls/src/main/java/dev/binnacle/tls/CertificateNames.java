package dev.binnacle.tls;

import dev.binnacle.tls.x509.ParsedCertificate;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * The subject alternative names of a certificate: the hosts that it is valid for.
 *
 * @param dnsNames host names in lower case; the first label may be {@code *}
 * @param addresses IP addresses
 */
public record CertificateNames(List<String> dnsNames, List<InetAddress> addresses) {
    /** Returns the names in a certificate that has passed the {@code ChainVerifier}. */
    public static CertificateNames of(X509Certificate certificate) {
        List<String> dnsNames = new ArrayList<>();
        List<InetAddress> addresses = new ArrayList<>();
        for (GeneralName name : new ParsedCertificate(certificate).alternativeNames()) {
            if (name.getTagNo() == GeneralName.dNSName) {
                dnsNames.add(name.getName().toString().toLowerCase(Locale.ROOT));
            } else if (name.getTagNo() == GeneralName.iPAddress) {
                addresses.add(
                        address(ASN1OctetString.getInstance(name.getName()).getOctets()));
            }
        }
        return new CertificateNames(List.copyOf(dnsNames), List.copyOf(addresses));
    }

    private static InetAddress address(byte[] octets) {
        try {
            return InetAddress.getByAddress(octets);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("a certificate has an IP address of " + octets.length + " bytes", e);
        }
    }

    /** Returns the common name of the subject: like etcd, the last one in the certificate if there are several. */
    static Optional<String> commonName(X509Certificate certificate) {
        X500Name subject =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return Arrays.stream(subject.getRDNs())
                .flatMap(names -> Arrays.stream(names.getTypesAndValues()))
                .filter(name -> name.getType().equals(BCStyle.CN))
                .map(name -> name.getValue().toString())
                .reduce((first, last) -> last);
    }

    /** Returns whether the certificate is valid for {@code host}, a name or an IP address. */
    public boolean covers(String host) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host.replaceFirst("%.*", ""));
        if (address != null) {
            return addresses.contains(address);
        }
        String name = HostNames.normalized(host);
        return dnsNames.stream().anyMatch(pattern -> matches(pattern, name) || pattern.equalsIgnoreCase(host));
    }

    /**
     * Returns whether a client may use this certificate from {@code clientAddress}. As in etcd, this is the case if the
     * certificate contains no names, the address, a name that resolves to the address, or a name of the address. A
     * wildcard stands for any number of labels here. May block on DNS lookups.
     */
    public boolean coversClientAddress(InetAddress clientAddress) {
        if (isDecidedWithoutLookup(clientAddress)) {
            return addresses.isEmpty() || addresses.contains(clientAddress);
        }
        // The address comes first, as in etcd: it takes one lookup, and names that no server knows can take long.
        return HostNames.namesOf(clientAddress).stream().anyMatch(this::coversNameOfClient)
                || dnsNames.stream()
                        .anyMatch(name -> !name.startsWith("*.")
                                && HostNames.addressesOf(name).contains(clientAddress));
    }

    private boolean coversNameOfClient(String name) {
        return dnsNames.stream()
                .anyMatch(pattern ->
                        pattern.startsWith("*.") ? name.endsWith(pattern.substring(1)) : name.equals(pattern));
    }

    /** Returns whether {@link #coversClientAddress} needs no DNS lookup. */
    public boolean isDecidedWithoutLookup(InetAddress clientAddress) {
        return dnsNames.isEmpty() || addresses.contains(clientAddress);
    }

    /** Returns the names for a message. */
    public String describe() {
        List<String> names = new ArrayList<>(dnsNames);
        addresses.forEach(address -> names.add(NetUtil.toAddressString(address)));
        return names.isEmpty() ? "no host (it has no subject alternative names)" : String.join(", ", names);
    }

    private static boolean matches(String pattern, String name) {
        if (!pattern.startsWith("*.")) {
            return pattern.equals(name);
        }
        int dot = name.indexOf('.');
        return dot > 0 && name.substring(dot).equals(pattern.substring(1));
    }
}
