package dev.binnacle.harness.network;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Impairs links between network namespaces, of containers or named ones. The receiving member filters packets by the
 * address of the sender, so each direction of a link has a rule of its own. All rules of a member are replaced in one
 * step.
 */
public final class NetnsNetwork implements MemberNetwork, AutoCloseable {
    /** The discard port, on which no service listens. */
    private static final int PROBE_PORT = 9;

    private static final int PROBE_COUNT = 40;
    private static final int CHECKS_MAX = 8;
    private static final long CHECK_INTERVAL_NS = 150_000_000L;
    private static final Pattern COUNTER =
            Pattern.compile("^\\[(\\d+):\\d+\\] -A LINKS .*--comment \"?([\\w>-]+)\"?.*$", Pattern.MULTILINE);

    /** Begins the comment of a rule that counts only the members' own packets. */
    private static final String TRAFFIC = "traffic_";

    /** The local and the remote port in a line of {@code ss}. */
    private static final Pattern SOCKET = Pattern.compile(":(\\d+) +\\S+:(\\d+|\\*)");

    /** Gives access to the network namespaces of the members. */
    public interface NamespaceAccess {
        String address(String member);

        /** A container has an address in each of its networks. */
        default List<String> addresses(String member) {
            return List.of(address(member));
        }

        /**
         * The command that runs another command in the member's network namespace; empty if the namespace does not
         * exist now.
         */
        List<String> commandPrefix(String member);

        void setLinkUp(String member, boolean isUp) throws IOException;

        /** The output of {@code ip} for the member's network interface. */
        String linkState(String member) throws IOException;
    }

    private final NamespaceAccess namespaces;
    private final Map<Link, PacketQueue> queues = new HashMap<>();
    private final TreeSet<String> membersWithRules = new TreeSet<>(); // members that have rules
    private final Set<String> membersWithChain = new TreeSet<>(); // members whose table contains our chain
    private final Set<String> disconnected = new TreeSet<>();
    private final Map<Link, LinkImpairment> currentImpairments = new TreeMap<>();
    private final Map<Link, List<String>> hangingPorts = new HashMap<>(); // of the sender
    private final Map<Link, Long> countsOfReplacedRules = new HashMap<>();
    private int lastQueueNumber;

    /** The NFQUEUE of one link. Each link has its own, so that changes to other links do not affect its packets. */
    private record PacketQueue(int number, LinkImpairment impairment, PacketDaemon daemon) {}

    public NetnsNetwork(NamespaceAccess namespaces) {
        this.namespaces = namespaces;
    }

    /** Restores the rules of a member whose network namespace is new. */
    public void restoreRules(String member) throws IOException {
        closeQueues(member, Map.of());
        membersWithChain.remove(member);
        Map<Link, LinkImpairment> impairments = new TreeMap<>(currentImpairments);
        impairments.keySet().removeIf(link -> !link.to().equals(member));
        if (!impairments.isEmpty()) {
            replaceRules(member, impairments);
        }
    }

    /** Writes all rules again, after the address of a member has changed. */
    public void refreshRules() throws IOException {
        setImpairments(new TreeMap<>(currentImpairments));
    }

    @Override
    public void setImpairments(Map<Link, LinkImpairment> impairments) throws IOException {
        hangingPorts.keySet().removeIf(link -> !(impairments.get(link) instanceof LinkImpairment.HangConnections));
        currentImpairments.clear();
        currentImpairments.putAll(impairments);
        Map<String, Map<Link, LinkImpairment>> byReceiver = new TreeMap<>();
        membersWithRules.forEach(member -> byReceiver.put(member, new TreeMap<>()));
        impairments.forEach((link, impairment) ->
                byReceiver.computeIfAbsent(link.to(), each -> new TreeMap<>()).put(link, impairment));
        for (Map.Entry<String, Map<Link, LinkImpairment>> receiver : byReceiver.entrySet()) {
            replaceRules(receiver.getKey(), receiver.getValue());
        }
    }

