package dev.binnacle.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutationScoreTest {
    private static final MutantFate DETECTED = new MutantFate(1, 5, "1: Progress");
    private static final MutantFate SURVIVED = new MutantFate(5, 5, "");

    @Test
    void an_equivalent_mutant_is_not_counted_unless_a_check_detects_it() throws IOException {
        GeneratedMutant mutant = MutantGeneratorTest.exampleMutants().get(0);
        MutationScore score = new MutationScore(List.of(
                new MutationScore.Row(mutant, DETECTED, MutantFate.NOT_REACHED, false),
                new MutationScore.Row(mutant, MutantFate.NOT_REACHED, DETECTED, false),
                new MutationScore.Row(mutant, SURVIVED, DETECTED, true),
                new MutationScore.Row(mutant, SURVIVED, SURVIVED, false),
                new MutationScore.Row(mutant, SURVIVED, SURVIVED, true)));

        assertThat(score.tables()).contains("| mutation | 5 | 1 | 3 | 1 (25.0 %) | 3 (75.0 %) |");
    }

    @Test
    void a_module_is_judged_only_by_its_own_mutants() throws IOException {
        GeneratedMutant mutant = MutantGeneratorTest.exampleMutants().get(0);
        MutationScore half = new MutationScore(List.of(
                new MutationScore.Row(mutant, DETECTED, SURVIVED, false),
                new MutationScore.Row(mutant, SURVIVED, SURVIVED, false)));

        assertThat(new ModuleSample("mutation", 2, 50).shortfall(half)).isEmpty();
        assertThat(new ModuleSample("mutation", 2, 51).shortfall(half).orElseThrow())
                .startsWith("in mutation,");
        assertThat(new ModuleSample("mut", 2, 51).has(mutant)).isFalse();
    }

    @Test
    void each_module_is_named_once_and_may_have_a_size_of_its_own() {
        Map<String, Integer> minimums = Map.of("raft", 86, "wal", 73);

        assertThat(ModuleSample.parse(List.of("raft", "wal=100"), 400, minimums))
                .containsExactly(new ModuleSample("raft", 400, 86), new ModuleSample("wal", 100, 73));
        for (String wrong : List.of("log", "wal=0", "wal=", "wal,wal=1", "raft=40000,wal=40000")) {
            assertThatThrownBy(() -> ModuleSample.parse(List.of(wrong.split(",", -1)), 400, minimums))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void each_equivalent_mutant_needs_a_reason() throws IOException {
        assertThat(EquivalentMutants.parse(Files.readString(Path.of("../..", EquivalentMutants.FILE))))
                .allMatch(id -> id.matches("[\\w/]+ [a-z-]+ `.*`( \\d+)?"));
        assertThat(EquivalentMutants.parse("one\nother\n    a reason")).containsExactly("one", "other");
        assertThatThrownBy(() -> EquivalentMutants.parse("one\n    a reason\nother"))
                .hasMessageContaining("gives no reason for other");
        assertThatThrownBy(() -> EquivalentMutants.parse("one\n\nother\n    a reason"))
                .hasMessageContaining("gives no reason for one");
    }

    @Test
    void an_interrupted_run_keeps_its_whole_lines_and_repeats_the_rest(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("results"), "first\tsaved\nsecond\tto");

        ResultFile results = new ResultFile(file);

        assertThat(results.computeIfAbsent("first", () -> "again")).isEqualTo("saved");
        assertThat(results.computeIfAbsent("second", () -> "whole")).isEqualTo("whole");
        assertThat(file).hasContent("first\tsaved\nsecond\twhole\n");
    }

    @Test
    void each_mutated_module_has_one_minimum() throws IOException {
        List<String> mutated = SampleRun.TESTED_MODULES.stream()
                .map(module -> module.substring("impl/".length()))
                .filter(module -> !module.equals("backup-commands")) // only its tests are used
                .toList();

        assertThat(MinimumScores.parse(Files.readString(Path.of("../..", MinimumScores.FILE))))
                .containsOnlyKeys(mutated);
        assertThatThrownBy(() -> MinimumScores.parse("wal 80\nwal 70")).hasMessageEndingWith("wal 70");
        assertThatThrownBy(() -> MinimumScores.parse("wal 101")).hasMessageEndingWith("wal 101");
    }
}
