package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.cycles.OrderConstraints.Clause;
import dev.binnacle.checker.cycles.OrderConstraints.Edge;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.Shape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the transactions that satisfies a consistency model. It starts with the order closest to
 * real time, and repairs each violated clause by one of its edges. If all edges of a clause close cycles, it goes back
 * to the latest decision that has an edge on these cycles (conflict-directed backjumping). The search is complete.
 */
final class OrderSearch {
    private static final int INVOLVED_MAX = 12;

    /** A clause for which an edge was chosen. The decision at depth n owns the nth edge after the known ones. */
    private static final class Decision {
        final Clause clause;
        final Deque<Edge> untried;
        final TreeSet<Integer> causes = new TreeSet<>(); // the earlier decisions that ruled out the edges tried so far
        final Set<Integer> involved = new LinkedHashSet<>(); // transactions, for the explanation

        Decision(Clause clause, List<Edge> edges) {
            this.clause = clause;
            this.untried = new ArrayDeque<>(edges);
            clause.transactions().forEach(this::involve);
        }

        void involve(int transaction) {
            if (transaction >= 0 && involved.size() < INVOLVED_MAX) {
                involved.add(transaction);
            }
        }
    }

    private final OrderConstraints constraints;
    private final TopologicalOrder order;
    private final ConsistencyModel model;
    private final int knownEdgeCount;
    private final List<Decision> decisions = new ArrayList<>();
    private @Nullable Anomaly refutation;

    OrderSearch(OrderConstraints constraints, ConsistencyModel model) {
        this.constraints = constraints;
        this.order = constraints.order;
        this.model = model;
        this.knownEdgeCount = order.edgeCount();
    }

    /** @param workMax the number of edges to follow at most */
    Verdict search(Budget budget, long workMax) {
        List<Integer> cycle = order.sort(constraints.priorities());
        if (!cycle.isEmpty()) {
            List<Integer> members = cycle.stream()
                    .flatMap(edge ->
                            Stream.of(constraints.transactionOf(order.source(edge)), constraints.readerOf(edge)))
                    .filter(each -> each >= 0)
                    .distinct()
                    .sorted()
                    .toList();
            refute("the reads require a cycle among these transactions", members);
            return Verdict.VIOLATION;
        }
        return repair(budget, workMax);
    }

    /** Each round looks near the repairs of the last one. Only a round over all keys can end the search. */
    private Verdict repair(Budget budget, long workMax) {
        Collection<Versions> all = constraints.keys();
        Collection<Versions> keys = all;
        long scanned = 0;
        while (true) {
            List<Clause> clauses = constraints.violated(keys, budget);
            if (budget.isExhausted()) {
                return Verdict.UNDECIDED;
            }
            if (clauses.isEmpty() && keys.size() == all.size()) {
                return Verdict.LINEARIZABLE;
            }
            clauses.sort(Comparator.comparingInt(clause -> clause.transactions().get(1)));
            for (Clause clause : clauses) {
                if (budget.isExhausted() || scanned + order.work() > workMax) {
                    return Verdict.UNDECIDED;
                }
                if (clause.edges().stream().noneMatch(constraints::holds) && !decide(clause)) {
                    return Verdict.VIOLATION;
                }
            }
            scanned += (long) knownEdgeCount * keys.size() / all.size();
            keys = clauses.isEmpty() ? all : constraints.keysNear(clauses);
        }
    }

    /** Returns false if no order exists. */
    private boolean decide(Clause clause) {
        List<Edge> leastChangeFirst = clause.edges().stream()
                .sorted(Comparator.comparingInt(edge -> order.position(edge.source()) - order.position(edge.target())))
                .toList();
        Decision decision = new Decision(clause, leastChangeFirst);
        while (!chooseNext(decision)) {
            Integer depth = decision.causes.pollLast();
            if (depth == null) {
                refute(
                        "every order of the writes of key " + Shape.text(decision.clause.key())
                                + " leads to a cycle of these transactions",
                        decision.involved.stream().sorted().toList());
                return false;
            }
            Decision cause = decisions.get(depth);
            cause.causes.addAll(decision.causes);
            decision.involved.forEach(cause::involve);
            decisions.subList(depth, decisions.size()).clear();
            order.truncate(knownEdgeCount + depth);
            decision = cause;
        }
        decisions.add(decision);
        return true;
    }

    private boolean chooseNext(Decision decision) {
        while (!decision.untried.isEmpty()) {
            Edge next = decision.untried.remove();
            List<Integer> cycle = order.add(next.source(), next.target());
            if (cycle.isEmpty()) {
                return true;
            }
            for (int edge : cycle) {
                decision.involve(constraints.transactionOf(order.source(edge)));
                if (edge >= knownEdgeCount) {
                    decision.causes.add(edge - knownEdgeCount);
                }
            }
        }
        return false;
    }

    private void refute(String reason, List<Integer> transactions) {
        refutation = new Anomaly(Anomaly.NO_ORDER, reason + ", which " + model + " forbids", transactions, List.of());
    }

    /** After a violation: what shows it. */
    Anomaly refutation() {
        return Objects.requireNonNull(refutation);
    }

    /** After a success: the transactions that committed, in the order found. */
    int[] commitOrder() {
        return constraints.commitOrder();
    }
}
