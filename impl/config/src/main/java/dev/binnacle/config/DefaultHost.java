package dev.binnacle.config;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The IPv4 address of this machine on the network of its default route. As in etcd, a member that listens on all
 * addresses and has no other URL to advertise advertises this one.
 */
final class DefaultHost {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String DEFAULT_DESTINATION = "00000000";

    private DefaultHost() {}

    /** Returns nothing if there is no default route or no address on it. */
    static Optional<String> find() {
        try {
            return interfaceOfDefaultRoute(Files.readAllLines(ROUTES)).flatMap(DefaultHost::addressOf);
        } catch (IOException e) {
            return Optional.empty(); // not Linux, or no access: the caller keeps localhost
        }
    }

    /** @param routes lines of {@code /proc/net/route}: interface, destination and gateway in hexadecimal, and more */
    static Optional<String> interfaceOfDefaultRoute(List<String> routes) {
        return routes.stream()
                .map(line -> line.split("\\s+"))
                .filter(cells -> cells.length > 1 && cells[1].equals(DEFAULT_DESTINATION))
                .map(cells -> cells[0])
                .findFirst();
    }

    private static Optional<String> addressOf(String interfaceName) {
        try {
            NetworkInterface network = NetworkInterface.getByName(interfaceName);
            return network == null
                    ? Optional.empty()
                    : network.getInterfaceAddresses().stream()
                            .map(InterfaceAddress::getAddress)
                            .filter(Inet4Address.class::isInstance)
                            .map(address -> String.valueOf(address.getHostAddress()))
                            .findFirst();
        } catch (SocketException e) {
            return Optional.empty();
        }
    }
}
