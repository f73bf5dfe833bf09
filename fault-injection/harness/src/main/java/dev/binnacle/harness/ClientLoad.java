package dev.binnacle.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where the clients really are, by the requests that reach each node. A node has clients if it gets at least a quarter
 * as many requests as one client makes calls. Heartbeats and questions for addresses are far fewer.
 */
final class ClientLoad {
    private static final int CALLS_PER_REQUEST_MAX = 4;
    private static final int CLIENTS_MIN = 6;
    private static final int SAMPLE_CALLS_MIN = 50;
    private static final Duration SAMPLE_TIME_MAX = Duration.ofSeconds(3);

    private final Plan<?> plan;
    private final Clients<?> clients;
    private final Set<String> everBusy = new HashSet<>();
    private Map<String, Long> requestsBefore = Map.of();
    private long answeredBefore;

    ClientLoad(Plan<?> plan, Clients<?> clients) {
        this.plan = plan;
        this.clients = clients;
    }

    /** Forgets the traffic so far, because clients move in a fault. */
    void beginSample() throws IOException {
        requestsBefore = countRequests();
        answeredBefore = clients.activity().counts().answered();
    }

    void awaitSample() {
        clients.await(() -> countAnswered() >= SAMPLE_CALLS_MIN, SAMPLE_TIME_MAX);
    }

    /** The nodes that have had clients in this sample, the busiest first. */
    List<String> busyNodes() throws IOException {
        long answered = Math.max(1, countAnswered());
        Map<String, Long> requests = countRequests();
        requests.replaceAll((node, count) -> count - requestsBefore.getOrDefault(node, 0L));
        long weight = (long) CALLS_PER_REQUEST_MAX * Math.max(CLIENTS_MIN, plan.clientCount);
        List<String> busy = requests.entrySet().stream()
                .filter(node -> node.getValue() * weight >= answered)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
        everBusy.addAll(busy);
        return busy;
    }

    /** Whether one of these nodes has had clients in some sample, this one included. */
    boolean hasSeenClientsAt(List<String> nodes) throws IOException {
        busyNodes();
        return nodes.stream().anyMatch(everBusy::contains);
    }

    boolean hasSeenClients() {
        return !everBusy.isEmpty();
    }

    private long countAnswered() {
        return clients.activity().counts().answered() - answeredBefore;
    }

    private Map<String, Long> countRequests() throws IOException {
        Map<String, Long> counts = new HashMap<>();
        if (plan.faults.stream().anyMatch(Fault::affectsClients)) {
            for (String node : clients.cluster().members()) {
                counts.put(node, clients.cluster().clientNetwork().countRequests(node));
            }
        }
        return counts;
    }
}
