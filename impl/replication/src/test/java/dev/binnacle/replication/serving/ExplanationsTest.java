package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Rule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplanationsTest {
    @ParameterizedTest
    @CsvSource({
        "empty, EMPTY JOINED, NEW EXISTING AUTO",
        "unwritten, LONE_UNWRITTEN SHARED_UNWRITTEN, NEW",
        "lone, LONE_WRITTEN ORDER_UNCONFIRMED ORDER_CONFIRMED STOPPED, NEW",
        "lost, LOST PAUSED, NEW FORCE SURVIVE",
        "removed, REMOVED, AUTO",
        "shared, SHARED, NEW FORCE",
        "rescue, SHARED, RESCUE SURVIVE"
    })
    void each_rule_that_keeps_a_member_from_serving_has_a_text(String subject, String states, String intents) {
        Set<Action> explained = EnumSet.of(Action.WAIT, Action.EXIT, Action.HEAL, Action.WARN, Action.STOP);
        List<Rule> rules = Stream.of(states.split(" ", -1))
                .flatMap(state -> Stream.of(intents.split(" ", -1)).flatMap(intent -> rulesOf(state, intent)))
                .filter(rule -> explained.contains(rule.action())
                        || (rule.action() == Action.SET_ASIDE && !subject.equals("rescue")))
                .toList();

        assertThat(rules)
                .isNotEmpty()
                .allMatch(rule -> Explanations.has(subject + "." + rule.observation())
                        || Explanations.has(subject + "." + rule.action()));
    }

    private static Stream<Rule> rulesOf(String state, String intent) {
        return ServingRules.rulesOf(MemberState.valueOf(state), Intent.valueOf(intent)).stream();
    }

    @Test
    void a_value_is_shown_as_it_is() {
        assertThat(Explanations.of("waits", name -> "$1 {rescue}"))
                .isEqualTo("this member waits for its cluster: $1 {rescue}");
    }

    @Test
    void members_of_different_restores_advise_one_release_and_name_that_of_the_peer() {
        assertThat(Explanations.of("peer.PEER_RESTORED", name -> "<" + name + ">"))
                .contains("the same release for their first start (that member has <release>)");
    }
}
