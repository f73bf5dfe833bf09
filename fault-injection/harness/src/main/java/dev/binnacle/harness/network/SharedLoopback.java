package dev.binnacle.harness.network;

import dev.binnacle.harness.host.NetworkReservation;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets members in {@link BridgedNamespaces} and the host use 127.0.0.1 as if they shared one loopback interface. A
 * connection to a port of another namespace is translated to cross the bridge, where faults hit it, and it arrives from
 * 127.0.0.1. So a server needs the same settings with and without root. Thread-safe.
 */
public final class SharedLoopback implements AutoCloseable {
    private static final String HOST = "the host";
    private static final List<String> PROTOCOLS = List.of("tcp", "udp");
    private static final List<String> CHAINS = List.of("OUTPUT", "POSTROUTING", "PREROUTING", "INPUT");
    private static final long LISTING_AGE_NS_MAX = 2_000_000_000L;

    private record Port(String protocol, int number) {}

    /** It is read again when the numbers of sockets have changed, and when it is old. */
    private record Listing(String counts, long readNs, Set<Port> ports) {}

    private final BridgedNamespaces namespaces;
    private final NetworkReservation names;
    private final Map<String, Long> pids = new HashMap<>();
    private final Map<Port, String> owners = new LinkedHashMap<>();
    private final Map<String, String> writtenRules = new LinkedHashMap<>(); // by namespace
    private final Map<Integer, Socket> placeholders = new HashMap<>();
    private final Map<String, Listing> listings = new HashMap<>(); // by namespace
    private boolean isClosed;

    public SharedLoopback(NetworkReservation names, List<String> members) throws IOException {
        this.names = names;
        this.namespaces = new BridgedNamespaces(names);
        join(HOST);
        for (String member : members) {
            namespaces.add(member);
            join(member);
        }
    }

    /** Why this machine cannot do that, if it cannot. */
    public static Optional<String> unavailableReason() {
        String probe = "iptables -w -t nat -A INPUT -j SNAT --to-source 127.0.0.1"
                + " && iptables -w -t nat -A POSTROUTING -j MASQUERADE"
                + " && echo 1 >/proc/sys/net/ipv4/conf/lo/route_localnet";
        return BridgedNamespaces.unavailableReason()
                .or(() -> Shell.succeeds("unshare", "--net", "sh", "-c", probe)
                        ? Optional.empty()
                        : Optional.of("the kernel does not translate addresses in a network namespace"));
    }

    public BridgedNamespaces namespaces() {
        return namespaces;
    }

    /** Where the host reaches a member from a second address, which {@link ClientFilters} let pass. */
    public String unfilteredAddress(String member) {
        return namespaces.address(member);
    }

    private void join(String place) throws IOException {
        String device = place.equals(HOST) ? names.hostInterface() : "eth0";
        run(place, "", "sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/" + device + "/route_localnet");
        StringBuilder rules = new StringBuilder();
        CHAINS.forEach(chain -> rules.append(":%2$s - [0:0]\n-I %1$s -j %2$s\n".formatted(chain, names.chain(chain))));
        rules.append(
                """
                -A %2$s -o %1$s -s 127.0.0.0/8 -j MASQUERADE
                -A %3$s -i %1$s -p tcp -j DNAT --to-destination 127.0.0.1
                -A %3$s -i %1$s -p udp -j DNAT --to-destination 127.0.0.1
                -A %4$s -i %1$s -j SNAT --to-source 127.0.0.1
                """.formatted(device, names.chain("POSTROUTING"), names.chain("PREROUTING"), names.chain("INPUT")));
        if (place.equals(HOST)) {
            Shell.run("ip", "addr", "add", names.address(2) + "/24", "dev", device);
            rules.append("-A %s -o %s -s %s -j SNAT --to-source %s\n"
                    .formatted(names.chain("POSTROUTING"), device, names.address(1), names.address(2)));
        }
        restore(place, rules.toString());
        writtenRules.put(place, "");
    }

