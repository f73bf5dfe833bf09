package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A set loses all that it has in the second of three faults. */
class RunPageTest {
    private static final String MARKUP = "</script><b>@{data}";

    private final Set<Long> set = ConcurrentHashMap.newKeySet();
    private final AtomicInteger additions = new AtomicInteger();
    private final Semaphore added = new Semaphore(0);
    private String verdict = "";
    private Path folder = Path.of("");

    private void awaitAdditions(Node node) throws InterruptedException {
        added.drainPermits();
        added.acquire(20);
    }

    private void add(long value) throws IOException {
        if (additions.incrementAndGet() % 10 == 0) {
            throw new IOException(MARKUP);
        }
        set.add(value);
        added.release();
    }

    private Fault fault(String name, String target, Procedure<Node> begin, int atMs) {
        return Fault.of(name, target, begin, this::awaitAdditions)
                .at(Duration.ofMillis(atMs))
                .lasting(Duration.ofMillis(1));
    }

    @BeforeEach
    void run(@TempDir Path output) {
        Procedure<Node> lose = node -> {
            awaitAdditions(node);
            awaitAdditions(node);
            set.clear();
        };
        FaultTest<Node> test = FaultTest.of(Nodes.inJvm(2, node -> node, _ -> {}), node -> node)
                .operation((_, op) -> op.write("add", op.unique(), this::add))
                .finalRead((_, op) -> op.read("read", () -> set))
                .faults(
                        fault("first", "n1", _ -> {}, 0),
                        fault("second", "n2", lose, 10),
                        fault("third", "n1", _ -> {}, 20))
                .model("set-full")
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(20))
                .rate(2_000)
                .timeout(Duration.ofMinutes(1))
                .output(output);
        verdict = String.valueOf(catchThrowable(test::run).getMessage());
        folder = Path.of(verdict.replaceFirst("(?s).*Page: (.*)page.html.*", "$1"));
    }

    @Test
    void the_verdict_and_the_page_name_the_fault_in_which_the_losses_end() throws IOException {
        assertThat(verdict).startsWith("VIOLATION");
        for (String text : new String[] {verdict, Files.readString(folder.resolve("page.html"))}) {
            assertThat(text)
                    .containsPattern("The last of these calls was at [0-9.]+ s, during 'second n2'")
                    .containsPattern("became visible at [0-9.]+ s, [0-9.]+ s after the end of 'third n1'");
        }
    }

    @Test
    void the_page_is_whole_and_an_error_stays_text_in_it() {
        assertThat(folder.resolve("page.html"))
                .content()
                .contains("uPlot", "function drawLanes", "id=\"checked-calls\"", "n2: its code has returned")
                .contains(MARKUP.replace("<", "\\u003c"))
                .doesNotContain(MARKUP);
    }

    @Test
    void a_client_keeps_its_name_in_each_session_and_the_history_has_the_wall_clock() {
        assertThat(folder.resolve("history.jsonl"))
                .content()
                .containsPattern("\"client\":\"n[12]/[1-6]#2\"")
                .containsPattern("\"start\":\"20..-..-..T..:..:..\\....[+-]..:..\"");
    }
}
