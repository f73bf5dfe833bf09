package dev.binnacle.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which members each kind of change may name. */
class MembershipRulesTest {
    private static List<Long> allowedIds(Membership membership, Kind kind) {
        return Stream.of(0L, 1L, 3L, 4L)
                .filter(id -> membership.allows(new ConfigurationChange(kind, id, new byte[0])))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ADD_VOTER, [4], [4]",
        "ADD_LEARNER, [4], [4]",
        "PROMOTE, [3], [3]",
        "REMOVE, '[1, 3]', [3]",
        "REPLACE, '[1, 3]', [3]",
        "UPDATE, '[1, 3]', '[1, 3]'"
    })
    void a_change_fits_the_role_of_its_member_and_leaves_a_voter(Kind kind, String withTwoVoters, String withOneVoter) {
        assertThat(allowedIds(new Membership(List.of(1L, 2L), List.of(3L)), kind))
                .hasToString(withTwoVoters);
        assertThat(allowedIds(new Membership(List.of(1L), List.of(3L)), kind)).hasToString(withOneVoter);
    }

    @Test
    void all_members_are_the_voters_and_then_the_learners() {
        assertThat(new Membership(List.of(5L, 2L), List.of(3L)).all()).containsExactly(2L, 5L, 3L);
    }
}
