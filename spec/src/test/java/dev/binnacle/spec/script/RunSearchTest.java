package dev.binnacle.spec.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The catalogue of planted bugs runs this test on changed cores, and requires the explanation in its failure. */
class RunSearchTest {
    /** {@code -Dbinnacle.searchRuns=6000} makes it the whole search. */
    private static final int RUN_COUNT = Integer.getInteger("binnacle.searchRuns", 300);

    @Test
    void no_run_of_the_core_fails() {
        Optional<ScriptRun> found = RunSearch.find(RUN_COUNT, line -> {});

        assertThat(found)
                .withFailMessage(() -> String.join(" ", found.orElseThrow().sentences()))
                .isEmpty();
    }
}
