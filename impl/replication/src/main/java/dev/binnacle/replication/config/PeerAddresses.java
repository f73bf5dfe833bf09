package dev.binnacle.replication.config;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.transport.PeerUrl;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares peer URLs of which some have a host name and others its address.
 *
 * @param lookup gives the address of a host, if it has one
 */
public record PeerAddresses(Function<String, Optional<String>> lookup) {
    /** Asks the resolver of this machine. */
    public static final PeerAddresses SYSTEM = new PeerAddresses(PeerAddresses::lookUp);

    private static Optional<String> lookUp(String host) {
        try {
            return Optional.of(InetAddress.getByName(host).getHostAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Whether the URLs are the same, or lead to the same addresses. Looks host names up if their text differs. */
    public boolean areSame(Collection<URI> some, Collection<URI> others) {
        if (Set.copyOf(some).equals(Set.copyOf(others))) {
            return true;
        }
        return some.size() == others.size() && resolved(some).equals(resolved(others));
    }

    private Set<String> resolved(Collection<URI> urls) {
        return urls.stream().map(url -> url.getScheme() + "://" + address(url)).collect(Collectors.toSet());
    }

    public boolean haveSameAddress(URI one, URI other) {
        return address(one).equals(address(other));
    }

    /** A host without an address that keeps {@link #areSame} from deciding. */
    public Optional<String> unknownHost(Collection<URI> some, Collection<URI> others) {
        return Stream.concat(some.stream(), others.stream())
                .filter(url -> some.contains(url) != others.contains(url))
                .map(PeerUrl::host)
                .filter(host -> lookup.apply(host).isEmpty())
                .findFirst();
    }

    /** The URL's own text for a host without an address. */
    private String address(URI url) {
        return lookup.apply(PeerUrl.host(url))
                .map(address -> address + ":" + PeerUrl.port(url))
                .orElse(url.toString());
    }

    /**
     * Finds the member that has this configuration. The text of the URLs decides. A name may still lead to an address
     * that another machine has got since, so an address counts only if it fits one member, which has no other name.
     */
    public Optional<ClusterMember> findSelf(ReplicaConfig config, List<ClusterMember> members) {
        String name = config.cluster().memberName();
        List<URI> listed = config.cluster().initialMembers().getOrDefault(name, config.peerUrls());
        Optional<ClusterMember> byText = Stream.of(config.peerUrls(), listed)
                .flatMap(own -> members.stream().filter(member -> urlsOf(member).equals(Set.copyOf(own))))
                .findFirst();
        if (byText.isPresent()) {
            return byText;
        }
        List<ClusterMember> byAddress = members.stream()
                .filter(member -> member.name().isEmpty() || member.name().equals(name))
                .filter(member ->
                        Collections.disjoint(urlsOf(member), config.cluster().otherUrls()))
                .filter(member -> areSame(urlsOf(member), config.peerUrls()))
                .toList();
        return byAddress.size() == 1 ? Optional.of(byAddress.get(0)) : Optional.empty();
    }

    public static Set<URI> urlsOf(ClusterMember member) {
        return member.peerUrls().stream().map(URI::create).collect(Collectors.toSet());
    }
}
