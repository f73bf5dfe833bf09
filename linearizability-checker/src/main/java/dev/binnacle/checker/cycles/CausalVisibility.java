package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Causal consistency of transactions (Biswas and Enea, 2019): a transaction sees the earlier ones of its client, those
 * that it read from, and all that these saw. Of each key it must read the latest version among them.
 */
final class CausalVisibility {
    static final String VIOLATION = "causality-violation";

    private final Observations observations;
    private final DependencyGraph sight; // from each transaction to those that see it directly

    private CausalVisibility(Observations observations) {
        this.observations = observations;
        this.sight = new DependencyGraph(observations.transactions.size());
    }

    /** Returns the orders of versions that the reads require; not all of them if the budget is exhausted. */
    static List<AtomicVisibility.Requirement> requirements(Observations observations, Budget budget) {
        CausalVisibility visibility = new CausalVisibility(observations);
        Collection<List<Integer>> sessions = visibility.addSessions();
        visibility.addReads();
        StronglyConnectedComponents components = StronglyConnectedComponents.of(visibility.sight, DependencyGraph.WR);
        List<AtomicVisibility.Requirement> requirements = new ArrayList<>();
        if (components.hasCycle()) {
            return requirements; // the dependencies have this cycle too
        }
        int[] order = new int[visibility.sight.nodeCount()];
        for (int node = 0; node < order.length; node++) {
            order[order.length - 1 - components.of(node)] = node;
        }
        for (List<Integer> session : sessions) {
            if (!budget.isExhaustedNow()) {
                visibility.addRequirements(session, visibility.latestSeen(session, order), requirements);
            }
        }
        return requirements;
    }

    static Anomaly anomaly(AtomicVisibility.Requirement missed) {
        return Anomaly.of(
                VIOLATION,
                "the second transaction follows the first through reads and the order of clients, but misses its write of key "
                        + Shape.text(missed.versions().key),
                missed.seen(),
                missed.reader());
    }

    /** No later transaction of its client depends on one without a response, which is thus a session of its own. */
    private Collection<List<Integer>> addSessions() {
        Map<Integer, List<Integer>> byClient = new LinkedHashMap<>();
        List<List<Integer>> sessions = new ArrayList<>();
        for (int index = 0; index < observations.transactions.size(); index++) {
            RecordedTransaction transaction = observations.transactions.get(index);
            if (observations.isCommitted[index]) {
                List<Integer> session = byClient.computeIfAbsent(transaction.client(), client -> new ArrayList<>());
                sight.add(session.isEmpty() ? -1 : session.getLast(), index, DependencyGraph.WR);
                if (transaction.isOk()) {
                    session.add(index);
                } else {
                    sessions.add(List.of(index));
                }
            }
        }
        sessions.addAll(byClient.values());
        return sessions;
    }

    /** The read of a list sees the writers of all its elements. */
    private void addReads() {
        for (int reader = 0; reader < observations.transactions.size(); reader++) {
            for (MicroOperation step : observations.transactions.get(reader).steps()) {
                for (Object value : step.isRead() ? observations.valuesShown(step) : List.of()) {
                    Versions.Write write =
                            observations.versions(step.key()).writeOf.get(value);
                    sight.add(write == null ? -1 : write.transaction(), reader, DependencyGraph.WR);
                }
            }
        }
    }

    /** Returns for each transaction the latest one of the session that it sees, or -1. */
    private int[] latestSeen(List<Integer> session, int[] order) {
        int[] latest = new int[order.length];
        Arrays.fill(latest, -1);
        BitSet isMember = new BitSet();
        session.forEach(isMember::set);
        for (int node : order) {
            int passed = isMember.get(node) ? node : latest[node];
            for (int edge = passed < 0 ? -1 : sight.firstEdge(node); edge >= 0; edge = sight.nextEdge(edge)) {
                latest[sight.target(edge)] = Math.max(latest[sight.target(edge)], passed);
            }
        }
        return latest;
    }

    /** Only the session's latest visible writer of a key matters, because its earlier ones precede that one. */
    private void addRequirements(
            List<Integer> session, int[] latestSeen, List<AtomicVisibility.Requirement> requirements) {
        Map<Versions, TreeSet<Integer>> writers = new LinkedHashMap<>();
        for (int transaction : session) {
            for (MicroOperation step :
                    observations.transactions.get(transaction).steps()) {
                if (!step.isRead()) {
                    writers.computeIfAbsent(observations.versions(step.key()), each -> new TreeSet<>())
                            .add(transaction);
                }
            }
        }
        writers.forEach((versions, ofSession) -> {
            for (Versions.Read read : versions.reads) {
                Integer seen = ofSession.floor(latestSeen[read.reader()]);
                if (seen != null
                        && seen != read.source()
                        && (read.source() == Versions.INITIAL || latestSeen[read.source()] < seen)) {
                    requirements.add(
                            new AtomicVisibility.Requirement(read.reader(), seen, versions, read.source(), false));
                }
            }
        });
    }
}
