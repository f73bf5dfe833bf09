package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.Nil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Decides whether transactions on one independent key satisfy a consistency model. */
final class ModelCheck {
    /**
     * An order is found much sooner if real time restricts it, at least for the writers, as it does in most databases.
     * An order for one of these models holds for the weaker ones too.
     */
    private static final List<ConsistencyModel> TRIED_FIRST = List.of(
            ConsistencyModel.STRICT_SERIALIZABLE,
            ConsistencyModel.STRONG_SNAPSHOT_ISOLATION,
            ConsistencyModel.STRONG_SESSION_SERIALIZABLE,
            ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION,
            ConsistencyModel.SERIALIZABLE,
            ConsistencyModel.SNAPSHOT_ISOLATION);

    private static final int WORK_PER_TRANSACTION = 2_000;

    private final boolean isList;
    private final Object initial;
    private final ConsistencyModel required;
    private final Budget budget;

    ModelCheck(boolean isList, Object initial, ConsistencyModel required, Budget budget) {
        this.initial = initial;
        this.isList = isList;
        this.required = required;
        this.budget = budget;
    }

    /** With repeated values, tries the likeliest write for each read, then a serial order, and then all writes. */
    Findings check(RepeatedValues values) {
        int[] chosen = new int[values.choiceCount()];
        Arrays.fill(chosen, ChoiceSearch.OPEN);
        Findings certain = check(values.resolve(chosen));
        if (chosen.length == 0 || certain.verdict() != Verdict.LINEARIZABLE) {
            return certain;
        }

        int[] asCalled = IntStream.range(0, values.transactions().size())
                .filter(index -> values.transactions().get(index).isOk())
                .toArray();
        if (SerialReplay.accepts(values.transactions(), asCalled, isList, initial, true)) {
            return new Findings(Verdict.LINEARIZABLE, certain.anomalies(), certain.isListComplete(), asCalled);
        }
        Findings likeliest = check(values.resolve(new int[chosen.length]));
        if (likeliest.verdict() != Verdict.VIOLATION) {
            return new Findings(likeliest.verdict(), certain.anomalies(), certain.isListComplete(), likeliest.order());
        }

        Optional<int[]> serial = serialOrder(values.transactions());
        if (serial.isPresent()) {
            return new Findings(Verdict.LINEARIZABLE, certain.anomalies(), certain.isListComplete(), serial.get());
        }
        Findings[] last = {certain};
        Verdict verdict = ChoiceSearch.search(
                values.alternativeCounts(),
                choices -> {
                    last[0] = check(values.resolve(choices));
                    return last[0].verdict();
                },
                budget);
        if (verdict != Verdict.VIOLATION) {
            return new Findings(verdict, certain.anomalies(), certain.isListComplete(), last[0].order());
        }
        Anomaly example = likeliest.anomalies().stream()
                .filter(each -> each.violates(required))
                .findFirst()
                .orElseThrow();
        String description = "values were written more than once, and whichever of these writes the reads saw, "
                + required + " is violated. The most likely choice ends in " + example.name() + ": "
                + example.description();
        return Findings.withoutOrder(
                Verdict.VIOLATION,
                List.of(new Anomaly(Anomaly.NO_ORDER, description, example.transactions(), example.reasons())),
                true);
    }

    /** An order is found sooner if real time or the clients restrict it, even if the model does not require that. */
    private Optional<int[]> serialOrder(List<RecordedTransaction> transactions) {
        Optional<int[]> order = serialOrder(transactions, true);
        if (order.isEmpty() && !required.implies(ConsistencyModel.STRONG_READ_COMMITTED)) {
            order = serialOrder(transactions, false);
        }
        if (order.isEmpty() && !required.implies(ConsistencyModel.STRONG_SESSION_READ_COMMITTED)) {
            order = serialOrder(
                    transactions.stream()
                            .map(RecordedTransaction::withOwnClient)
                            .toList(),
                    false);
        }
        return order;
    }

    private Optional<int[]> serialOrder(List<RecordedTransaction> transactions, boolean keepsRealTime) {
        return new SerialSearch(transactions, isList, initial, keepsRealTime)
                .search(budget)
                .filter(order -> SerialReplay.accepts(transactions, order, isList, initial, keepsRealTime));
    }

    /** An anomaly that was found before the time ran out still decides. */
    private Findings check(List<RecordedTransaction> transactions) {
        Observations observations = new Observations(transactions, isList, initial, budget);
        List<Anomaly> anomalies = new ArrayList<>(observations.anomalies());
        try {
            return check(observations, anomalies);
        } catch (Budget.ExhaustedException e) {
            boolean isViolated = anomalies.stream().anyMatch(each -> each.violates(required));
            return Findings.withoutOrder(isViolated ? Verdict.VIOLATION : Verdict.UNDECIDED, anomalies, false);
        }
    }

