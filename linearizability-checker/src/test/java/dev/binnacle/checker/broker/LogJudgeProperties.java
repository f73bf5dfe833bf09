package dev.binnacle.checker.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.broker.Promise.Delivery;
import dev.binnacle.checker.broker.Promise.Ordering;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A simulated log with gaps in its offsets, with or without a planted mistake, under every promise. */
class LogJudgeProperties {
    private static final int NODES = 2;

    enum Mistake {
        NONE,
        DROPS,
        TRUNCATES,
        SHOWS_LATER_ENTRIES_FIRST,
        STORES_TWICE,
        FILLS_OLD_GAPS,
        NAMES_WRONG_OFFSETS,
        REVERSES_BATCHES,
        GARBLES
    }

    @Property(tries = 100)
    void a_correct_log_keeps_every_promise(@ForAll long seed, @ForAll Delivery delivery, @ForAll Ordering ordering) {
        History history = new SimulatedLog(seed, Mistake.NONE).run();

        Report report = Script.judgeLog(history, new Promise(delivery, ordering), NODES);

        assertThat(report.verdict()).as(report.text()).isEqualTo(Verdict.LINEARIZABLE);
    }

    @Property(tries = 300)
    void a_mistake_is_named_exactly_if_the_promise_forbids_it(
            @ForAll long seed, @ForAll Mistake mistake, @ForAll Delivery delivery, @ForAll Ordering ordering) {
        History history = new SimulatedLog(seed, mistake).run();
        Set<String> expected = switch (mistake) {
            case NONE -> Set.of();
            case DROPS, TRUNCATES, SHOWS_LATER_ENTRIES_FIRST ->
                delivery == Delivery.AT_MOST_ONCE ? Set.of() : Set.of("Lost");
            case STORES_TWICE -> delivery == Delivery.AT_LEAST_ONCE ? Set.of() : Set.of("Duplicated");
            case FILLS_OLD_GAPS -> ordering == Ordering.NONE ? Set.of() : Set.of("Reordered");
            case NAMES_WRONG_OFFSETS, REVERSES_BATCHES -> Set.of("Reordered");
            case GARBLES -> Set.of("Invented");
        };

        Report report = Script.judgeLog(history, new Promise(delivery, ordering), NODES);

        assertThat(Script.headings(report)).as(report.text()).isEqualTo(expected);
        assertThat(report.verdict()).isEqualTo(expected.isEmpty() ? Verdict.LINEARIZABLE : Verdict.VIOLATION);
    }

    private static final class SimulatedLog {
        private final SimulatedRun run;
        private final Mistake mistake;
        private final NavigableMap<Long, String> log = new TreeMap<>();
        private boolean isDraining;

        SimulatedLog(long seed, Mistake mistake) {
            this.run = new SimulatedRun(seed);
            this.mistake = mistake;
        }

        private boolean errs(Mistake kind) {
            return mistake == kind && run.happens(20);
        }

        History run() {
            long[] positions = new long[SimulatedRun.CLIENTS];
            for (int step = 0; step < SimulatedRun.STEPS; step++) {
                int client = run.random.nextInt(SimulatedRun.CLIENTS);
                String message = "m" + step;
                if (run.random.nextBoolean()) {
                    run.call(client, Brokers.SEND, message, () -> append(message));
                } else if (mistake != Mistake.FILLS_OLD_GAPS) { // a consumer would also miss these messages
                    positions[client] = fetch(client, positions[client]);
                }
            }
            run.beginDrain();
            isDraining = true;
            for (int node = 0; node < NODES; node++) {
                for (long position = 0; position <= log.lastKey(); ) {
                    position = fetch(node, position);
                }
                run.call(node, Brokers.DRAINED, null, () -> null);
            }
            return run.history();
        }

        private long fetch(int client, long from) {
            Optional<List<List<Object>>> entries = run.call(client, Brokers.FETCH, from, () -> entriesFrom(from));
            return entries.orElse(List.of()).stream()
                    .mapToLong(pair -> (Long) pair.getFirst() + 1)
                    .reduce(from, Math::max);
        }

        private List<List<Object>> entriesFrom(long from) {
            List<List<Object>> entries = log.tailMap(from).entrySet().stream()
                    .filter(_ -> isDraining || !errs(Mistake.SHOWS_LATER_ENTRIES_FIRST))
                    .limit(run.random.nextInt(8))
                    .map(entry -> List.<Object>of(entry.getKey(), entry.getValue()))
                    .toList();
            return errs(Mistake.REVERSES_BATCHES) ? entries.reversed() : entries;
        }

        private long append(String message) {
            if (errs(Mistake.TRUNCATES)) {
                log.pollLastEntry();
            }
            long offset = nextOffset();
            if (errs(Mistake.FILLS_OLD_GAPS)) {
                for (offset = 0; log.containsKey(offset); ) {
                    offset++;
                }
            }
            if (!errs(Mistake.DROPS)) {
                log.put(offset, message);
            }
            if (errs(Mistake.STORES_TWICE)) {
                offset = nextOffset();
                log.put(offset, message);
            }
            if (errs(Mistake.GARBLES)) {
                log.put(nextOffset(), message + "?");
            }
            return run.happens(10) ? -1 : errs(Mistake.NAMES_WRONG_OFFSETS) ? offset + 1 : offset;
        }

        private long nextOffset() {
            return (log.isEmpty() ? 0 : log.lastKey() + 1) + run.random.nextInt(2);
        }
    }
}
