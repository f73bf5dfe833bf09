package dev.binnacle.harness;

import static dev.binnacle.harness.broker.Delivery.AT_LEAST_ONCE;
import static dev.binnacle.harness.broker.Delivery.AT_MOST_ONCE;
import static dev.binnacle.harness.broker.Delivery.EXACTLY_ONCE;
import static dev.binnacle.harness.broker.Ordering.NONE;
import static dev.binnacle.harness.broker.Ordering.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.checker.Checker;
import dev.binnacle.checker.report.Report;
import dev.binnacle.seeds.Seeds;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs against brokers in memory. */
class WorkloadTest {
    /** The drain waits for missing messages for a sixth to a half of this. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(6);

    private final Queue<String> queue = new ConcurrentLinkedQueue<>();
    private final List<String> log = new ArrayList<>(); // guarded by this

    /** A pass needs ten messages, also on a machine that is too busy to send them within the duration. */
    private final CountDownLatch sends = new CountDownLatch(20);

    @TempDir
    private Path output;

    /** A client of the queue, which hands back what it has not acknowledged when it is closed. */
    private final class Session implements AutoCloseable {
        private final Queue<String> held = new ConcurrentLinkedQueue<>();
        private final Consumer<String> handBack;

        Session(Consumer<String> handBack) {
            this.handBack = handBack;
        }

        void send(String message) {
            queue.add(message);
            sends.countDown();
        }

        @Nullable
        Message receive() {
            String text = queue.poll();
            if (text == null) {
                return null;
            }
            held.add(text);
            return new Message(text, () -> held.remove(text));
        }

        @Override
        public void close() {
            held.forEach(handBack);
        }
    }

