package dev.binnacle.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.search.Reductions;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A verdict depends only on real time and results, and a wrong result is found in a long history. */
class VerdictProperties {
    private static final int OPERATIONS = 300;

    @Property(tries = 5_000, shrinking = ShrinkingMode.OFF)
    void the_same_history_recorded_differently_gets_the_same_verdict(@ForAll long seed) {
        History history = SearchProperties.randomHistory(seed);
        Random random = new Random(seed);

        History other = recordedDifferently(history, random);

        assertThat(SearchProperties.verdict(other, Reductions.all()))
                .as("seed %d", seed)
                .isEqualTo(SearchProperties.verdict(history, Reductions.all()));
    }

    /** Changes the order of recording, the numbers of the clients and the clock. */
    private static History recordedDifferently(History history, Random random) {
        List<Operation> operations = new ArrayList<>(operations(history));
        Collections.shuffle(operations, random);
        long offsetNs = random.nextInt(1_000_000);
        HistoryBuilder builder = new HistoryBuilder();
        for (Operation each : operations) {
            long returnNs = each.returnNs() == Operation.NEVER ? Operation.NEVER : 3 * each.returnNs() + offsetNs;
            builder.add(1_000 - each.client(), 3 * each.callNs() + offsetNs, returnNs, each.shape());
        }
        return builder.build(HistorySource.of("recorded differently", "random"));
    }

    /**
     * Every write has a value of its own, so a read of a value that was overwritten before the call of the read is a
     * violation.
     */
    @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
    void one_stale_read_in_a_long_history_is_found(@ForAll long seed) {
        Random random = new Random(seed);
        List<Operation> good = RandomHistories.registerWithDistinctValues(random, 1 + random.nextInt(8), OPERATIONS);
        assertThat(verdict(good)).as("seed %d, uncorrupted", seed).isEqualTo(Verdict.LINEARIZABLE);

        List<Operation> bad = withStaleRead(good, random);

        assertThat(verdict(bad)).as("seed %d, corrupted", seed).isEqualTo(Verdict.VIOLATION);
    }

    /**
     * Replaces the result of a read by the value of an earlier write that another write had replaced before the read
     * was called.
     */
    private static List<Operation> withStaleRead(List<Operation> good, Random random) {
        List<Operation> bad = new ArrayList<>(good);
        for (int trial = 0; trial < good.size() * 10; trial++) {
            int at = random.nextInt(good.size());
            Operation read = good.get(at);
            Operation old = good.get(random.nextInt(good.size()));
            boolean isStale = isOk(read, "read")
                    && isOk(old, "write")
                    && good.stream()
                            .anyMatch(between -> isOk(between, "write")
                                    && between.callNs() > old.returnNs()
                                    && between.returnNs() < read.callNs());
            if (isStale) {
                Shape shape = new Shape("read", Nil.NIL, Nil.NIL, old.shape().argument(), Outcome.OK);
                bad.set(at, new Operation(read.id(), read.client(), read.callNs(), read.returnNs(), shape));
                return bad;
            }
        }
        throw new AssertionError("a long history has a read after two writes");
    }

    private static boolean isOk(Operation operation, String function) {
        return operation.shape().outcome() == Outcome.OK
                && operation.shape().function().equals(function);
    }

    private static Verdict verdict(List<Operation> operations) {
        HistoryBuilder builder = new HistoryBuilder();
        operations.forEach(each -> builder.add(each.client(), each.callNs(), each.returnNs(), each.shape()));
        return SearchProperties.verdict(builder.build(HistorySource.of("random", "random")), Reductions.all());
    }

    private static List<Operation> operations(History history) {
        List<Operation> operations = new ArrayList<>();
        for (int id = 0; id < history.size(); id++) {
            operations.add(history.operation(id));
        }
        return operations;
    }
}
