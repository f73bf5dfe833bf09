package dev.binnacle.replication.config;

import dev.binnacle.transport.PeerUrl;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares peer URLs of which some have a host name and others its address. */
public final class PeerAddresses {
    private PeerAddresses() {}

    /** Whether the URLs are the same, or lead to the same addresses. Looks host names up if their text differs. */
    public static boolean areSame(Collection<URI> some, Collection<URI> others) {
        if (Set.copyOf(some).equals(Set.copyOf(others))) {
            return true;
        }
        return some.size() == others.size() && resolved(some).equals(resolved(others));
    }

    private static Set<String> resolved(Collection<URI> urls) {
        return urls.stream().map(url -> url.getScheme() + "://" + address(url)).collect(Collectors.toSet());
    }

    public static boolean haveSameAddress(URI one, URI other) {
        return address(one).equals(address(other));
    }

    /** The URL's own text for a host without an address. */
    private static String address(URI url) {
        try {
            return InetAddress.getByName(PeerUrl.host(url)).getHostAddress() + ":" + PeerUrl.port(url);
        } catch (UnknownHostException e) {
            return url.toString();
        }
    }
}