    private FaultTest<Session> test(Consumer<String> handBack, Workload<Session> workload) {
        return FaultTest.of(Nodes.inJvm(2, node -> node, _ -> {}), _ -> new Session(handBack))
                .workload(workload)
                .faults(Fault.action("await sends", "n1", _ -> sends.await()).at(Duration.ZERO))
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(200))
                .rate(2_000)
                .timeout(Duration.ofMinutes(1))
                .recoveryTimeout(RECOVERY_TIMEOUT)
                .output(output);
    }

    private FaultTest<Session> test(Workload<Session> workload) {
        return test(queue::add, workload);
    }

    private synchronized long append(Session session, String message) {
        log.add(message);
        sends.countDown();
        return log.size() - 1L;
    }

    private synchronized List<Map.Entry<Long, String>> fetch(Session session, long from) {
        return LongStream.range(from, log.size())
                .limit(7)
                .mapToObj(offset -> Map.entry(offset, log.get((int) offset)))
                .toList();
    }

    private synchronized void truncate() {
        log.clear();
    }

    @Test
    void a_queue_that_redelivers_passes_and_is_empty_in_the_end() {
        Result result = test(Workload.queue(EXACTLY_ONCE, TOTAL, Session::send, Session::receive))
                .run();

        assertThat(result.text()).startsWith("VALID").contains("exactly-once in total order", "Messages: ");
        assertThat(result.history()).content().contains("drained");
        assertThat(queue).isEmpty();
    }

    @Test
    void the_checker_gives_the_file_of_a_run_the_verdict_of_the_test() throws Exception {
        Result result = test(Workload.queue(AT_LEAST_ONCE, TOTAL, Session::send, Session::receive))
                .run();

        Report report = Checker.report(result.history());

        assertThat(report.headline()).startsWith("VALID").contains("broker-queue, at-least-once in total order");
        assertThat(result.text()).contains(report.sentences());
    }

    @Test
    void the_file_of_a_run_that_does_not_pass_says_why() throws Exception {
        FaultTest<Session> test = test(Workload.log(EXACTLY_ONCE, TOTAL, this::append, this::fetch))
                .faults(Fault.action("break", "n1", _ -> {
                            throw new IllegalStateException("no such switch");
                        })
                        .at(Duration.ZERO));

        assertThatThrownBy(test::run).hasMessageStartingWith("UNDECIDED");

        try (Stream<Path> folders = Files.list(output)) {
            assertThat(Checker.report(folders.findFirst().orElseThrow().resolve("history.jsonl"))
                            .text())
                    .startsWith("UNDECIDED");
        }
    }

    @Test
    void a_log_passes() {
        Result result = test(Workload.log(EXACTLY_ONCE, TOTAL, this::append, this::fetch))
                .run();

        assertThat(result.text()).startsWith("VALID").contains(log.size() + " delivered");
    }

    @Test
    @Tag("full")
    void a_queue_that_never_redelivers_loses_messages() {
        FaultTest<Session> test = test(_ -> {}, Workload.queue(AT_LEAST_ONCE, NONE, Session::send, Session::receive));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("VIOLATION")
                .hasMessageContainingAll("Lost: ", "was not acknowledged, and never came again")
                .hasMessageFindingMatch("The drain has waited [1-9].* s after its last message.*quietTime");
    }

    @Test
    @Tag("full")
    void the_drain_waits_for_a_redelivery_that_takes_longer_than_its_usual_wait() {
        Duration recoveryTimeout = Duration.ofSeconds(18);
        Consumer<String> slowly = message ->
                CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS).execute(() -> queue.add(message));

        Result result = test(slowly, Workload.queue(AT_LEAST_ONCE, NONE, Session::send, Session::receive))
                .recoveryTimeout(recoveryTimeout)
                .run();

        assertThat(result.text()).startsWith("VALID");
    }

    @Test
    @Tag("full")
    void the_drain_finds_one_message_that_a_fault_has_taken_from_the_backlog() {
        Fault theft = Fault.action("steal", "n1", _ -> {
            while (queue.poll() == null) {
                Thread.onSpinWait();
            }
        });
        FaultTest<Session> test = test(Workload.queueWithoutAcks(AT_LEAST_ONCE, NONE, Session::send, _ -> queue.poll()))
                .faults(theft.at(Duration.ZERO));

        assertThatThrownBy(test::run).hasMessageStartingWith("VIOLATION").hasMessageContaining("Lost: 1 message");
    }

    @Test
    @Tag("full")
    void refused_connections_do_not_hide_a_loss() {
        AtomicInteger refusalsLeft = new AtomicInteger(5);
        Workload.Send<Session> send = (session, message) -> {
            if (!List.of("1", "4", "7").contains(message)) {
                session.send(message);
            }
        };
        Workload.Receive<Session, String> receive = _ -> {
            if (refusalsLeft.getAndDecrement() > 0) {
                throw new UncheckedIOException(new ConnectException("Connection refused"));
            }
            return queue.poll();
        };
        FaultTest<Session> test = test(Workload.queueWithoutAcks(AT_LEAST_ONCE, NONE, send, receive))
                .clients(1);

        assertThatThrownBy(test::run).hasMessageStartingWith("UNDECIDED").hasMessageContaining("3 are missing or late");
    }

    @Test
    @Tag("full")
    void a_log_that_a_fault_has_truncated_loses_messages() {
        FaultTest<Session> test = test(Workload.log(AT_LEAST_ONCE, NONE, this::append, this::fetch))
                .faults(Fault.action("truncate", "n1", _ -> truncate()).at(Duration.ZERO));

        assertThatThrownBy(test::run).hasMessageStartingWith("VIOLATION").hasMessageContaining("Lost: ");
    }

    @Test
    @Tag("full")
    void a_broker_that_delivers_nothing_does_not_pass_for_at_most_once() {
        FaultTest<Session> test = test(Workload.queueWithoutAcks(AT_MOST_ONCE, NONE, Session::send, _ -> null));

        assertThatThrownBy(test::run).hasMessageStartingWith("UNDECIDED").hasMessageContaining("delivered messages");
    }

    @Test
    void a_message_whose_send_had_no_effect_is_invented() {
        Workload.Send<Session> send = (session, message) -> {
            session.send(message);
            if (message.equals("1")) {
                throw new IllegalStateException("the queue is full");
            }
        };
        FaultTest<Session> test = test(Workload.queueWithoutAcks(AT_LEAST_ONCE, NONE, send, _ -> queue.poll()))
                .clients(1)
                .noEffect(IllegalStateException.class::isInstance);

        assertThatThrownBy(test::run).hasMessageContainingAll("Invented: 1 message", "without effect");
    }

    @Test
    void a_model_beside_a_workload_is_refused() {
        FaultTest<Session> test = test(Workload.log(EXACTLY_ONCE, TOTAL, this::append, this::fetch))
                .model("queue");

        assertThatIllegalStateException().isThrownBy(test::run).withMessageContaining("leave out model(...)");
    }
}
