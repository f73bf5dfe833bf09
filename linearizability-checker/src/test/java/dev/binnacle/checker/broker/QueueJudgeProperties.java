package dev.binnacle.checker.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.broker.Promise.Delivery;
import dev.binnacle.checker.broker.Promise.Ordering;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** A simulated queue, with or without a planted mistake, under every promise. */
class QueueJudgeProperties {
    enum Mistake {
        NONE,
        DROPS,
        FORGETS_UNACKNOWLEDGED,
        STORES_TWICE,
        KEEPS_CONSUMED,
        TAKES_THE_NEWEST,
        GARBLES
    }

    @Property(tries = 100)
    void a_correct_queue_keeps_every_promise(
            @ForAll long seed, @ForAll Delivery delivery, @ForAll Ordering ordering, @ForAll boolean hasAcks) {
        History history = new SimulatedQueue(seed, hasAcks, Mistake.NONE).run();

        Report report = Script.judgeQueue(history, new Promise(delivery, ordering), hasAcks, 1, 0);

        assertThat(report.verdict()).as(report.text()).isEqualTo(Verdict.LINEARIZABLE);
    }

    @Property(tries = 300)
    void a_mistake_is_named_exactly_if_the_promise_forbids_it(
            @ForAll long seed,
            @ForAll Mistake mistake,
            @ForAll Delivery delivery,
            @ForAll Ordering ordering,
            @ForAll boolean hasAcks) {
        History history = new SimulatedQueue(seed, hasAcks, mistake).run();
        boolean isNamed = switch (mistake) {
            case NONE -> false;
            case DROPS -> delivery != Delivery.AT_MOST_ONCE;
            case FORGETS_UNACKNOWLEDGED -> hasAcks && delivery != Delivery.AT_MOST_ONCE;
            case STORES_TWICE, KEEPS_CONSUMED -> delivery != Delivery.AT_LEAST_ONCE;
            case TAKES_THE_NEWEST -> ordering != Ordering.NONE;
            case GARBLES -> true;
        };
        String heading = switch (mistake) {
            case NONE, DROPS, FORGETS_UNACKNOWLEDGED -> "Lost";
            case STORES_TWICE, KEEPS_CONSUMED -> "Duplicated";
            case TAKES_THE_NEWEST -> "Reordered";
            case GARBLES -> "Invented";
        };

        Report report = Script.judgeQueue(history, new Promise(delivery, ordering), hasAcks, 1, 0);

        assertThat(Script.headings(report)).as(report.text()).isEqualTo(isNamed ? Set.of(heading) : Set.of());
        assertThat(report.verdict()).isEqualTo(isNamed ? Verdict.VIOLATION : Verdict.LINEARIZABLE);
    }

    @Property(tries = 30)
    void the_foremost_follower_is_the_one_that_a_comparison_of_all_pairs_finds(
            @ForAll long seed, @ForAll boolean isTotal) {
        SimulatedQueue queue = new SimulatedQueue(seed, false, Mistake.NONE);
        History history = queue.run();
        Sends sends =
                new Sends(new Run(history), Calls.byKey(history).iterator().next());
        Map<Object, Long> positions = new HashMap<>();
        sends.messages().stream()
                .filter(_ -> queue.run.happens(70))
                .forEach(message -> positions.put(message, queue.run.random.nextLong(Long.MAX_VALUE)));
        Map<Object, Object> expected = new HashMap<>();
        for (Object message : sends.messages()) {
            int send = sends.of(message);
            positions.entrySet().stream()
                    .filter(other -> history.returnNs(send) < history.callNs(sends.of(other.getKey())))
                    .filter(other -> isTotal || history.client(send) == history.client(sends.of(other.getKey())))
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(other -> expected.put(message, other.getKey()));
        }

        assertThat(sends.foremostFollowers(isTotal ? Ordering.TOTAL : Ordering.PER_SENDER, sends.messages(), positions))
                .isEqualTo(expected);
    }

    private static final class SimulatedQueue {
        private static final int MISTAKE_PERCENT = 40;

        private final SimulatedRun run;
        private final boolean hasAcks;
        private final Mistake mistake;
        private final List<String> waiting = new ArrayList<>();
        private final List<Held> held = new ArrayList<>();

        /** A delivery that awaits its acknowledgement. */
        private record Held(String message, int number) {}

        private int deliveryCount;

        SimulatedQueue(long seed, boolean hasAcks, Mistake mistake) {
            this.run = new SimulatedRun(seed);
            this.hasAcks = hasAcks;
            this.mistake = mistake;
        }

        private boolean errs(Mistake kind) {
            return mistake == kind && run.happens(MISTAKE_PERCENT);
        }

        History run() {
            for (int step = 0; step < SimulatedRun.STEPS; step++) {
                int client = run.random.nextInt(SimulatedRun.CLIENTS);
                String message = "m" + step;
                if (run.happens(60)) {
                    run.call(client, Brokers.SEND, message, () -> store(message));
                } else {
                    consume(client, run.happens(20));
                }
                if (run.happens(10)) {
                    release();
                }
            }
            run.beginDrain();
            release();
            while (!waiting.isEmpty()) {
                consume(0, false);
            }
            run.call(0, Brokers.DRAINED, null, () -> null);
            return run.history();
        }

        private void consume(int client, boolean deserts) {
            Optional<String> message = run.call(client, Brokers.RECEIVE, null, this::take);
            if (hasAcks && message.isPresent() && !deserts) {
                Held delivery = new Held(message.get(), deliveryCount);
                run.call(client, Brokers.ACK, message.get(), () -> held.remove(delivery));
            }
        }

        private @Nullable String store(String message) {
            if (!errs(Mistake.DROPS)) {
                waiting.add(message);
            }
            if (errs(Mistake.STORES_TWICE)) {
                waiting.add(message);
            }
            if (errs(Mistake.GARBLES)) {
                waiting.add(message + "?");
            }
            return null;
        }

        private @Nullable String take() {
            if (waiting.isEmpty()) {
                return null;
            }
            String message = errs(Mistake.TAKES_THE_NEWEST) ? waiting.removeLast() : waiting.removeFirst();
            if (errs(Mistake.KEEPS_CONSUMED)) {
                waiting.add(message);
            }
            if (hasAcks) {
                held.add(new Held(message, ++deliveryCount));
            }
            return message;
        }

        /** What was not acknowledged comes again, at any place. */
        private void release() {
            for (Held delivery : held) {
                if (mistake != Mistake.FORGETS_UNACKNOWLEDGED) {
                    waiting.add(run.random.nextInt(waiting.size() + 1), delivery.message());
                }
            }
            held.clear();
        }
    }
}
