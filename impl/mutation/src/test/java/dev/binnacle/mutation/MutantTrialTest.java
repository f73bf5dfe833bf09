package dev.binnacle.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.mutation.worker.CheckOutcome;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MutantTrialTest {
    private static final int PROBE = 3;
    private static final String PASSES = "";
    private static final String FAILS = "Linearizable";

    /** Gives the runs these outcomes, one after the other. */
    private record ScriptedExecutor(Deque<String> failures) implements CheckExecutor {
        @Override
        public List<String> checkNames() {
            return List.of("1");
        }

        @Override
        public CheckOutcome run(String check, Map<String, byte[]> replaced, long cpuMsMax, long idleMsMax) {
            return new CheckOutcome(failures.remove(), 1, 0, Map.of());
        }

        @Override
        public void reset() {}
    }

    private static MutantFate fate(int probe, boolean isDeterministic, String... failures) throws IOException {
        var executor = new ScriptedExecutor(new ArrayDeque<>(List.of(failures)));
        var baseline = Map.of("1", new CheckOutcome(PASSES, 1, 0, Map.of(PROBE, 1L)));
        MutantFate fate = new MutantTrial(executor, baseline, 10, isDeterministic).run(probe, Map.of("A", new byte[0]));
        assertThat(executor.failures).isEmpty();
        return fate;
    }

    @Test
    void a_seed_that_fails_only_with_the_mutant_detects_it() throws IOException {
        assertThat(fate(PROBE, true, FAILS, PASSES)).isEqualTo(new MutantFate(1, 1, "1: " + FAILS));
    }

    @Test
    void the_test_of_the_mutated_class_runs_before_tests_with_more_hits() throws IOException {
        var executor = new ScriptedExecutor(new ArrayDeque<>(List.of(FAILS, PASSES)));
        var baseline = Map.of(
                "[class:p.OtherTest]/[method:busy()]", new CheckOutcome(PASSES, 1, 0, Map.of(PROBE, 1_000L)),
                "[class:p.LogTest]/[method:exact()]", new CheckOutcome(PASSES, 1, 0, Map.of(PROBE, 1L)));

        MutantFate fate = new MutantTrial(executor, baseline, 1, true).run(PROBE, Map.of("p.Log$Part", new byte[0]));

        assertThat(fate).isEqualTo(new MutantFate(1, 2, "LogTest.exact: " + FAILS));
    }

    @Test
    void a_mutant_that_no_check_reaches_survives_without_a_run() throws IOException {
        assertThat(fate(PROBE + 1, true)).isEqualTo(MutantFate.NOT_REACHED);
    }

    @Test
    void what_an_earlier_mutant_has_left_behind_detects_nothing() throws IOException {
        assertThat(fate(PROBE, true, FAILS, FAILS, PASSES, PASSES).isDetected()).isFalse();
    }

    @Test
    void a_unit_test_must_fail_twice() throws IOException {
        assertThat(fate(PROBE, false, FAILS, PASSES, PASSES).isDetected()).isFalse();
        assertThat(fate(PROBE, false, FAILS, PASSES, FAILS).isDetected()).isTrue();
    }
}
