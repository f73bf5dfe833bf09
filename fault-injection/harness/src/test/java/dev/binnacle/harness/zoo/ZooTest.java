package dev.binnacle.harness.zoo;

import static dev.binnacle.harness.zoo.Case.Addresses.OWN_PORTS;
import static dev.binnacle.harness.zoo.Case.Addresses.SECOND_PORT;
import static dev.binnacle.harness.zoo.Case.Health.DEFECTIVE;
import static dev.binnacle.harness.zoo.Case.Leader.UNKNOWN_LEADER;
import static dev.binnacle.harness.zoo.Case.Pace.SLOW_FAILOVER;
import static dev.binnacle.harness.zoo.Case.Pace.SLOW_START;
import static dev.binnacle.harness.zoo.Case.Place.COMMANDS_AS_ROOT;
import static dev.binnacle.harness.zoo.Case.SecondFault.DELAYED_CLIENTS;
import static dev.binnacle.harness.zoo.Client.Routing.ASKS_FOR_ADDRESSES;
import static dev.binnacle.harness.zoo.Client.Routing.FAILS_OVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * No system with a defect passes. No correct system is a violation, or undecided if its test follows the manual. The
 * cases mostly wait, so they run side by side.
 */
@EnabledOnOs(OS.LINUX)
class ZooTest {
    private static final Path OUTPUT = Path.of("target", "zoo");
    private static final int DRAWN_IN_THE_SAMPLE = 1;
    private static final int SIDE_BY_SIDE_AT_NIGHT = 4;

    /** Each of these is easy to get wrong. Their seeds make a careless choice of targets the wrong one. */
    static List<Case> traps() {
        return List.of(
                Case.of(Seeds.fixed(1), Scenario.LOSS_IN_A_KILL, DEFECTIVE),
                Case.of(Seeds.fixed(1), Scenario.HANGING_NODE, DEFECTIVE, FAILS_OVER),
                Case.of(Seeds.fixed(1), Scenario.SPLIT_BRAIN, DEFECTIVE, FAILS_OVER, SLOW_FAILOVER, UNKNOWN_LEADER),
                Case.of(
                        Seeds.fixed(1),
                        Scenario.SPLIT_BRAIN,
                        DEFECTIVE,
                        SECOND_PORT,
                        COMMANDS_AS_ROOT,
                        DELAYED_CLIENTS),
                Case.of(Seeds.fixed(1), Scenario.UNSYNCED_QUEUE, DEFECTIVE, SLOW_START, DELAYED_CLIENTS),
                Case.of(Seeds.fixed(1), Scenario.LOSS_IN_A_KILL, FAILS_OVER, SLOW_START),
                Case.of(Seeds.fixed(1), Scenario.LOST_ANSWER, ASKS_FOR_ADDRESSES),
                Case.of(Seeds.fixed(1), Scenario.QUICK_RESTART, DEFECTIVE, FAILS_OVER, SLOW_FAILOVER),
                Case.of(Seeds.fixed(1), Scenario.LASTING_SPLIT, DEFECTIVE, FAILS_OVER),
                Case.of(Seeds.fixed(1), Scenario.LOST_ANSWER, DEFECTIVE, ASKS_FOR_ADDRESSES, OWN_PORTS),
                Case.of(Seeds.fixed(1), Scenario.MUTE_NODE, DEFECTIVE),
                Case.of(Seeds.fixed(1), Scenario.FLIPPED_BIT));
    }

    @Test
    @Tag("processes")
    void the_harness_judges_the_traps_and_a_sample_rightly() {
        Stream<Case> quick = Cases.drawn(Seeds.of(1)).filter(each -> isQuick(each) && each.followsTheManual());
        List<Case> cases = Stream.concat(traps().stream(), quick.limit(DRAWN_IN_THE_SAMPLE))
                .toList();

        assertThat(mistakesIn(cases, cases.size())).isEmpty();
    }

    private static boolean isQuick(Case one) {
        return one.has(Case.Pace.QUICK)
                && !one.has(Case.Place.CONTAINERS)
                && !one.get(Scenario.class).defect.needsItsOwnFault();
    }

    @Test
    @Tag("exhaustive")
    void the_harness_judges_all_pairs_of_traits_rightly() {
        assertThat(mistakesIn(Cases.allPairs(Seeds.of(1)), SIDE_BY_SIDE_AT_NIGHT))
                .isEmpty();
    }

    @Test
    @Tag("exhaustive")
    void a_defect_that_needs_its_own_fault_passes_under_kills_and_partitions() {
        List<Trial> trials = Stream.of(Scenario.values())
                .filter(scenario -> scenario.defect.needsItsOwnFault())
                .map(scenario -> Trial.underPlainFaults(Case.of(Seeds.of(1), scenario, DEFECTIVE)))
                .toList();

        assertThat(mistakesOf(trials, SIDE_BY_SIDE_AT_NIGHT)).isEmpty();
    }

    @Test
    @Tag("exhaustive")
    @EnabledIfSystemProperty(
            named = "binnacle.containers",
            matches = "true",
            disabledReason = "it needs a Docker engine")
    void the_harness_judges_each_trait_in_containers_rightly() {
        assertThat(mistakesIn(Cases.inContainers(Seeds.of(1)), SIDE_BY_SIDE_AT_NIGHT))
                .isEmpty();
    }

    static List<String> mistakesIn(List<Case> cases, int sideBySide) {
        return mistakesOf(cases.stream().map(Trial::new).toList(), sideBySide);
    }

    private static List<String> mistakesOf(List<Trial> trials, int sideBySide) {
        try (ExecutorService threads = Executors.newFixedThreadPool(sideBySide)) {
            List<CompletableFuture<Optional<String>>> mistakes = trials.stream()
                    .map(each -> CompletableFuture.supplyAsync(() -> each.run(OUTPUT), threads))
                    .toList();
            return mistakes.stream().flatMap(mistake -> mistake.join().stream()).toList();
        }
    }
}
