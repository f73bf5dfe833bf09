package dev.binnacle.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisputeRulesTest {
    private static List<Long> members(String digits) {
        return digits.chars().mapToObj(digit -> (long) digit - '0').toList();
    }

    @ParameterizedTest
    @CsvSource({
        "123, 23, false, false, HEAL",
        "123, 23, false, true, SERVE",
        "12345, 23, false, false, SERVE",
        "1, 23, false, true, STOP",
        "123, 345, false, true, STOP",
        "123, 345, false, false, SERVE",
        "123, 1, false, true, SERVE",
        "1, 23, true, true, SERVE"
    })
    void a_member_gives_way_only_without_a_majority_or_to_a_larger_one(
            String voters, String supporters, boolean hasRemoved, boolean hasLeader, Action action) {
        assertThat(DisputeRules.decide(members(voters), members(supporters), hasRemoved, hasLeader))
                .isEqualTo(action);
    }
}
