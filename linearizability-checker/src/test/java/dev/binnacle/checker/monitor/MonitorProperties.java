package dev.binnacle.checker.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.WitnessVerifier;
import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.SetModel;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.model.SplitReads;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.Reduction;
import dev.binnacle.checker.search.Reductions;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class MonitorProperties {
    private static final List<String> MODELS = List.of("queue", "unordered-queue", "stack");
    private static final int HISTORIES = Integer.getInteger("binnacle.histories", 4_000);
    private static final CheckOptions SEARCH =
            CheckOptions.defaults().withReductions(Reductions.allBut(Reduction.GREEDY_PASS));

    @Property(tries = 1)
    void each_monitor_agrees_with_the_search(@ForAll Random random) {
        for (String name : MODELS) {
            int refuted = 0;
            int undecided = 0;
            for (int round = 0; round < HISTORIES; round++) {
                double repeated = round % 2 == 0 ? 0.3 : 0;
                RandomCollections runs = new RandomCollections(
                        name, 1 + random.nextInt(4), random.nextInt(3) * 0.15, 0.4, repeated, round % 3 * 0.15);
                History history = DrainedQueue.expand(runs.generate(random, 2 + random.nextInt(13)));
                Specification<?> model = Specifications.named(name, Nil.NIL);
                Optional<Decision> decision =
                        compare(history, DrainedQueue.hasOverlappingSteps(history) ? new DrainedQueue<>(model) : model);
                refuted += decision.orElse(null) instanceof Decision.Refutation ? 1 : 0;
                undecided += decision.isEmpty() ? 1 : 0;
            }
            assertThat(refuted).as("violations of " + name).isBetween(HISTORIES / 20, HISTORIES * 9 / 10);
            assertThat(undecided)
                    .as("left to the search")
                    .isLessThanOrEqualTo(name.equals("stack") ? HISTORIES / 200 : HISTORIES / 1_000);
        }
    }

    private static Optional<Decision> compare(History history, Specification<?> model) {
        Supplier<String> wrong = () -> IntStream.range(0, history.size())
                .mapToObj(each -> history.operation(each).toString())
                .collect(Collectors.joining("\n", "wrong decision for " + model.name() + "\n", ""));
        int[] all = IntStream.range(0, history.size()).toArray();
        int[] events =
                IntStream.range(0, history.eventCount()).map(history::event).toArray();
        Optional<Decision> decision = Monitors.decide(history, model, all, events, Budget.unlimited());
        Verdict searched = ParallelCheck.check(history, model, SEARCH).verdict();
        if (decision.orElse(null) instanceof Decision.Order order) {
            assertThat(searched).as(wrong).isEqualTo(Verdict.LINEARIZABLE);
            assertThat(new WitnessVerifier<>(history, model).acceptsOrder(all, order.operations()))
                    .as(wrong)
                    .isTrue();
        } else if (decision.orElse(null) instanceof Decision.Refutation refutation) {
            assertThat(searched).as(wrong).isEqualTo(Verdict.VIOLATION);
            assertThat(refutation.calls()).as(wrong).contains(refutation.failing());
            if (refutation.unansweredCount() == 0
                    && history.shapes().stream().noneMatch(shape -> shape.call().contains("drain"))) {
                assertThat(WitnessVerifier.refutesAll(
                                refutation.calls().stream()
                                        .map(history::operation)
                                        .toList(),
                                model))
                        .as(wrong)
                        .contains(true);
            }
        }
        return decision;
    }

    @Property(tries = 600)
    void a_set_gets_the_same_verdict_element_by_element_as_in_one_piece(@ForAll Random random) {
        HistoryBuilder builder = new HistoryBuilder();
        Set<Long> content = new HashSet<>();
        for (int step = 0; step < 30; step++) {
            Long element = random.nextLong(3);
            String function = List.of("add", "remove", "contains").get(random.nextInt(3));
            Object result = function.equals("contains") ? content.contains(element) ^ random.nextInt(5) == 0 : Nil.NIL;
            if (function.equals("add")) {
                content.add(element);
            } else if (function.equals("remove")) {
                content.remove(element);
            }
            Outcome outcome = result == Nil.NIL && random.nextInt(10) == 0 ? Outcome.UNKNOWN : Outcome.OK;
            builder.add(step, step, step + random.nextLong(4), new Shape(function, Nil.NIL, element, result, outcome));
        }
        for (int client = random.nextInt(3); client > 0; client--) {
            content.removeIf(element -> random.nextInt(8) == 0);
            long callNs = random.nextLong(28, 45);
            builder.add(30 + client, callNs, callNs + 2, new Shape("read", Nil.NIL, Nil.NIL, content, Outcome.OK));
        }
        History history = builder.build(HistorySource.of("random", "generated"));

        assertThat(ParallelCheck.check(
                                SplitReads.split(history).orElse(history), new SetModel(), CheckOptions.defaults())
                        .verdict())
                .isEqualTo(ParallelCheck.check(history, new SetModel().startingWith(Set.of()), SEARCH)
                        .verdict());
    }

    @Property(tries = 2)
    void a_long_correct_run_passes_also_with_calls_that_have_no_response(@ForAll Random random) {
        for (String model : MODELS) {
            for (double unanswered : new double[] {0, 0.02}) {
                History history = new RandomCollections(model, 6, unanswered, 0, 0, 0.0005).generate(random, 10_000);

                Report report = Checker.report(history, CheckOptions.defaults().withModel(model));

                assertThat(report.verdict() == Verdict.LINEARIZABLE || hasUnansweredDrain(history, report))
                        .as(report.text())
                        .isTrue();
            }
        }
    }

    private static boolean hasUnansweredDrain(History history, Report report) {
        return report.text().contains("Undecided: no final read has shown")
                && history.shapes().stream()
                        .anyMatch(shape -> shape.function().equals("drain") && shape.outcome() == Outcome.UNKNOWN);
    }

    @Property(tries = 3)
    void a_long_run_needs_no_search_for_some_repeated_values(@ForAll Random random) {
        for (String model : MODELS) {
            for (double wrong : new double[] {0, 0.02}) {
                History history = new RandomCollections(model, 6, 0.002, wrong, 0.02, 0).generate(random, 5_000);

                assertThat(Monitors.decide(
                                history,
                                Specifications.named(model, Nil.NIL),
                                IntStream.range(0, history.size()).toArray(),
                                IntStream.range(0, history.eventCount())
                                        .map(history::event)
                                        .toArray(),
                                Budget.unlimited()))
                        .as(model)
                        .containsInstanceOf(wrong == 0 ? Decision.Order.class : Decision.Refutation.class);
            }
        }
    }

    @Property(tries = 2)
    void the_violation_of_a_long_run_names_few_calls(@ForAll Random random) {
        for (String model : MODELS) {
            History history = new RandomCollections(model, 6, 0.001, 0.01, 0, 0).generate(random, 20_000);

            Report report = Checker.report(history, CheckOptions.defaults().withModel(model));

            assertThat(report.verdict()).as(report.text()).isEqualTo(Verdict.VIOLATION);
            assertThat(report.core().operations()).as(report.text()).hasSizeBetween(2, 12);
            for (int operation : report.core().operations()) {
                assertThat(report.text()).contains(history.shape(operation).describe());
            }
        }
    }
}
