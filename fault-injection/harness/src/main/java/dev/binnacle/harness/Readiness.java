package dev.binnacle.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asks the nodes themselves whether they are there. What clients see cannot tell that, because most turn to another
 * node by themselves.
 *
 * <p>Some ports belong to a role, such as the one on which only a leader listens. So for each name of a port, as many
 * nodes must accept as have done so before.
 */
final class Readiness {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** At first, a port that is closed gets this long to show that it is only late. */
    private static final Duration LATE_PORTS = Duration.ofSeconds(3);

    private static final String REMEDY = "raise recoveryTimeout, or say with ready(...) when a node is ready";

    /**
     * @param phrase which a time can follow
     * @param explanation the cause or the remedy; may be empty
     */
    record Lack(String phrase, String explanation) {}

    /** The most nodes that have accepted at one port at once, and all that ever have. */
    private static final class Acceptance {
        final Set<String> nodes = new TreeSet<>();
        int countMax;
    }

    private final Plan<?> plan;
    private final NodeCluster cluster;
    private final Clients<?> clients;
    private final Map<String, Acceptance> acceptances = new TreeMap<>(); // by the name of the port
    private boolean hasLookedForLatePorts;

    Readiness(Plan<?> plan, NodeCluster cluster, Clients<?> clients) {
        this.plan = plan;
        this.cluster = cluster;
        this.clients = clients;
    }

    /**
     * Waits until all nodes are ready, or one has ended. Returns what is missing.
     */
    List<Lack> await() {
        long endNs = clients.nowNs() + plan.recoveryTimeout.toNanos();
        List<Lack> missing = findMissing();
        while (!missing.isEmpty()
                && clients.mayWaitUntil(endNs)
                && cluster.nodes().stream().allMatch(this::runsOrIsRestored)) {
            clients.await(() -> false, POLL_INTERVAL);
            missing = findMissing();
        }
        if (missing.isEmpty() && !hasLookedForLatePorts && plan.isReady == null && !plan.faults.isEmpty()) {
            hasLookedForLatePorts = true;
            awaitLatePorts();
        }
        cluster.intactFiles().withdrawOffers();
        return missing;
    }

    private boolean runsOrIsRestored(Node node) {
        return cluster.isRunning(node.name()) || cluster.intactFiles().restore(node);
    }

    private void awaitLatePorts() {
        long endNs = clients.nowNs()
                + Collections.min(List.of(plan.duration, LATE_PORTS)).toNanos();
        while (cluster.probePorts().values().stream().anyMatch(ports -> ports.containsValue(false))
                && clients.mayWaitUntil(endNs)) {
            clients.await(() -> false, POLL_INTERVAL);
        }
        findMissing();
    }

    private List<Lack> findMissing() {
        List<Lack> missing = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            if (!cluster.isRunning(node.name())) {
                missing.add(new Lack(node + " did not run", ""));
            } else if (!cluster.hasStarted(node)) {
                missing.add(new Lack(
                        "the start of " + node + " has not returned", "raise recoveryTimeout if it is only slow"));
            }
        }
        if (missing.isEmpty()) {
            Call<Node, Boolean> isReady = plan.isReady;
            missing.addAll(isReady == null ? findClosedPorts() : findRefusing(isReady));
        }
        if (missing.isEmpty()) {
            cluster.refreshRelays();
        }
        return missing;
    }

    private List<Lack> findRefusing(Call<Node, Boolean> isReady) {
        Answers answers = Answers.ask(cluster, cluster.members(), isReady, plan.timeout);
        return cluster.members().stream()
                .filter(node -> !answers.affirming().contains(node))
                .map(node -> new Lack(
                        node + " was not ready", answers.errors().getOrDefault(node, "ready(...) is false of it")))
                .toList();
    }

    private List<Lack> findClosedPorts() {
        List<Lack> missing = new ArrayList<>();
        Map<String, Set<String>> accepting = new HashMap<>();
        Map<Node, Map<String, Boolean>> states = cluster.probePorts();
        for (Node node : cluster.nodes()) {
            Map<String, Boolean> ports = states.getOrDefault(node, Map.of());
            if (!ports.isEmpty() && !ports.containsValue(true)) {
                missing.add(new Lack(node + " has opened none of its ports", REMEDY));
            }
            ports.forEach((name, accepts) -> {
                if (accepts) {
                    accepting.computeIfAbsent(name, key -> new TreeSet<>()).add(node.name());
                }
            });
        }
        if (missing.isEmpty()) {
            acceptances.forEach((name, before) -> {
                Set<String> now = accepting.getOrDefault(name, Set.of());
                if (now.size() < before.countMax) {
                    List<String> closed = before.nodes.stream()
                            .filter(node -> !now.contains(node))
                            .toList();
                    missing.add(new Lack(
                            String.join(", ", closed) + " had accepted at the port '" + name
                                    + "' before a fault, but not",
                            REMEDY));
                }
            });
        }
        if (missing.isEmpty()) {
            accepting.forEach(this::noteAccepting);
        }
        return missing;
    }

    private void noteAccepting(String portName, Set<String> nodes) {
        Acceptance acceptance = acceptances.computeIfAbsent(portName, key -> new Acceptance());
        acceptance.nodes.addAll(nodes);
        acceptance.countMax = Math.max(acceptance.countMax, nodes.size());
    }
}
