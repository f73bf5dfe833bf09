package dev.binnacle.server.discovery;

import dev.binnacle.config.DiscoverySettings;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.server.discovery.SrvLookup.SrvRecord;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.naming.NamingException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the members from the SRV records {@code _etcd-server-ssl._tcp} and {@code _etcd-server._tcp} of a domain. The
 * record with the address of this member gets its name, the others get numbers.
 */
final class DnsDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(DnsDiscovery.class);

    private final SrvLookup lookup;

    DnsDiscovery(SrvLookup lookup) {
        this.lookup = lookup;
    }

    Map<String, List<URI>> members(DiscoverySettings.Dns settings, String ownName, List<URI> ownUrls)
            throws StartException {
        String suffix = settings.serviceSuffix().isEmpty() ? "" : "-" + settings.serviceSuffix();
        List<URI> found = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (String scheme : List.of("https", "http")) {
            String service = "_etcd-server" + (scheme.equals("https") ? "-ssl" : "") + suffix;
            String name = service + "._tcp." + settings.domain();
            names.add(name);
            for (SrvRecord record : find(name)) {
                found.add(URI.create(scheme + "://" + record.host() + ":" + record.port()));
            }
        }
        if (found.isEmpty()) {
            throw new StartException("--discovery-srv: found no SRV records " + String.join(" or ", names));
        }
        return named(found, ownName, ownUrls);
    }

    /** Some DNS servers refuse names that they do not have, and most domains have only one of the two services. */
    private List<SrvRecord> find(String name) {
        try {
            return lookup.find(name);
        } catch (NamingException e) {
            LOG.warn("--discovery-srv: cannot look up {}: {}", name, e.getMessage());
            return List.of();
        }
    }

    private static Map<String, List<URI>> named(List<URI> found, String ownName, List<URI> ownUrls)
            throws StartException {
        Map<String, List<URI>> members = new TreeMap<>();
        int number = 0;
        for (URI url : found) {
            URI own = ownUrls.stream()
                    .filter(each -> PeerAddresses.SYSTEM.haveSameAddress(each, url))
                    .findFirst()
                    .orElse(null);
            if (own != null && !String.valueOf(own.getScheme()).equals(url.getScheme())) {
                throw new StartException("--discovery-srv: DNS has this member as " + url
                        + ", but --initial-advertise-peer-urls as " + own + "; use the same scheme");
            }
            String name = own == null ? String.valueOf(number++) : ownName;
            members.computeIfAbsent(name, each -> new ArrayList<>()).add(url);
        }
        if (!members.containsKey(ownName)) {
            throw new StartException("cannot find local etcd member \"" + ownName + "\" in SRV records " + found
                    + ": none has an address of --initial-advertise-peer-urls " + ownUrls);
        }
        return members;
    }
}
