package dev.binnacle.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.diagnosis.FindingKind;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.diagnosis.JudgedDiagnosis.Blame;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dbinnacle.seed} sets the first seed, or draws it with {@code random}. A failure has the seed of its run. */
@Tag("full")
class DiagnosisJudgeTest {
    private static final int NAMED_PERCENT_MIN = 95;

    private final long firstSeed = Seeds.of(1);

    private <T> List<T> run(int count, LongFunction<T> seeded) {
        return LongStream.range(0, count)
                .mapToObj(i -> {
                    try {
                        return seeded.apply(firstSeed + i);
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError("repeat it with -Dbinnacle.seed=" + (firstSeed + i) + "; " + e, e);
                    }
                })
                .toList();
    }

    /** The runs that make the diagnosis fail the check; empty if it passes. */
    private static List<JudgedDiagnosis> failuresOf(List<JudgedDiagnosis> runs, int namedPercentMin) {
        List<JudgedDiagnosis> failures = new ArrayList<>(
                runs.stream().filter(JudgedDiagnosis::blamesAHealthyPart).toList());
        List<JudgedDiagnosis> faulty =
                runs.stream().filter(JudgedDiagnosis::hasFault).toList();
        List<JudgedDiagnosis> missed =
                faulty.stream().filter(run -> !run.namesTheFault()).toList();
        assertThat(faulty).isNotEmpty();
        if (100L * (faulty.size() - missed.size()) < (long) namedPercentMin * faulty.size()) {
            failures.addAll(missed);
        }
        return failures;
    }

    private void judge(int count, int namedPercentMin) {
        List<JudgedDiagnosis> runs = run(count, JudgedDiagnosis::run);

        runs.stream()
                .filter(run -> run.blamesAHealthyPart() || (run.hasFault() && !run.namesTheFault()))
                .forEach(System.out::println);
        System.out.printf(
                "%d seeds from %d: %d of %d faults named, %d runs blame a healthy part%n",
                count,
                firstSeed,
                runs.stream().filter(JudgedDiagnosis::namesTheFault).count(),
                runs.stream().filter(JudgedDiagnosis::hasFault).count(),
                runs.stream().filter(JudgedDiagnosis::blamesAHealthyPart).count());
        assertThat(failuresOf(runs, namedPercentMin)).isEmpty();
        assertThat(failuresOf(runs.stream().map(run -> run.saying(List.of())).toList(), namedPercentMin))
                .as("a diagnosis that says nothing")
                .isNotEmpty();
        assertThat(failuresOf(
                        runs.stream()
                                .filter(JudgedDiagnosis::hasFault)
                                .map(DiagnosisJudgeTest::sayingEverything)
                                .toList(),
                        namedPercentMin))
                .as("a diagnosis that says everything")
                .isNotEmpty();
    }

    /** It even begins with the right finding. */
    private static JudgedDiagnosis sayingEverything(JudgedDiagnosis run) {
        List<Blame> blames = new ArrayList<>(List.of(
                new Blame(run.fault().kind(), run.fault().members(), run.fault().links(), List.of())));
        Arrays.stream(FindingKind.values())
                .forEach(kind -> blames.add(new Blame(kind, Set.of(1, 2, 3), Set.of(), List.of())));
        return run.saying(blames);
    }

    private List<SurvivorChoice> judgeSurvivors(int count) {
        List<SurvivorChoice> choices = run(count, SurvivorChoice::run);

        assertThat(choices).noneMatch(choice -> choice.losesAWrite(choice.advised()));
        return choices;
    }

    /** Among so few runs, one miss would already be more than 5 %. */
    @Test
    void in_each_situation_once_no_healthy_part_is_blamed_and_all_faults_but_one_are_named() {
        judge(LastingFault.values().length, 93);
    }

    @Test
    void the_advised_survivor_has_every_acknowledged_write_of_the_other() {
        assertThat(judgeSurvivors(4))
                .anyMatch(choice -> !choice.kept().get(0).equals(choice.kept().get(1)));
    }

    @Test
    @Tag("exhaustive")
    void in_a_thousand_seeds_no_healthy_part_is_blamed_and_nearly_all_faults_are_named() {
        judge(Integer.getInteger("binnacle.diagnosis.seeds", 1_000), NAMED_PERCENT_MIN);
    }

    @Test
    @Tag("exhaustive")
    void in_a_hundred_seeds_the_advised_survivor_loses_no_write_but_the_one_that_has_applied_most_does() {
        long wrongCount = judgeSurvivors(100).stream()
                .filter(choice -> choice.losesAWrite(choice.mostApplied()))
                .count();

        System.out.printf(
                "100 seeds from %d: the choice by the applied index loses writes in %d%n", firstSeed, wrongCount);
        assertThat(wrongCount).isPositive();
    }
}
