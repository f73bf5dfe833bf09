package dev.binnacle.simulation.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.script.Script;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every schedule within small bounds. The numbers of states depend only on the core and on what {@link
 * StateFingerprint} includes.
 */
@Tag("full")
class ExplorerTest {
    private static final int STATE_COUNT_MAX = 30_000;

    @ParameterizedTest
    @CsvSource({
        "members=2 terms=1 proposals=1 reads=0 crashes=0 messages=6 pre-vote=no",
        "members=2 terms=2 proposals=1 reads=0 crashes=1 messages=3 pre-vote=no",
        "members=2 terms=1 proposals=0 reads=1 crashes=0 messages=6 pre-vote=yes",
        "members=3 terms=1 proposals=0 reads=0 crashes=1 messages=4 pre-vote=no",
    })
    void every_schedule_keeps_the_spec(String bounds) {
        Explorer.ExplorationResult result =
                Explorer.explore(ExplorationBounds.parse(bounds), STATE_COUNT_MAX, line -> {});

        assertThat(result.violatedProperty())
                .as(result.script().map(Script::text).orElse(""))
                .isEmpty();
        assertThat(result.isComplete()).isTrue();
    }

    @Test
    void the_same_exploration_visits_the_same_states() {
        ExplorationBounds bounds =
                ExplorationBounds.parse("members=2 terms=1 proposals=1 reads=0 crashes=0 messages=5 pre-vote=no");

        assertThat(Explorer.explore(bounds, STATE_COUNT_MAX, line -> {}))
                .isEqualTo(Explorer.explore(bounds, STATE_COUNT_MAX, line -> {}));
    }

    @Test
    void an_incomplete_exploration_is_reported_as_such() {
        ExplorationBounds bounds =
                ExplorationBounds.parse("members=3 terms=2 proposals=1 reads=0 crashes=1 messages=9 pre-vote=no");

        assertThat(Explorer.explore(bounds, 100, line -> {}).isComplete()).isFalse();
    }

    @Test
    void a_missing_bound_is_reported() {
        assertThatThrownBy(() -> ExplorationBounds.parse("members=2")).hasMessage("terms is missing");
    }
}
