package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a run records, and which verdict follows. The system is a register in memory. */
class VerdictTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    private final AtomicReference<@Nullable Long> register = new AtomicReference<>();

    @TempDir
    private Path output;

    private <C> FaultTest<C> test(Call<Node, C> connect) {
        return FaultTest.of(Nodes.inJvm(2, node -> node, server -> {}), connect)
                .model("register")
                .seed(Seeds.of(1))
                .duration(SHORT)
                .rate(2_000)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private FaultTest<Node> writes() {
        return test(node -> node).operation((node, op) -> op.write("write", op.unique(), register::set));
    }

    private FaultTest<Node> readsAndWrites() {
        return writes().operation((node, op) -> op.read("read", register::get));
    }

    private Path file(String name) throws IOException {
        try (Stream<Path> folders = Files.list(output)) {
            return folders.findFirst().orElseThrow().resolve(name);
        }
    }

    @Test
    void a_correct_system_passes_and_so_does_the_file_of_its_history() throws Exception {
        Result result = readsAndWrites().run();

        assertThat(result.text()).startsWith("LINEARIZABLE");
        assertThat(Checker.report(result.history()).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(result.page().toString()).contains("VerdictTest.a_correct_system");
    }

    @Test
    void a_violation_comes_with_its_explanation_seed_page_and_faults() throws IOException {
        FaultTest<Node> test = writes().operation((node, op) -> op.read("read", () -> null))
                .faults(Fault.kill("n2").at(Duration.ZERO).lasting(SHORT));

        assertThatThrownBy(test::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("VIOLATION")
                .hasMessageContainingAll("Seed: " + Seeds.of(1), "Page: " + file("page.html"), ": kill n2");
        assertThat(file("history.jsonl")).content().contains("{\"fault\":\"kill n2\",\"start\":");
        assertThat(file("page.html")).content().contains("kill n2");
    }

    /** Every third write takes effect and then throws. */
    private FaultTest<Node> failingLate() {
        AtomicLong count = new AtomicLong();
        return test(node -> node).clients(1).operation((node, op) -> {
            op.read("read", register::get);
            op.write("write", op.unique(), value -> {
                register.set(value);
                if (count.incrementAndGet() % 3 == 0) {
                    throw new IOException("connection reset");
                }
            });
        });
    }

    @Test
    void a_call_that_has_thrown_may_have_had_its_effect() {
        assertThat(failingLate().run().text()).contains(" x java.io.IOException: connection reset");
    }

    @Test
    void a_call_without_effect_must_not_be_seen() {
        assertThatThrownBy(failingLate().noEffect(e -> e instanceof IOException)::run)
                .hasMessageStartingWith("VIOLATION");
    }

    @Test
    void a_call_that_hangs_is_unknown_and_what_its_thread_does_later_is_not_recorded() throws IOException {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        CompletableFuture<Boolean> unwound = new CompletableFuture<>();
        ThreadLocal<Boolean> hangs = ThreadLocal.withInitial(() -> false);
        FaultTest<AutoCloseable> test = this.<AutoCloseable>test(node -> () -> {})
                .clients(1)
                .timeout(Duration.ofMillis(300))
                .operation((client, op) -> {
                    try {
                        op.read("read", () -> {
                            hangs.set(isFirst.getAndSet(false));
                            return hangs.get() && closed.join() ? Long.valueOf(-1) : register.get();
                        });
                    } finally {
                        if (hangs.get()) {
                            unwound.complete(true);
                        }
                    }
                })
                .finalRead((client, op) -> {
                    closed.complete(true);
                    unwound.join();
                    op.write("write", 5L, register::set);
                    op.read("read", register::get);
                });

        Result result = test.run();

        assertThat(result.text()).contains("timeout of read");
        assertThat(Files.readString(result.history()))
                .contains("\"outcome\":\"info\"")
                .doesNotContain(":-1");
    }

    @Test
    void a_system_that_refuses_all_writes_is_undecided_on_the_page_too() throws IOException {
        FaultTest<Node> test = test(node -> node).operation((node, op) -> {
            op.read("read", register::get);
            op.attempt("cas", List.of(1, 2), pair -> false);
        });

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("no call of 'cas' has succeeded");
        assertThat(file("page.html")).content().contains("Undecided: no call of");
    }

    @Test
    void a_system_that_does_not_serve_after_its_faults_is_undecided() {
        AtomicBoolean isBroken = new AtomicBoolean();
        FaultTest<Node> test = test(node -> node)
                .operation((node, op) -> op.read(
                        "read", () -> isBroken.get() ? List.of().iterator().next() : null))
                .faults(Fault.action("break", "n1", node -> isBroken.set(true)).at(Duration.ZERO))
                .recoveryTimeout(Duration.ofSeconds(2));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("operation 1 of the test has not succeeded within");
    }

    @Test
    void an_error_in_an_operation_fails_the_test_with_that_cause() {
        Error error = new AssertionError("a claim of the test");

        assertThatThrownBy(readsAndWrites().operation((node, op) -> {
                    throw error;
                })::run)
                .cause()
                .isSameAs(error);
    }

    @Test
    void transactions_are_judged_with_the_named_consistency() {
        Map<Long, List<Long>> lists = new HashMap<>();
        FaultTest<Node> test = test(node -> node)
                .model("list-append")
                .consistency("serializable")
                .operation((node, op) -> op.transaction(op.readsAndAppends(), steps -> {
                    synchronized (lists) {
                        for (Step step : steps) {
                            List<Long> list = lists.computeIfAbsent(step.key(), key -> new ArrayList<>());
                            if (step.isRead()) {
                                step.returned(List.copyOf(list));
                            } else {
                                list.add(step.value());
                            }
                        }
                    }
                }));

        assertThat(test.run().text()).startsWith("VALID").contains("serializable");
    }

    @Test
    void the_final_reads_follow_the_end_of_all_faults_and_find_a_loss() {
        Set<Long> set = ConcurrentHashMap.newKeySet();
        FaultTest<Node> test = test(node -> node)
                .model("set-full")
                .operation((node, op) -> op.write("add", op.unique(), set::add))
                .faults(Fault.of("amnesia", "one", node -> {}, node -> set.clear())
                        .at(Duration.ZERO)
                        .lasting(SHORT))
                .finalRead((node, op) -> op.read("read", () -> set));

        assertThatThrownBy(test::run).hasMessageStartingWith("VIOLATION");
    }

    @Test
    void a_seed_determines_what_a_client_calls() throws IOException {
        List<List<String>> runs = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            Path history = readsAndWrites().clients(1).run().history();
            runs.add(Files.readAllLines(history).stream()
                    .limit(10)
                    .map(line -> line.replaceFirst("\"(result|call)\".*", ""))
                    .toList());
            register.set(null);
        }

        assertThat(runs.get(0)).isEqualTo(runs.get(1));
    }

    @Test
    void a_final_read_that_fails_at_one_node_is_undecided() {
        FaultTest<Node> test = readsAndWrites()
                .recoveryTimeout(Duration.ofSeconds(3))
                .finalRead((node, op) -> op.read("read", () -> {
                    if (node.number() == 2) {
                        throw new IOException("the data is damaged");
                    }
                    return register.get();
                }));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContainingAll("the final read has not succeeded at n2", "let finalRead return");
    }

    @Test
    void a_final_read_may_leave_out_a_node_that_serves_no_reads() {
        FaultTest<Node> test = readsAndWrites().finalRead((node, op) -> {
            if (node.number() == 1) {
                op.read("read", register::get);
            }
        });

        assertThat(test.run().text()).startsWith("LINEARIZABLE").contains("the final state of n2");
    }

    @Test
    void a_final_read_that_leaves_out_every_node_is_undecided() {
        FaultTest<Node> test = readsAndWrites().finalRead((node, op) -> {});

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("the final read has succeeded at no node");
    }
}
