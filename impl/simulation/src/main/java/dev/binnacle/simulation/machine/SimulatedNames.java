package dev.binnacle.simulation.machine;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The name service. A host stands for the address with the same text, unless it has another one or none. */
final class SimulatedNames {
    private final Map<String, Optional<String>> addresses = new HashMap<>();

    void point(URI name, URI address) {
        addresses.put(name.getHost(), Optional.of(address.getHost()));
    }

    void forget(URI name) {
        addresses.put(name.getHost(), Optional.empty());
    }

    Optional<String> addressOf(String host) {
        return addresses.getOrDefault(host, Optional.of(host));
    }

    Optional<URI> resolve(URI url) {
        return addresses.isEmpty()
                ? Optional.of(url)
                : addressOf(url.getHost()).map(address -> URI.create("http://" + address + ":" + url.getPort()));
    }
}
