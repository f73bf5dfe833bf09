package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The edges that hold in every order of versions that fits the reads, and the orders of clients and of real time. */
final class Dependencies {
    /** With more pairs of readers and unordered writers, the edges between them are left to the search. */
    private static final int PAIRS_MAX = 1 << 14;

    final DependencyGraph graph;

    private final Observations observations;
    private final List<RecordedTransaction> transactions;

    Dependencies(Observations observations) {
        this.observations = observations;
        this.transactions = observations.transactions;
        this.graph = new DependencyGraph(transactions.size());
        Map<Integer, Set<Integer>> sourcesOf = new HashMap<>();
        for (Versions versions : observations.isList ? List.<Versions>of() : observations.keys()) {
            versions.reads.forEach(read -> sourcesOf
                    .computeIfAbsent(read.reader(), each -> new LinkedHashSet<>())
                    .add(read.source()));
        }
        for (Versions versions : observations.keys()) {
            addWriteEdges(versions);
            addReadEdges(versions, successorsByReading(versions, sourcesOf));
        }
        addProcessEdges();
        addRealTimeEdges();
    }

    /** The appends that nobody read follow all others. */
    private void addWriteEdges(Versions versions) {
        int before = Versions.INITIAL;
        for (Object element : versions.longest) {
            int writer = Objects.requireNonNull(versions.writeOf.get(element)).transaction();
            graph.add(before, writer, DependencyGraph.WW);
            before = writer;
        }
        if (before == Versions.INITIAL || versions.isIncompatible) {
            return;
        }
        Set<Object> read = new HashSet<>(versions.longest);
        for (Map.Entry<Object, Versions.Write> each : versions.writeOf.entrySet()) {
            int writer = each.getValue().transaction();
            if (observations.isCommitted[writer] && !read.contains(each.getKey())) {
                graph.add(before, writer, DependencyGraph.WW);
            }
        }
    }

    /** A writer of a register that read anything from another one of its writers has the later version. */
    private Map<Integer, List<Integer>> successorsByReading(Versions versions, Map<Integer, Set<Integer>> sourcesOf) {
        Map<Integer, List<Integer>> successors = new HashMap<>();
        for (int writer : versions.writers()) {
            for (int source : sourcesOf.getOrDefault(writer, Set.of())) {
                observations.budget.requireTime();
                if (versions.isWrittenBy(source)) {
                    successors
                            .computeIfAbsent(source, each -> new ArrayList<>(2))
                            .add(writer);
                }
            }
        }
        return successors;
    }

    private void addReadEdges(Versions versions, Map<Integer, List<Integer>> successorsByReading) {
        int pairs = 0;
        for (Versions.Read read : versions.reads) {
            graph.add(read.source(), read.reader(), DependencyGraph.WR);
            List<Integer> successors =
                    successorsByReading.getOrDefault(read.source(), versions.knownSuccessors(read.source()));
            pairs += successors.size() > 2 && pairs <= PAIRS_MAX ? successors.size() : 0;
            for (int later : successors.size() > 2 && pairs > PAIRS_MAX ? successors.subList(0, 2) : successors) {
                graph.add(read.reader(), later, DependencyGraph.RW);
            }
        }
    }

    /** A transaction without a response may take effect after the next one of its client. */
    private void addProcessEdges() {
        Map<Integer, Integer> last = new HashMap<>();
        for (int index = 0; index < transactions.size(); index++) {
            RecordedTransaction transaction = transactions.get(index);
            if (observations.isCommitted[index]) {
                graph.add(last.getOrDefault(transaction.client(), -1), index, DependencyGraph.PROCESS);
            }
            if (transaction.isOk()) {
                last.put(transaction.client(), index);
            }
        }
    }

    /**
     * Adds one node for each group of returns without a call in between: transactions that returned precede the node,
     * transactions called later follow it.
     */
    private void addRealTimeEdges() {
        int[] byReturn = IntStream.range(0, transactions.size())
                .filter(index -> transactions.get(index).isOk())
                .boxed()
                .sorted(Comparator.comparingInt(index -> transactions.get(index).returnAt()))
                .mapToInt(Integer::intValue)
                .toArray();
        int returned = 0;
        int instant = -1;
        for (int index = 0; index < transactions.size(); index++) {
            int callAt =
                    observations.isCommitted[index] ? transactions.get(index).callAt() : -1;
            int before = instant;
            while (returned < byReturn.length
                    && transactions.get(byReturn[returned]).returnAt() < callAt) {
                instant = instant == before ? graph.addNode() : instant;
                graph.add(byReturn[returned++], instant, DependencyGraph.REAL_TIME);
            }
            graph.add(before, instant, DependencyGraph.REAL_TIME);
            graph.add(callAt < 0 ? -1 : instant, index, DependencyGraph.REAL_TIME);
        }
    }

    /** Returns the anomaly of a cycle, with the keys and values that connect its transactions. */
    Anomaly anomaly(CycleSearch.Cycle cycle) {
        List<Integer> members = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (int index = 0; index < cycle.nodes().size(); index++) {
            int node = cycle.nodes().get(index);
            if (node < transactions.size()) { // the others are instants
                members.add(node);
                reasons.add(describe(
                        node,
                        cycle.nodes().get((index + 1) % cycle.nodes().size()),
                        cycle.reasons().get(index)));
            }
        }
        // Below read committed, a transaction without a response may have aborted although others saw its writes.
        boolean mayBeAborted = cycle.name().equals("G0")
                && members.stream().anyMatch(each -> !transactions.get(each).isOk());
        String description = "each of these transactions precedes the next one, and the last precedes the first";
        return new Anomaly(mayBeAborted ? "G1c" : cycle.name(), description, members, reasons);
    }

    private String describe(int from, int target, int reason) {
        if ((reason & DependencyGraph.DATA) == 0) {
            return DependencyGraph.name(reason);
        }
        Map<Object, List<MicroOperation>> ofTarget = transactions.get(target).steps().stream()
                .filter(step -> step.isRead() == (reason == DependencyGraph.WR))
                .collect(Collectors.groupingBy(MicroOperation::key));
        for (MicroOperation first : transactions.get(from).steps()) {
            for (MicroOperation second : ofTarget.getOrDefault(first.key(), List.of())) {
                if (observations.budget.isExhausted()) {
                    return DependencyGraph.name(reason);
                }
                String values = values(first, second, reason);
                if (!values.isEmpty()) {
                    return DependencyGraph.name(reason) + " " + Shape.text(first.key()) + " " + values;
                }
            }
        }
        return DependencyGraph.name(reason);
    }

    /** Returns the values by which two steps on one key have this dependency, or an empty string. */
    private String values(MicroOperation first, MicroOperation second, int reason) {
        if (reason == DependencyGraph.WR) {
            boolean isSeen = !first.isRead()
                    && second.isRead()
                    && observations.valuesShown(second).contains(first.value());
            return isSeen ? observations.text(first.value()) : "";
        }
        if (second.isRead() || first.isRead() != (reason == DependencyGraph.RW)) {
            return "";
        }
        List<?> shown = first.isRead() ? observations.valuesShown(first) : List.of(first.value());
        return shown.contains(second.value())
                ? ""
                : observations.text(shown.isEmpty() ? Nil.NIL : shown.getLast()) + ", then "
                        + observations.text(second.value());
    }
}
