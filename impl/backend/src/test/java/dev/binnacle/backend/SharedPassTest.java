package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.SharedPass.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedPassTest {
    private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    private final List<Integer> read = new CopyOnWriteArrayList<>();
    private final List<Integer> delivered = new ArrayList<>();
    private final RuntimeException failure = new IllegalStateException("damaged");

    private List<Reader<Integer>> readers(IntUnaryOperator reader) {
        return ALL.stream()
                .<Reader<Integer>>map(part -> progress -> {
                    progress.accept(1 << 20);
                    int result = reader.applyAsInt(part);
                    read.add(part);
                    return result;
                })
                .toList();
    }

    @Test
    void each_part_is_read_once_and_delivered_in_order() {
        SharedPass.run(readers(part -> part), NEW_THREAD, delivered::add);

        assertThat(read).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(delivered).isEqualTo(ALL);
    }

    @Test
    void the_caller_reads_all_parts_if_the_helper_takes_none() {
        SharedPass.run(readers(part -> part), task -> {}, delivered::add);

        assertThat(delivered).isEqualTo(ALL);
    }

    @Test
    void a_quick_helper_reads_only_a_few_parts_ahead() {
        SharedPass.run(readers(part -> part), Runnable::run, part -> {
            delivered.add(read.size() - part);
        });

        assertThat(delivered).hasSameSizeAs(ALL).allMatch(count -> count <= SharedPass.OPEN_COUNT_MAX);
    }

    @Test
    void a_failure_of_the_helper_reaches_the_caller_after_the_parts_before_it() {
        List<Reader<Integer>> readers = readers(part -> part == 2 ? fail() : part);

        assertThatThrownBy(() -> SharedPass.run(readers, Runnable::run, delivered::add))
                .isSameAs(failure);
        assertThat(delivered).containsExactly(0, 1);
    }

    private int fail() {
        throw failure;
    }

    @Test
    void a_helper_begins_no_part_of_a_pass_that_has_ended() {
        List<Runnable> queued = new ArrayList<>();
        assertThatThrownBy(() -> SharedPass.run(readers(part -> part), queued::add, part -> fail()))
                .isSameAs(failure);

        queued.forEach(Runnable::run);

        assertThat(queued).isNotEmpty();
        assertThat(read).containsExactly(0);
    }

    @Test
    void a_pass_that_fails_waits_for_the_part_that_the_helper_reads() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> failed = new CompletableFuture<>();
        List<Reader<Integer>> readers = readers(part -> {
            if (part == 1) {
                begun.complete(true);
                failed.join();
                while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait();
                }
            }
            return part;
        });

        assertThatThrownBy(() -> SharedPass.run(readers, NEW_THREAD, part -> {
                    begun.join();
                    failed.complete(true);
                    fail();
                }))
                .isSameAs(failure);
        assertThat(read).contains(1);
    }
}
