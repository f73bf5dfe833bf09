package dev.binnacle.spec.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The catalogue of planted bugs runs this test on changed cores, and requires the explanation in its failure. */
class RunSearchTest {
    @Test
    @Tag("full")
    void no_run_of_the_core_fails() {
        assertNoFailure(RunSearch.find(300, line -> {}));
    }

    @Test
    @Tag("exhaustive")
    void no_run_of_the_whole_search_fails() {
        assertNoFailure(RunSearch.find(line -> {}));
    }

    private static void assertNoFailure(Optional<ScriptRun> found) {
        assertThat(found)
                .withFailMessage(() -> String.join(" ", found.orElseThrow().sentences()))
                .isEmpty();
    }
}
