package dev.binnacle.statemachine.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.statemachine.members.ClusterMember.Healing;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterMemberTest {
    private static final ClusterMember VOTER = new ClusterMember(1, "", List.of("peer"), List.of(), false);
    private static final ClusterMember LEARNER = new ClusterMember(2, "", List.of("peer"), List.of(), true);

    @Test
    void a_voter_that_loses_its_data_heals_as_a_learner_until_it_is_promoted() {
        ClusterMember healing = VOTER.withNewDataDir().withNewDataDir();

        assertThat(List.of(VOTER, healing, healing.promoted()))
                .extracting(ClusterMember::isLearner, ClusterMember::generation, ClusterMember::isHealing)
                .containsExactly(tuple(false, 0, false), tuple(true, 2, true), tuple(false, 2, false));
    }

    @Test
    void a_learner_that_loses_its_data_is_not_due_for_a_promotion() {
        assertThat(LEARNER.withNewDataDir().healing()).isEqualTo(new Healing(1, false));
    }

    @Test
    void a_member_has_started_when_it_has_published_itself() {
        ClusterMember published = VOTER.published("one", List.of("client")).withPeerUrls(List.of("moved"));

        assertThat(VOTER.hasStarted()).isFalse();
        assertThat(published.hasStarted()).isTrue();
        assertThat(published).isEqualTo(new ClusterMember(1, "one", List.of("moved"), List.of("client"), false));
    }

    @Test
    void a_member_is_found_by_its_id() {
        assertThat(ClusterMember.find(List.of(VOTER, LEARNER), 2)).isEqualTo(LEARNER);
        assertThat(ClusterMember.find(List.of(VOTER, LEARNER), 3)).isNull();
    }
}