    /** Leads a port to a member even before it listens there. The next {@link #refresh} applies it. */
    public synchronized void assign(int port, String member) {
        PROTOCOLS.forEach(protocol -> owners.put(new Port(protocol, port), member));
    }

    /** Names the process through which the sockets of a member's namespace are found. */
    public synchronized void watch(String member, long pid) {
        pids.put(member, pid);
    }

    /** Leads each port on which somebody listens to that namespace, so servers may also choose ports by themselves. */
    public synchronized void refresh() throws IOException {
        if (isClosed) {
            return;
        }
        Map<String, Set<Port>> listening = new LinkedHashMap<>();
        writtenRules.keySet().forEach(place -> listening.put(place, listeningPorts(place)));
        owners.values().removeIf(HOST::equals);
        listening.forEach((place, ports) -> ports.forEach(port -> owners.put(port, place)));
        for (Map.Entry<String, Set<Port>> place : listening.entrySet()) {
            String rules = rulesOf(place.getKey(), place.getValue());
            if (!rules.equals(writtenRules.get(place.getKey()))) {
                restore(place.getKey(), ":" + names.chain("OUTPUT") + " - [0:0]\n" + rules);
                writtenRules.put(place.getKey(), rules);
            }
            if (!place.getKey().equals(HOST)) {
                place.getValue().forEach(port -> placeholders.computeIfAbsent(port.number(), SharedLoopback::occupy));
            }
        }
    }

    private Set<Port> listeningPorts(String place) {
        Long pid = place.equals(HOST) ? Long.valueOf(ProcessHandle.current().pid()) : pids.get(place);
        if (pid == null || !(place.equals(HOST) || hasEntered(pid, place))) {
            return Set.of();
        }
        String counts = pid + SocketTable.readCounts(pid);
        Listing listing = listings.get(place);
        if (listing == null
                || !listing.counts().equals(counts)
                || System.nanoTime() - listing.readNs() > LISTING_AGE_NS_MAX) {
            listing = new Listing(counts, System.nanoTime(), readListeningPorts(pid));
            listings.put(place, listing);
        }
        return listing.ports();
    }

    private static Set<Port> readListeningPorts(long pid) {
        return PROTOCOLS.stream()
                .flatMap(protocol -> SocketTable.readListeners(pid, protocol).stream())
                .map(socket -> new Port(socket.protocol(), socket.localPort()))
                .collect(Collectors.toSet());
    }

    private boolean hasEntered(long pid, String member) {
        try {
            return Files.isSameFile(Path.of("/proc/" + pid + "/ns/net"), names.namespaceFile(member));
        } catch (IOException ended) {
            return false;
        }
    }

    /** Otherwise another program of the host would take the port for a free one. */
    private static Socket occupy(int port) {
        Socket placeholder = new Socket();
        try {
            placeholder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException taken) {
            // It does not look free anyway.
        }
        return placeholder;
    }

    private String rulesOf(String place, Set<Port> own) {
        return owners.entrySet().stream()
                .filter(each -> !each.getValue().equals(place) && !own.contains(each.getKey()))
                .map(each -> "-A %s -d 127.0.0.1 -p %s --dport %s%s -j DNAT --to-destination %s\n"
                        .formatted(
                                names.chain("OUTPUT"),
                                each.getKey().protocol(),
                                each.getKey().number(),
                                each.getKey().protocol().equals("tcp") ? " --syn" : "",
                                each.getValue().equals(HOST) ? names.address(1) : namespaces.address(each.getValue())))
                .sorted()
                .collect(Collectors.joining());
    }

    private void restore(String place, String rules) throws IOException {
        run(place, "*nat\n" + rules + "COMMIT\n", "iptables-restore", "-w", "--noflush");
    }

    private void run(String place, String input, String... words) throws IOException {
        List<String> command = new ArrayList<>(place.equals(HOST) ? List.of() : namespaces.commandPrefix(place));
        command.addAll(List.of(words));
        Shell.run(command, input);
    }

    /** The reservation removes the namespaces and the rules. */
    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        for (Socket placeholder : placeholders.values()) {
            placeholder.close();
        }
    }
}
