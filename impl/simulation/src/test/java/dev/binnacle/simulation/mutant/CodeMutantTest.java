package dev.binnacle.simulation.mutant;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import dev.binnacle.simulation.mutant.MutantTable.MutantRow;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Every mutant is detected by the methods that {@link MutantTable} lists for it. */
class CodeMutantTest {
    /** About two minutes of simulation. Used if a change of the code has changed the run of the table's seed. */
    private static final int SEED_COUNT_MAX = 1_000;

    private static final int TRACE_COUNT_MAX = 20;

    private static final Path SPECIFICATION =
            Path.of("..", "..", "spec", "src", "main", "resources", "dev", "binnacle", "spec");

    @ParameterizedTest
    @EnumSource
    void the_text_to_change_is_in_the_source(CodeMutant mutant) throws IOException {
        String source = Files.readString(mutant.change().sourceFile());

        assertThat(mutant.change().applyTo(source)).isNotEqualTo(source);
    }

    /** One for each module, and those that the member once had. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource(
            names = {
                "VOTE_FOR_SHORTER_LOG",
                "WRITES_NOT_FORCED",
                "REVOKED_LEASE_LEAVES_ITS_KEYS",
                "EMPTIED_MEMBER_VOTES",
                "HANGING_LEADER_KEEPS_LEADING",
                "COMPARE_ONLY_TXN_IS_STALE"
            })
    void simulation_detects_a_sample(CodeMutant mutant) throws ClassNotFoundException {
        simulation_detects(mutant, MutantTable.rowOf(mutant).bySimulation().seed());
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("mutants_found_by_simulation")
    void simulation_detects(CodeMutant mutant, long knownSeed) throws ClassNotFoundException {
        MutantSearch search = new MutantSearch(mutant);

        assertThat(LongStream.concat(LongStream.of(knownSeed), LongStream.rangeClosed(1, SEED_COUNT_MAX))
                        .anyMatch(seed -> search.violationInSimulation(seed).isPresent()))
                .as("%s is detected with seed %d or within %d others", mutant, knownSeed, SEED_COUNT_MAX)
                .isTrue();
    }

    static Stream<Object[]> mutants_found_by_simulation() {
        return MutantTable.rows().stream()
                .filter(row -> row.bySimulation().isFound())
                .map(row -> new Object[] {row.mutant(), row.bySimulation().seed()});
    }

    @Test
    void the_table_names_a_check_for_every_mutant() {
        assertThat(MutantTable.rows())
                .allMatch(MutantRow::isDetected)
                .extracting(MutantRow::mutant)
                .containsExactlyInAnyOrder(CodeMutant.values());
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("mutants_with_own_tests")
    void a_test_of_its_own_fails_with(CodeMutant mutant) throws ReflectiveOperationException {
        String[] names =
                Objects.requireNonNull(MutantTable.OWN_TESTS.get(mutant)).split("#", 2);
        Class<?> type = new MutantClassLoader(List.of(mutant.change())).loadClass("dev.binnacle." + names[0]);
        Object instance = ReflectionSupport.newInstance(type);
        Method test = type.getDeclaredMethod(names[1]);

        assertThatThrownBy(() -> ReflectionSupport.invokeMethod(test, instance))
                .isInstanceOfAny(AssertionError.class, RuntimeException.class);
        ReflectionSupport.findMethods(type, method -> method.isAnnotationPresent(AfterEach.class), TOP_DOWN)
                .forEach(method -> ReflectionSupport.invokeMethod(method, instance));
    }

    static Set<CodeMutant> mutants_with_own_tests() {
        return new TreeSet<>(MutantTable.OWN_TESTS.keySet());
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("mutants_found_by_traces")
    void the_specification_rejects_the_trace_of(CodeMutant mutant, long knownSeed, int knownLine)
            throws ClassNotFoundException {
        MutantSearch search = new MutantSearch(mutant);

        assertThat(search.rejectedTraceLine(knownSeed, knownLine) > 0
                        || LongStream.rangeClosed(1, TRACE_COUNT_MAX)
                                .anyMatch(seed -> search.rejectedTraceLine(seed, MutantTable.TRACE_LINE_COUNT_MAX) > 0))
                .as(
                        "%s is detected in line %d of seed %d or with %d others",
                        mutant, knownLine, knownSeed, TRACE_COUNT_MAX)
                .isTrue();
    }

    static Stream<Object[]> mutants_found_by_traces() {
        return MutantTable.rows().stream()
                .filter(row -> row.byTrace().isFound())
                .map(row -> new Object[] {
                    row.mutant(), row.byTrace().seed(), row.byTrace().line()
                });
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("mutants_found_by_exploration")
    void exploration_detects(CodeMutant mutant, String property) throws ClassNotFoundException {
        assertThat(new MutantSearch(mutant).violationInExploration()).contains(property);
    }

    static Stream<Object[]> mutants_found_by_exploration() {
        return MutantTable.rows().stream()
                .filter(row -> !row.exploredProperty().equals(MutantTable.NONE))
                .map(row -> new Object[] {row.mutant(), row.exploredProperty()});
    }

    @Test
    void every_named_specification_mutant_exists() throws IOException {
        String mutants = Files.readString(SPECIFICATION.resolve("mutants.txt"))
                + Files.readString(SPECIFICATION.resolve("proof/raft-mutants.proof"));

        assertThat(MutantTable.SPEC_MUTANTS.values())
                .allSatisfy(name -> assertThat(mutants).containsPattern("mutant " + name + "\\s"));
    }

    /** Mutants exist only in the tests. Production code must not refer to them or to their class loader. */
    @Test
    void released_code_contains_no_mutant() throws IOException {
        List<Path> shipped = Stream.of("simulation", "raft", "store", "wal", "backup", "datadir", "node", "etcd")
                .map(module -> Path.of("..", module, "src", "main"))
                .toList();
        for (Path sources : shipped) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String text = Files.readString(file, ISO_8859_1);

                    assertThat(Stream.of(CodeMutant.values()).map(Enum::name)).noneMatch(text::contains);
                    assertThat(text).doesNotContain("MutantClassLoader", "CodeMutant");
                }
            }
        }
    }
}
