package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that destroy data hit the chosen files of a node that is down. */
class DamageTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final String DATA = "0123456789";

    /** The log and the index at each start but the first. */
    private final List<List<String>> found = new CopyOnWriteArrayList<>();

    private final AtomicBoolean hasStarted = new AtomicBoolean();

    @TempDir
    private Path output;

    private static Path logOf(Node node) {
        return node.directory().resolve("data/1.log");
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1) : "gone";
    }

    private FaultTest<Node> test(Fault fault, Procedure<Node> atRestart) {
        Call<Node, Node> start = node -> {
            if (hasStarted.getAndSet(true)) {
                found.add(List.of(read(logOf(node)), read(node.directory().resolve("index"))));
                atRestart.accept(node);
            } else {
                Files.createDirectories(logOf(node).getParent());
                Files.writeString(logOf(node), DATA);
                Files.writeString(node.directory().resolve("index"), DATA);
            }
            return node;
        };
        return FaultTest.of(Nodes.inJvm(1, start, _ -> {}), node -> node)
                .operation((node, op) -> {
                    op.write("write", 1L, _ -> node.server(Node.class));
                    op.read("read", () -> 1L);
                })
                .faults(fault.at(Duration.ZERO).lasting(Duration.ofMillis(200)))
                .model("register")
                .seed(Seeds.of(1))
                .duration(SHORT)
                .rate(2_000)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private static void refuseDamage(Node node) throws IOException {
        if (!read(logOf(node)).equals(DATA)) {
            throw new IOException("wrong checksum");
        }
    }

    @Test
    void a_wipe_leaves_an_empty_directory() {
        test(Fault.wipe("n1"), node -> assertThat(node.directory()).isEmptyDirectory())
                .run();

        assertThat(found).containsExactly(List.of("gone", "gone"));
    }

    @Test
    void a_truncation_cuts_only_a_chosen_file() {
        Result result = test(Fault.truncate("n1", "**.log"), _ -> {}).run();

        assertThat(DATA)
                .startsWith(found.getFirst().getFirst())
                .isNotEqualTo(found.getFirst().getFirst());
        assertThat(found.getFirst().getLast()).isEqualTo(DATA);
        assertThat(result.text()).contains("of 10 bytes of data/1.log");
    }

    @Test
    void a_node_that_refuses_a_flipped_bit_gets_its_intact_file_and_passes() {
        Result result =
                test(Fault.flipBit("n1", "**.log"), DamageTest::refuseDamage).run();

        assertThat(found).hasSize(2).last().isEqualTo(List.of(DATA, DATA));
        assertThat(found.getFirst().getFirst()).hasSameSizeAs(DATA).isNotEqualTo(DATA);
        assertThat(result.text()).contains("flipped bit", "n1 has ended on its damaged file data/1.log");
    }

    @Test
    void a_node_that_changes_the_file_before_it_ends_does_not_get_the_old_one() {
        FaultTest<Node> test = test(Fault.flipBit("n1", "**.log"), node -> {
            Files.writeString(logOf(node), "half repaired");
            refuseDamage(node);
        });

        assertThatThrownBy(test::run).hasMessageStartingWith("UNDECIDED").hasMessageContaining("wrong checksum");
        assertThat(found).hasSize(1);
    }

    @Test
    void a_glob_that_matches_nothing_fails_the_test_with_the_files_that_there_are() {
        assertThatThrownBy(test(Fault.flipBit("n1", "*.wal"), _ -> {})::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("no file with data matches '*.wal' in the directory() of n1, which has such files"
                        + " as [data/1.log, index]");
    }
}
