package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.replication.rules.ServingRules.Sign;
import dev.binnacle.replication.rules.ServingRules.Stake;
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
        "lone, WRITTEN ORDERED CONFIRMED STOPPED, NEW EXISTING AUTO",
        "lost, LOST PAUSED, NEW EXISTING AUTO FORCE SURVIVE",
        "removed, REMOVED, AUTO",
        "force, SHARED, FORCE",
        "rescue, SHARED, RESCUE SURVIVE"
    })
    void each_rule_that_keeps_a_member_from_serving_has_a_text(String subject, String stakes, String orders) {
        List<Rule> rules = Stream.of(stakes.split(" ", -1))
                .flatMap(stake -> Stream.of(orders.split(" ", -1)).flatMap(order -> rulesOf(stake, order)))
                .filter(rule -> Set.of(Action.WAIT, Action.EXIT, Action.HEAL, Action.YIELD, Action.STOP)
                        .contains(rule.action()))
                .toList();

        assertThat(rules)
                .isNotEmpty()
                .allMatch(rule -> Explanations.has(subject + "." + rule.sign())
                        || Explanations.has(subject + "." + rule.action()));
    }

    private static Stream<Rule> rulesOf(String stake, String order) {
        return Stream.of(Sign.values())
                .map(sign -> ServingRules.decide(Stake.valueOf(stake), Order.valueOf(order), sign::equals));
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
