package dev.binnacle.simulation.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.spec.SpecValues;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * TLC walks through {@code Identity.tla} at random, beyond the bounds of its models, and checks all properties. The
 * real survey then gets the files, flags and answers of each decision on the way, and must decide the same.
 */
class IdentityWalkTest {
    private static final int STEP_COUNT = 30;

    private static final String PROPERTIES = "NoWriteGivenUp OneStore NoDeadEnd NothingShownBeforeLeader"
            + " EmptyStoreGivesWay WaitingIsNotOff ConfirmedOrderServes";

    private static final String ALL_EVENTS =
            "Member={1,2,3} State=\"NEW\" ListsAll=TRUE HasBackup=FALSE Forgotten=FALSE"
                    + " MaxWipes=3 MaxWrites=3 MaxChanges=2 MaxRestores=2 MaxRescues=1 MaxForces=1 MaxHistories=5 MaxDelays=2";

    private static final String NO_EVENTS = "MaxWipes=0 MaxChanges=0 MaxRestores=0 MaxRescues=0 MaxForces=0 ";

    /** The first have all kinds of events. The others have few, which takes a walk deeper into each. */
    private static final List<String> SETTINGS = List.of(
            "State=\"NEW\"",
            "State=\"AUTO\"",
            "State=\"EXISTING\" ListsAll=FALSE",
            "ListsAll=FALSE HasBackup=TRUE Forgotten=TRUE",
            NO_EVENTS + "ListsAll=FALSE MaxWipes=3",
            NO_EVENTS + "MaxWipes=3 MaxRestores=1",
            NO_EVENTS + "State=\"AUTO\" HasBackup=TRUE MaxRescues=1 MaxForces=1 MaxChanges=2",
            NO_EVENTS + "Member={1,2,3,4} MaxForces=1");

    /** The rules for what the model leaves out, each with the test that has it instead. */
    private static final Map<String, String> OUTSIDE_THE_MODEL = Map.ofEntries(
            Map.entry("EMPTY OTHER_TOKEN WAIT", "it has one token; FoundingTest"),
            Map.entry("EMPTY DATA_NEARBY WAIT", "it has one data dir a machine; FoundingTest"),
            Map.entry("EMPTY BAD_RESTORE_FLAGS EXIT", "its flags fit together; FoundingTest"),
            Map.entry("EMPTY ATTEMPTS_LEFT ASK", "a silence may last for any number of attempts; FoundingTest"),
            Map.entry("UNMET OTHERWISE FOUND", "no step is interrupted; FoundingTest"),
            Map.entry("LONE_UNWRITTEN FLAGS_LIST_OTHERS SET_ASIDE", "no list grows; LoneMemberTest"),
            Map.entry("LONE_UNWRITTEN DATA_ELSEWHERE SET_ASIDE", "no list grows; LoneMemberTest"),
            Map.entry("LONE_WRITTEN OTHER_LONE_STORE STOP", "no list grows; LoneMemberTest"),
            Map.entry("ORDER_CONFIRMED OUTGROWN WAIT", "no disk goes back; LoneMemberTest"),
            Map.entry("SHARED TOO_EARLY WAIT", "its clocks are right; RescueObservationsTest"),
            Map.entry("LOST NO_SOURCE EXIT", "no file is damaged; LossTest"),
            Map.entry("LOST OTHERWISE EXIT", "no file is damaged; LossTest"),
            Map.entry("LOST OTHERWISE WAIT", "no file is damaged; StoriesTest"));

    @Test
    @Tag("full")
    void the_code_decides_as_the_model_does_on_walks_with_all_kinds_of_events() throws Exception {
        assertThatCodeAgrees(decisionsOn(SETTINGS.subList(0, 2), 40));
    }

    @Test
    @Tag("exhaustive")
    void each_rule_decides_on_some_walk_and_the_code_agrees() throws Exception {
        List<ModelDecision> decisions = decisionsOn(SETTINGS, 500);
        Set<String> idle = Stream.of(MemberState.values())
                .flatMap(state -> Stream.of(Intent.values())
                        .flatMap(intent -> ServingRules.rulesOf(state, intent).stream())
                        .map(rule -> nameOf(state, rule)))
                .collect(Collectors.toCollection(TreeSet::new));
        decisions.forEach(decision -> idle.remove(nameOf(decision.state(), decision.rule())));

        assertThatCodeAgrees(decisions);
        assertThat(idle).containsExactlyInAnyOrderElementsOf(OUTSIDE_THE_MODEL.keySet());
    }

    /** Two pairs of states share their rules. */
    private static String nameOf(MemberState state, Rule rule) {
        MemberState first = switch (state) {
            case JOINED -> MemberState.EMPTY;
            case PAUSED -> MemberState.LOST;
            default -> state;
        };
        return first + " " + rule.observation() + " " + rule.action();
    }

    private static void assertThatCodeAgrees(List<ModelDecision> decisions) throws StartException {
        List<ModelDecision> comparable =
                decisions.stream().filter(each -> !each.needsMemory()).toList();
        List<String> differences = new ArrayList<>();
        for (ModelDecision decision : comparable) {
            decision.difference().ifPresent(differences::add);
        }
        assertThat(comparable).hasSizeGreaterThan(500);
        assertThat(differences).isEmpty();
    }

    private static List<ModelDecision> decisionsOn(List<String> settings, int walkCount) throws IOException {
        String text;
        try (InputStream in =
                Objects.requireNonNull(IdentityWalkTest.class.getResourceAsStream("/identity-walks.txt"))) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        var walks = new SpecValues.Walks(walkCount, STEP_COUNT, Seeds.of(1));
        return settings.stream()
                .flatMap(each -> SpecValues.printedOnWalks("Identity", text, configurationOf(each), walks).stream())
                .map(ModelDecision::new)
                .toList();
    }

    private static String configurationOf(String setting) {
        Map<String, String> constants = new TreeMap<>();
        for (String pair : (ALL_EVENTS + " " + setting).split(" ", -1)) {
            constants.put(pair.substring(0, pair.indexOf('=')), "CONSTANT " + pair + "\n");
        }
        return "SPECIFICATION Walk\nCHECK_DEADLOCK FALSE\nCONSTANT Noted <- PrintOnce\nINVARIANT " + PROPERTIES + "\n"
                + String.join("", constants.values());
    }
}
