package dev.binnacle.harness.network;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Impairs the connections that the host makes to members in {@link BridgedNamespaces}, with packet filters in the
 * members' namespaces. So it does not matter from whom a client has learnt an address.
 */
public final class ClientFilters implements ClientNetwork, AutoCloseable {
    /** Above the queues of {@link NetnsNetwork}. */
    private static final int QUEUE = 65_000;

    private static final String REQUESTS = "client_requests";
    private static final String IMPAIRED = "client_impaired";

    private final BridgedNamespaces namespaces;
    private final Map<String, LinkImpairment> impairments = new HashMap<>();
    private final Map<String, PacketDaemon> daemons = new HashMap<>();
    private final Map<String, Long> countsOfReplacedRules = new HashMap<>();

    public ClientFilters(BridgedNamespaces namespaces, List<String> members) throws IOException {
        this.namespaces = namespaces;
        for (String member : members) {
            restore(member, """
                    :CLIENTS - [0:0]
                    -A INPUT %1$s -p tcp --tcp-flags PSH PSH -m comment --comment %2$s
                    -A INPUT %1$s -p udp -m comment --comment %2$s
                    -A INPUT %1$s -j CLIENTS
                    -A OUTPUT %1$s -j CLIENTS
                    """.formatted(
                            "-m conntrack --ctorigsrc " + namespaces.names().address(1), REQUESTS));
        }
    }

    /** Why a machine that has network namespaces and queues of packets cannot do that, if it cannot. */
    public static Optional<String> unavailableReason() {
        String probe = "iptables -w -A INPUT -m conntrack --ctdir REPLY -m mark --mark 1 -j NFQUEUE";
        return Shell.succeeds("unshare", "--net", "sh", "-c", probe)
                ? Optional.empty()
                : Optional.of("iptables cannot match connections");
    }

    @Override
    public void setClientImpairments(Map<String, LinkImpairment> wanted) throws IOException {
        for (String member : List.copyOf(impairments.keySet())) {
            if (!Objects.equals(impairments.get(member), wanted.get(member))) {
                replace(member, null);
            }
        }
        for (Map.Entry<String, LinkImpairment> each : wanted.entrySet()) {
            if (!impairments.containsKey(each.getKey())) {
                replace(each.getKey(), each.getValue());
            }
        }
    }

    private void replace(String member, @Nullable LinkImpairment impairment) throws IOException {
        if (impairment != null
                && !(impairment instanceof LinkImpairment.Cut || impairment instanceof LinkImpairment.Loss)) {
            daemons.put(member, PacketDaemon.start(namespaces.commandPrefix(member), QUEUE, impairment));
        }
        countsOfReplacedRules.put(member, countImpairedClientPackets(member));
        restore(member, ":CLIENTS - [0:0]\n" + (impairment == null ? "" : rulesOf(impairment)));
        if (impairment == null) {
            impairments.remove(member);
            Optional.ofNullable(daemons.remove(member)).ifPresent(PacketDaemon::close);
        } else {
            impairments.put(member, impairment);
        }
    }

    /** A packet that the daemon has turned into a reset comes again with its mark. */
    private static String rulesOf(LinkImpairment impairment) {
        String counted = "-A CLIENTS -m comment --comment " + IMPAIRED;
        String queue = " -j NFQUEUE --queue-num " + QUEUE + " --queue-bypass\n";
        String resets = counted + " -m mark --mark " + PacketDaemon.OWN_MARK + " -j RETURN\n-A CLIENTS -p tcp";
        return switch (impairment) {
            case LinkImpairment.Cut _ -> counted + " -j DROP\n";
            case LinkImpairment.Loss loss -> counted + " " + loss.asMatchAndTarget();
            case LinkImpairment.Reset _ -> resets + queue;
            case LinkImpairment.LoseAnswers _ -> resets + " -m conntrack --ctdir REPLY" + queue;
            default -> counted + queue;
        };
    }

    @Override
    public long countImpairedClientPackets(String member) throws IOException {
        return countsOfReplacedRules.getOrDefault(member, 0L)
                + (impairments.containsKey(member) ? count(member, IMPAIRED) : 0);
    }

    @Override
    public long countRequests(String member) throws IOException {
        return count(member, REQUESTS);
    }

    private long count(String member, String comment) throws IOException {
        return Pattern.compile("^\\[(\\d+):.*" + comment, Pattern.MULTILINE)
                .matcher(Shell.run(command(member, "iptables-save", "-c", "-t", "filter")))
                .results()
                .mapToLong(rule -> Long.parseLong(rule.group(1)))
                .sum();
    }

    private void restore(String member, String rules) throws IOException {
        Shell.run(command(member, "iptables-restore", "-w", "--noflush"), "*filter\n" + rules + "COMMIT\n");
    }

    private List<String> command(String member, String... words) {
        List<String> command = new ArrayList<>(namespaces.commandPrefix(member));
        command.addAll(List.of(words));
        return command;
    }

    /** The rules end with their namespaces. */
    @Override
    public void close() {
        daemons.values().forEach(PacketDaemon::close);
        daemons.clear();
    }
}