    private void replaceRules(String member, Map<Link, LinkImpairment> impairments) throws IOException {
        closeQueues(member, impairments);
        if (commandPrefix(member).isEmpty()) {
            return; // restoreRules() follows when the namespace exists again
        }
        packetCounts(member).forEach((link, count) -> countsOfReplacedRules.merge(link, count, Long::sum));
        // Replaces only our own chain: with a new table, the kernel would drop all packets in the queues.
        StringBuilder rules = new StringBuilder("*filter\n:LINKS - [0:0]\n");
        if (membersWithChain.add(member)) {
            rules.append("-A INPUT -j LINKS\n");
        }
        for (Map.Entry<Link, LinkImpairment> each : impairments.entrySet()) {
            for (String address : namespaces.addresses(each.getKey().from())) {
                String head = "-A LINKS -s " + address + " -m comment --comment ";
                // Of the members' packets, a loss meets only those that it drops.
                String end = each.getValue() instanceof LinkImpairment.Loss loss ? loss.asMatchAndTarget() : "\n";
                rules.append(head + TRAFFIC + each.getKey() + " -p tcp " + end);
                rules.append(head + TRAFFIC + each.getKey() + " -p udp ! --dport " + PROBE_PORT + " " + end);
                rules.append(rule(head + each.getKey() + " ", each.getKey(), each.getValue()));
            }
        }
        List<String> command = new ArrayList<>(commandPrefix(member));
        command.addAll(List.of("iptables-restore", "-w", "--noflush"));
        Shell.run(command, rules.append("COMMIT\n").toString());
        membersWithRules.add(member);
        if (impairments.isEmpty()) {
            membersWithRules.remove(member);
        }
    }

    /** Closes the queues of links whose impairment has changed or ended; the packets in them are lost. */
    private void closeQueues(String member, Map<Link, LinkImpairment> impairments) {
        queues.entrySet().removeIf(each -> {
            boolean isObsolete = each.getKey().to().equals(member)
                    && !each.getValue().impairment().equals(impairments.get(each.getKey()));
            if (isObsolete) {
                each.getValue().daemon().close();
            }
            return isObsolete;
        });
    }

    @Override
    public long countImpairedPackets(Set<Link> links) throws IOException {
        Map<Link, Long> counts = new HashMap<>(countsOfReplacedRules);
        for (String member : links.stream().map(Link::to).distinct().toList()) {
            packetCounts(member).forEach((link, count) -> counts.merge(link, count, Long::sum));
        }
        return links.stream().mapToLong(link -> counts.getOrDefault(link, 0L)).sum();
    }

    /** What the current rules of a member have counted. */
    private Map<Link, Long> packetCounts(String member) throws IOException {
        Map<Link, Long> counts = new HashMap<>();
        if (membersWithRules.contains(member) && !commandPrefix(member).isEmpty()) {
            counters(member)
                    .results()
                    .filter(rule -> rule.group(2).startsWith(TRAFFIC))
                    .forEach(rule -> counts.merge(
                            linkOf(rule.group(2).substring(TRAFFIC.length())),
                            Long.parseLong(rule.group(1)),
                            Long::sum));
        }
        return counts;
    }

    private Matcher counters(String member) throws IOException {
        return COUNTER.matcher(Shell.run(append(commandPrefix(member), "iptables-save", "-c", "-t", "filter")));
    }

    private String rule(String head, Link link, LinkImpairment impairment) throws IOException {
        return switch (impairment) {
            case LinkImpairment.LoseAnswers _ -> throw new IOException("only the answers to clients can be lost");
            case LinkImpairment.Cut _ -> head + "-j DROP\n";
            // Only TCP can be reset. The probes use UDP and are counted by a rule of their own.
            case LinkImpairment.Reset _ ->
                head + "-p udp -j DROP\n" + head + "-p tcp -j REJECT --reject-with tcp-reset\n";
            case LinkImpairment.DropLarge limit ->
                head + "-m length ! --length 0:" + limit.sizeBytesMax() + " -j DROP\n";
            case LinkImpairment.HangConnections _ -> hangingRules(head, link);
            case LinkImpairment.Loss _ -> head + "-p udp --dport " + PROBE_PORT + " -j DROP\n";
            case LinkImpairment.Delay _, LinkImpairment.Bandwidth _, LinkImpairment.PacketErrors _ ->
                head + "-m mark ! --mark " + PacketDaemon.OWN_MARK + " -j NFQUEUE --queue-num "
                        + queueOf(link, impairment) + " --queue-bypass\n";
        };
    }

    private String hangingRules(String head, Link link) throws IOException {
        List<String> ports = hangingPorts.get(link);
        if (ports == null) {
            ports = callerPorts(link);
            hangingPorts.put(link, ports);
        }
        StringBuilder rules = new StringBuilder(head + "-p udp -j DROP\n");
        ports.forEach(port -> rules.append(head + "-p tcp --sport " + port + " -j DROP\n"));
        return rules.toString();
    }

    /** The ports from which the sender has connected to the receiver. */
    private List<String> callerPorts(Link link) throws IOException {
        List<String> prefix = commandPrefix(link.to());
        List<String> listening = SOCKET.matcher(Shell.run(append(prefix, "ss", "-Htnl")))
                .results()
                .map(socket -> socket.group(1))
                .toList();
        return SOCKET.matcher(Shell.run(append(prefix, "ss", "-Htn", "dst", namespaces.address(link.from()))))
                .results()
                .filter(socket -> listening.contains(socket.group(1)))
                .map(socket -> socket.group(2))
                .toList();
    }

