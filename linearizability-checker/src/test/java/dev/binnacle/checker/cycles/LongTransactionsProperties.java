package dev.binnacle.checker.cycles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Long histories of a correct database are decided, although a tenth of the transactions have no response. */
class LongTransactionsProperties {
    private static final int CLIENTS = 8;

    @Property(tries = 1)
    void appends_to_lists_are_strictly_serializable(@ForAll Random random) {
        assertValid(record(random, true, 20_000, 0), ConsistencyModel.STRICT_SERIALIZABLE);
    }

    @Property(tries = 1)
    void writes_to_registers_satisfy_every_model(@ForAll Random random) {
        History history = record(random, false, 1_000, 0);

        Arrays.stream(ConsistencyModel.values()).forEach(model -> assertValid(history, model));
    }

    @Property(tries = 1)
    void stale_reads_of_registers_are_serializable(@ForAll Random random) {
        assertValid(record(random, false, 2_000, 50), ConsistencyModel.SERIALIZABLE);
    }

    private static void assertValid(History history, ConsistencyModel model) {
        Report report = Checker.report(history, CheckOptions.defaults().withConsistency(model.toString()));

        assertThat(report.isValid()).as(report.text()).isTrue();
    }

    /** @param lag a transaction that only reads misses up to this many of the latest transactions */
    private static History record(Random random, boolean isList, int count, int lag) {
        HistoryBuilder builder = new HistoryBuilder();
        List<Map<Long, Object>> states = new ArrayList<>(List.of(Map.of()));
        long lastValue = 0;
        for (int index = 0; index < count; index++) {
            long firstKey = index / 25; // keys retire, so that lists stay short
            boolean onlyReads = random.nextInt(4) == 0;
            Map<Long, Object> state =
                    new HashMap<>(states.get(onlyReads ? Math.max(0, index - random.nextInt(lag + 1)) : index));
            state.keySet().removeIf(key -> key < firstKey);
            List<Object> steps = new ArrayList<>();
            for (int step = random.nextInt(3); step >= 0; step--) {
                long key = firstKey + random.nextInt(4);
                Object before = state.getOrDefault(key, isList ? List.of() : Nil.NIL);
                boolean isRead = onlyReads || random.nextBoolean();
                steps.add(List.of(
                        isRead ? "r" : isList ? "append" : "w", key, isRead ? before : Long.valueOf(++lastValue)));
                if (!isRead) {
                    state.put(
                            key,
                            before instanceof List<?> list
                                    ? Stream.concat(list.stream(), Stream.of(lastValue))
                                            .toList()
                                    : (Object) lastValue);
                }
            }
            boolean isLost = random.nextInt(10) == 0;
            states.add(onlyReads || (isLost && random.nextBoolean()) ? states.get(index) : state);
            builder.add(
                    index % CLIENTS,
                    10L * index - random.nextInt(4 * CLIENTS),
                    10L * index + random.nextInt(4 * CLIENTS),
                    new Shape("txn", Nil.NIL, steps, isLost ? Nil.NIL : steps, isLost ? Outcome.UNKNOWN : Outcome.OK));
        }
        return builder.build(HistorySource.of("database", "random"));
    }
}