    private Findings check(Observations observations, List<Anomaly> anomalies) {
        Dependencies dependencies = new Dependencies(observations);
        CycleSearch cycles = new CycleSearch(dependencies.graph, budget);
        cycles.findAll().forEach(cycle -> anomalies.add(dependencies.anomaly(cycle)));
        if (!anomalies.isEmpty()
                || !cycles.isComplete()
                || !Isolation.of(required).needsSearch()) {
            for (AtomicVisibility.Requirement each : AtomicVisibility.requirements(observations)) {
                if (each.versions().isKnownToFollow(each.seen(), each.source())) {
                    anomalies.add(each.anomaly());
                }
            }
        }
        List<AtomicVisibility.Requirement> causal =
                required == ConsistencyModel.CAUSAL && anomalies.stream().noneMatch(each -> each.violates(required))
                        ? CausalVisibility.requirements(observations, budget)
                        : required == ConsistencyModel.STRONG_SESSION_READ_ATOMIC
                                ? SessionVisibility.requirements(observations)
                                : List.of();
        for (AtomicVisibility.Requirement each : causal) {
            if (each.versions().isKnownToFollow(each.seen(), each.source())) {
                anomalies.add(
                        required == ConsistencyModel.CAUSAL
                                ? CausalVisibility.anomaly(each)
                                : SessionVisibility.anomaly(each));
            }
        }
        if (required == ConsistencyModel.READ_UNCOMMITTED
                && isList
                && anomalies.stream().noneMatch(each -> each.violates(required))) {
            anomalies.addAll(dirtyWrites(observations));
        }
        if (anomalies.stream().anyMatch(each -> each.violates(required))) {
            return Findings.withoutOrder(Verdict.VIOLATION, anomalies, cycles.isComplete());
        }
        if (required == ConsistencyModel.READ_UNCOMMITTED) {
            return Findings.withoutOrder(Verdict.LINEARIZABLE, anomalies, cycles.isComplete());
        }
        return search(observations, dependencies.graph, causal, anomalies, cycles.isComplete());
    }

    /** Read uncommitted requires only that the appends of the transactions that committed have one order. */
    private static List<Anomaly> dirtyWrites(Observations all) {
        List<RecordedTransaction> stripped = all.transactions.stream()
                .map(each -> each.with(each.steps().stream()
                        .map(step -> withCommittedOnly(all, step))
                        .toList()))
                .toList();
        Observations observations = new Observations(stripped, true, Nil.NIL, all.budget);
        Dependencies dependencies = new Dependencies(observations);
        List<Anomaly> anomalies = new ArrayList<>();
        for (Anomaly each : observations.anomalies()) {
            if (each.name().equals("incompatible-order")) {
                anomalies.add(new Anomaly(
                        "G0", "without uncommitted values, " + each.description(), each.transactions(), List.of()));
            }
        }
        new CycleSearch(dependencies.graph, all.budget)
                .findAll().stream()
                        .filter(cycle -> cycle.name().equals("G0"))
                        .forEach(cycle -> anomalies.add(dependencies.anomaly(cycle)));
        return anomalies;
    }

    private static MicroOperation withCommittedOnly(Observations all, MicroOperation step) {
        Map<Object, Versions.Write> writeOf = all.versions(step.key()).writeOf;
        return !step.isRead()
                ? step
                : step.with(all.valuesShown(step).stream()
                        .filter(value -> all.transactions
                                .get(Objects.requireNonNull(writeOf.get(value)).transaction())
                                .isOk())
                        .toList());
    }

    private Findings search(
            Observations observations,
            DependencyGraph graph,
            List<AtomicVisibility.Requirement> causal,
            List<Anomaly> anomalies,
            boolean isListComplete) {
        for (ConsistencyModel stronger :
                Isolation.of(required).needsSearch() ? TRIED_FIRST : List.<ConsistencyModel>of()) {
            boolean isSameSearch = stronger == required && required.implies(ConsistencyModel.STRONG_READ_COMMITTED);
            if (!isSameSearch
                    && stronger.implies(required)
                    && anomalies.stream().noneMatch(each -> each.violates(stronger))) {
                OrderSearch search =
                        new OrderSearch(new OrderConstraints(observations, graph, stronger, true), stronger);
                if (search.search(budget, (long) WORK_PER_TRANSACTION * observations.transactions.size())
                        == Verdict.LINEARIZABLE) {
                    return new Findings(Verdict.LINEARIZABLE, anomalies, isListComplete, search.commitOrder());
                }
            }
        }
        OrderConstraints constraints = new OrderConstraints(observations, graph, required, false);
        causal.forEach(constraints::require);
        OrderSearch search = new OrderSearch(constraints, required);
        Verdict verdict = search.search(budget, Long.MAX_VALUE);
        if (verdict == Verdict.VIOLATION) {
            anomalies.add(search.refutation());
        }
        return new Findings(
                verdict,
                anomalies,
                isListComplete,
                verdict == Verdict.LINEARIZABLE ? search.commitOrder() : new int[0]);
    }
}
