package dev.binnacle.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.ci.Check.Company;
import dev.binnacle.ci.Result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final Check BUILD = check("build", Company.ANY);
    private static final Check PROOF = check("proof", Company.ANY, "build");
    private static final Check LINT = check("lint", Company.ANY, "build");
    private static final Check TEXT = check("text", Company.ANY);
    private static final Check CAMPAIGN = check("campaign", Company.NONE_FOR_THE_CLOCK, "build");
    private static final Check PACKAGES = check("packages", Company.NONE_FOR_THE_BUILD, "build");
    private static final Check MANUAL = check("manual", Company.ANY, "packages");

    private static Check check(String name, Company company, String... needs) {
        return new Check(name, "", name, Map.of(), List.of(needs), company, List.of());
    }

    private static List<Check> startAll(Schedule schedule) {
        List<Check> started = new ArrayList<>();
        for (var next = schedule.startNext(); next.isPresent(); next = schedule.startNext()) {
            started.add(next.get());
        }
        return started;
    }

    private static List<Result> end(Schedule schedule, Check check, Verdict verdict) {
        return schedule.end(new Result(check, verdict, Duration.ZERO, Duration.ZERO, ""));
    }

    private static List<Check> startedAfter(Schedule schedule, Check passed) {
        end(schedule, passed, Verdict.PASSED);
        return startAll(schedule);
    }

    @Test
    void checks_start_side_by_side_up_to_the_limit_as_soon_as_their_needs_have_passed() {
        var schedule = new Schedule(List.of(BUILD, PROOF, LINT, TEXT), 2);

        assertThat(startAll(schedule)).containsExactly(BUILD, TEXT);
        assertThat(startedAfter(schedule, BUILD)).containsExactly(PROOF);
        assertThat(startedAfter(schedule, TEXT)).containsExactly(LINT);
    }

    @Test
    void a_check_that_runs_alone_waits_for_all_others_and_nothing_starts_beside_it() {
        var schedule = new Schedule(List.of(BUILD, CAMPAIGN, PACKAGES, MANUAL, PROOF), 9);

        assertThat(startAll(schedule)).containsExactly(BUILD);
        assertThat(startedAfter(schedule, BUILD)).containsExactly(PROOF);
        assertThat(startedAfter(schedule, PROOF)).containsExactly(CAMPAIGN);
        assertThat(startedAfter(schedule, CAMPAIGN)).containsExactly(PACKAGES);
        assertThat(startedAfter(schedule, PACKAGES)).containsExactly(MANUAL);
    }

    @Test
    void a_failure_costs_only_the_checks_that_need_it_directly_or_through_others() {
        var schedule = new Schedule(List.of(BUILD, PACKAGES, MANUAL, TEXT), 1);
        startAll(schedule);

        assertThat(end(schedule, BUILD, Verdict.FAILED))
                .map(result -> result.check().name() + " " + result.verdict() + " " + result.note())
                .containsExactly(
                        "build FAILED ", "packages NOT_RUN it needs build", "manual NOT_RUN it needs packages");
        assertThat(startAll(schedule)).containsExactly(TEXT);
    }
}
