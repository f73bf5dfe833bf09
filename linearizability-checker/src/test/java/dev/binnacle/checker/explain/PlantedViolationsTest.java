package dev.binnacle.checker.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.PlantedViolation.Fault;
import dev.binnacle.checker.explain.PlantedViolation.Planted;
import dev.binnacle.checker.explain.PlantedViolation.Workload;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.seeds.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The explanation of a long history names the operation that was answered wrongly, or one that is as much to blame: all
 * others are linearizable without it too, or if its condition is ignored.
 */
class PlantedViolationsTest {
    private static final int SENTENCES_MAX = 25;
    private static final long SEEDS_PER_HISTORY_MAX = 4;
    /** The verdict must not depend on the speed of the machine. */
    private static final CheckOptions OPTIONS = CheckOptions.defaults().withTimeLimit(Duration.ofMinutes(10));

    @Test
    void in_histories_of_a_thousand_operations() {
        assertNamed(24, 1_000, 3_000);
    }

    @Test
    @Tag("exhaustive")
    void in_two_hundred_histories_of_up_to_a_million_operations() {
        assertNamed(140, 1_000, 10_000);
        assertNamed(48, 10_000, 100_000);
        assertNamed(10, 100_000, 300_000);
        assertNamed(2, 1_000_000, 1_000_000);
    }

    private static void assertNamed(int histories, int operationsMin, int operationsMax) {
        int found = 0;
        for (int run = 0; found < histories && run < SEEDS_PER_HISTORY_MAX * histories; run++) {
            long seed = Seeds.of(run);
            Random random = new Random(seed * 31 + operationsMax);
            Fault fault = Fault.values()[Math.floorMod(seed, Fault.values().length)];
            Workload workload = new Workload(
                    1 + random.nextInt(12),
                    operationsMin + random.nextInt(operationsMax - operationsMin + 1),
                    random.nextBoolean() ? 1 : 20,
                    random.nextBoolean(),
                    random.nextInt(3) * 10);
            found += isExplained(PlantedViolation.create(workload, fault, seed), seed + " " + fault + " " + workload)
                    ? 1
                    : 0;
        }
        assertThat(found).as("histories with a violation").isEqualTo(histories);
    }

    /**
     * Returns false if no operation observed the error, so that the history is linearizable all the same.
     */
    private static boolean isExplained(Planted planted, String description) {
        Report report = Checker.report(planted.history(), OPTIONS);
        assertThat(report.verdict()).as(description).isNotEqualTo(Verdict.UNDECIDED);
        if (report.verdict() == Verdict.LINEARIZABLE) {
            return false;
        }
        int named = report.core().blamed() >= 0
                ? report.core().blamed()
                : report.core().failing();
        assertThat(report.sentences()).as(description).hasSizeLessThan(SENTENCES_MAX);
        assertThat(named == planted.operation() || isToBlame(planted.history(), named))
                .as("%s, planted %s: %s", description, planted.history().operation(planted.operation()), report.text())
                .isTrue();
        return true;
    }

    /** Without the operation, or with a write instead of a compare-and-set, the others are linearizable. */
    private static boolean isToBlame(History history, int operation) {
        if (operation < 0) {
            return false;
        }
        int[] others = IntStream.range(0, history.size())
                .filter(each -> each != operation)
                .toArray();
        Shape shape = history.shape(operation);
        return isLinearizable(history.select(others))
                || (shape.argument() instanceof List<?> change
                        && isLinearizable(history.replace(
                                operation, new Shape("write", shape.key(), change.get(1), Nil.NIL, Outcome.OK))));
    }

    private static boolean isLinearizable(History history) {
        return Checker.check(history, CasRegister.absent(), OPTIONS).verdict() == Verdict.LINEARIZABLE;
    }
}
