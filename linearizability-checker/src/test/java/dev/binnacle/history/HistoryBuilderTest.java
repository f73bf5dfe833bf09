package dev.binnacle.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryBuilderTest {
    private final HistoryBuilder builder = new HistoryBuilder();

    private Report check() {
        return Checker.report(builder.build(HistorySource.of("threads", "program")), CheckOptions.defaults());
    }

    private static void runInThreads(int count, IntConsumer client) {
        IntStream.range(0, count)
                .mapToObj(number ->
                        CompletableFuture.runAsync(() -> client.accept(number), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void threads_may_record_at_the_same_time() {
        AtomicLong clock = new AtomicLong();
        AtomicLong register = new AtomicLong();

        runInThreads(4, client -> {
            for (int round = 0; round < 2_000; round++) {
                long value = clock.incrementAndGet();
                int write = builder.invoke(client, value, "write", "x", value);
                register.set(value);
                builder.complete(write, clock.incrementAndGet(), Outcome.OK, Nil.NIL);
                int read = builder.invoke(client, clock.incrementAndGet(), "read", "x", Nil.NIL);
                long seen = register.get();
                builder.complete(read, clock.incrementAndGet(), Outcome.OK, seen);
            }
        });

        assertThat(check().judgedCount()).isEqualTo(8_000);
    }

    @ParameterizedTest
    @CsvSource({"1, LINEARIZABLE", "7, VIOLATION"})
    void the_times_order_what_a_thread_records_late(long writeNs, Verdict verdict) {
        builder.complete(builder.invoke(0, 4, "read", "x", Nil.NIL), 5, Outcome.OK, 1L);
        builder.drop(builder.invoke(0, 6, "write", "x", 2L));
        runInThreads(
                1,
                client -> builder.complete(
                        builder.invoke(1, writeNs, "write", "x", 1L), writeNs + 1, Outcome.OK, Nil.NIL));

        assertThat(check().verdict()).isEqualTo(verdict);
    }

    @Test
    void an_interval_among_events_is_judged() {
        builder.complete(builder.invoke(0, 1, "write", "x", 1L), 2, Outcome.OK, Nil.NIL);
        builder.add(1, 3, 4, new Shape("read", "x", Nil.NIL, Nil.NIL, Outcome.OK));

        assertThat(check().verdict()).isEqualTo(Verdict.VIOLATION);
    }
}
