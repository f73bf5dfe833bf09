package dev.binnacle.mutation.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.mutation.ProjectLayout;
import dev.binnacle.mutation.planted.BugCheck.CheckKind;
import dev.binnacle.spec.refinement.CodeProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogueTest {
    static final ProjectLayout LAYOUT =
            new ProjectLayout(Path.of("../..").toAbsolutePath().normalize());

    private static final String ENTRY = """
            # A comment.
            mutant example
                why        a call is missing
                in         raft/Example
                replace    first(a,
                           b);
                by
                simulation 20 seeds: LogKept | Progress
            """;

    static List<PlantedBug> bugs() throws IOException {
        return Catalogue.read(LAYOUT.root().resolve(Catalogue.FOLDER));
    }

    @Test
    void every_entry_matches_the_sources() throws IOException {
        List<String> outdated = new ArrayList<>();
        for (PlantedBug bug : bugs()) {
            try {
                PatchCompiler.changedSources(LAYOUT, bug.edits());
                for (BugCheck check : bug.checks()) {
                    requireSubject(check);
                }
            } catch (IllegalArgumentException e) {
                outdated.add(bug.file() + ", mutant " + bug.name() + ": " + e.getMessage());
            }
        }

        assertThat(outdated).as("entries to adapt in " + Catalogue.FOLDER).isEmpty();
    }

    private static void requireSubject(BugCheck check) throws IOException {
        boolean exists = switch (check.kind()) {
            case SCENARIO -> Files.exists(LAYOUT.regressionScenario(check.subject()));
            case TEST, THREADS -> LAYOUT.sourceOf("test", check.testType()).contains(" " + check.testMethod() + "(");
            default -> true;
        };
        if (!exists) {
            throw new IllegalArgumentException("there is no " + check.kind() + " " + check.subject());
        }
    }

    @Test
    void each_kept_scenario_belongs_to_one_check() throws IOException {
        List<String> names = bugs().stream()
                .flatMap(bug -> bug.checks().stream()
                        .filter(BugCheck::keepsScenario)
                        .map(check -> KeptScenarios.nameOf(bug.name(), check)))
                .toList();
        assertThat(names).doesNotHaveDuplicates();

        assertThat(new KeptScenarios(LAYOUT.root().resolve(KeptScenarios.TABLE), false).names())
                .as("the lines of %s, of which you can delete those without a check", KeptScenarios.TABLE)
                .isNotEmpty()
                .isSubsetOf(names);
    }

    @Test
    void each_lemma_of_the_proof_has_a_bug_to_refuse() throws IOException {
        List<String> goals = bugs().stream()
                .flatMap(bug -> bug.checks().stream())
                .filter(check -> check.kind() == CheckKind.PROOF)
                .flatMap(check -> check.properties().stream())
                .toList();

        assertThat(CodeProof.ofClassPath(CodeProof.Bounds.DEFAULT).lemmaNames())
                .isNotEmpty()
                .isSubsetOf(goals);
    }

    /** Nothing else would run such a test. */
    @Test
    void each_test_of_threads_has_a_race_to_find() throws IOException {
        List<String> tests = new ArrayList<>();
        try (Stream<Path> files = Stream.of("backend", "etcd", "server").flatMap(CatalogueTest::testSourcesOf)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith("Races.java")).toList()) {
                Pattern.compile("(?m)^    void (\\w+)\\(")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(method -> tests.add(method.group(1)));
            }
        }

        assertThat(tests)
                .isNotEmpty()
                .isSubsetOf(bugs().stream()
                        .flatMap(bug -> bug.checks().stream())
                        .filter(check -> check.kind() == CheckKind.THREADS)
                        .map(BugCheck::testMethod)
                        .toList());
    }

    @Test
    void no_two_entries_make_the_same_change() throws IOException {
        assertThat(bugs()).isNotEmpty().extracting(PlantedBug::edits).doesNotHaveDuplicates();
    }

    @Test
    void an_entry_changes_its_one_place_whatever_the_white_space() {
        PlantedBug bug = Catalogue.parse("raft.txt", ENTRY).get(0);
        SourceEdit edit = bug.edits().get(0);

        assertThat(bug.checks())
                .containsExactly(new BugCheck(CheckKind.SIMULATION, "", 20, List.of("LogKept", "Progress")));
        assertThat(edit.applyTo("{first(\n  a,b);second();}")).isEqualTo("{second();}");
        assertThatThrownBy(() -> edit.applyTo("first(a, c);")).hasMessageContaining("0 times");
        assertThatThrownBy(() -> edit.applyTo("first(a, b); first(a, b);")).hasMessageContaining("2 times");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            : LogKept | Progress ; ""     ; expected: simulation N seeds: PROPERTY
            20 seeds             ; seed 7 ; expected: simulation N seeds: PROPERTY
            simulation           ; sim    ; unknown word 'sim'
            simulation           ; #      ; expected a change and a check
            by                   ; ""     ; expected a line 'by'
            """)
    void a_malformed_entry_is_refused(String text, String mistake, String message) {
        assertThatThrownBy(() -> Catalogue.parse("raft.txt", ENTRY.replace(text, mistake)))
                .hasMessageStartingWith("raft.txt, mutant example: " + message);
    }

    @SuppressWarnings("StreamResourceLeak") // flatMap closes it
    private static Stream<Path> testSourcesOf(String module) {
        try {
            return Files.walk(LAYOUT.root().resolve("impl/" + module + "/src/test/java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