    private int queueOf(Link link, LinkImpairment impairment) throws IOException {
        PacketQueue existingQueue = queues.get(link);
        if (existingQueue != null) {
            return existingQueue.number();
        }
        int number = ++lastQueueNumber & 0xffff;
        queues.put(
                link,
                new PacketQueue(number, impairment, PacketDaemon.start(commandPrefix(link.to()), number, impairment)));
        return number;
    }

    /**
     * Repeats the check, since an interface that was just connected takes up to a second until it transfers packets.
     */
    @Override
    public Optional<String> verify(Map<Link, LinkImpairment> impairments) throws IOException {
        Optional<String> impairment = checkOnce(impairments);
        for (int checks = 1; impairment.isPresent() && checks < CHECKS_MAX; checks++) {
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
            impairment = checkOnce(impairments);
        }
        return impairment;
    }

    private Optional<String> checkOnce(Map<Link, LinkImpairment> impairments) throws IOException {
        Set<String> linksWithoutPackets = probe(impairments.keySet());
        TreeSet<String> unexpectedRules = new TreeSet<>();
        for (String member : receivers(impairments)) {
            if (commandPrefix(member).isEmpty()) {
                continue;
            }
            Matcher counter = counters(member);
            while (counter.find()) {
                if (counter.group(2).startsWith(TRAFFIC)) {
                    continue;
                }
                if (!impairments.containsKey(linkOf(counter.group(2)))) {
                    unexpectedRules.add(counter.group(2));
                } else if (Long.parseLong(counter.group(1)) > 0) {
                    linksWithoutPackets.remove(counter.group(2));
                }
            }
        }
        if (!unexpectedRules.isEmpty()) {
            return Optional.of("links that should work are still impaired: " + unexpectedRules);
        }
        return linksWithoutPackets.isEmpty()
                ? Optional.empty()
                : Optional.of("packets pass without impairment: " + linksWithoutPackets);
    }

    /** Sends probes over each link whose members are both connected. Returns those links. */
    private Set<String> probe(Set<Link> links) throws IOException {
        TreeSet<String> probed = new TreeSet<>();
        Map<String, StringBuilder> bySender = new TreeMap<>();
        for (Link link : links) {
            if (isConnected(link.from()) && isConnected(link.to())) {
                probed.add(link.toString());
                int sizeBytes = currentImpairments.get(link) instanceof LinkImpairment.DropLarge limit
                        ? limit.sizeBytesMax()
                        : 1;
                bySender.computeIfAbsent(link.from(), each -> new StringBuilder())
                        .append("printf %" + sizeBytes + "s probe > /dev/udp/" + namespaces.address(link.to()) + "/"
                                + PROBE_PORT + "; ");
            }
        }
        for (Map.Entry<String, StringBuilder> sender : bySender.entrySet()) {
            String send = "for i in $(seq " + PROBE_COUNT + "); do " + sender.getValue() + "done 2>/dev/null || true";
            Shell.run(append(commandPrefix(sender.getKey()), "bash", "-c", send));
        }
        return probed;
    }

    private boolean isConnected(String member) {
        return !commandPrefix(member).isEmpty() && !disconnected.contains(member);
    }

    private Set<String> receivers(Map<Link, LinkImpairment> impairments) {
        TreeSet<String> members = new TreeSet<>(membersWithRules);
        impairments.keySet().forEach(link -> members.add(link.to()));
        return members;
    }

    private static Link linkOf(String name) {
        int arrow = name.indexOf("->");
        return new Link(name.substring(0, arrow), name.substring(arrow + 2));
    }

    @Override
    public void setLinkUp(String member, boolean isUp) throws IOException {
        namespaces.setLinkUp(member, isUp);
        if (isUp) {
            disconnected.remove(member);
        } else {
            disconnected.add(member);
        }
    }

    @Override
    public Optional<String> verifyLinkUp(String member, boolean isUp) throws IOException {
        boolean isLinkUp = namespaces.linkState(member).contains(",UP");
        return isLinkUp == isUp
                ? Optional.empty()
                : Optional.of("the link of " + member + " is " + (isLinkUp ? "up" : "down"));
    }

    private List<String> commandPrefix(String member) {
        return namespaces.commandPrefix(member);
    }

    private static List<String> append(List<String> prefix, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public void close() {
        queues.values().forEach(queue -> queue.daemon().close());
        queues.clear();
    }
}
