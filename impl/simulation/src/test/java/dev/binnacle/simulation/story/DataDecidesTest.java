package dev.binnacle.simulation.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.story.StoryPlayer.Ending;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stories in which the member with the best data must be the one that serves. */
@Tag("full")
class DataDecidesTest {
    private static final String RESTORED_IN_USE = "snapshot; write; stop; restore o-- for-good; list 1 alone; serve 1;";

    private static Ending play(String story) {
        return StoryPlayer.play(Story.parse(story));
    }

    @Test
    void an_emptied_member_that_reaches_no_peer_shows_nothing() {
        assertThat(play("found 3 new; write; stop; empty 1; idle 1; peek; stop; idle 1; peek; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_watch_ends_or_goes_on_after_a_restore_is_undone() {
        assertThat(play("found 3 new; write; snapshot; stop; restore rrr for-clients; serve 123; watch; stop;"
                        + " back 00 00 00; idle 123; watch; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void an_empty_cluster_gives_way_to_a_restored_member_that_starts_later() {
        assertThat(play("found 3 new; snapshot; write; stop; restore eer; idle 12; idle 123; peek; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_member_that_was_restored_without_its_urls_serves_beside_empty_members_which_show_nothing() {
        assertThat(play("found 3 new; snapshot; write; stop; restore dee; idle 1; idle 123; serve 1; unlist 2;"
                        + " unlist 3; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_restored_store_in_use_serves_on_when_its_write_is_compacted_and_the_old_machines_boot() {
        assertThat(play("found 3 new compacting;" + RESTORED_IN_USE + " stop; idle 1;".repeat(6)
                        + " idle 23; idle 123; expect 23 replaced"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "auto", "new grown"})
    void the_former_members_serve_again_without_a_restart_when_the_restore_is_undone(String origin) {
        assertThat(play("found 3 " + origin + "; snapshot; stop; restore o-- for-good; list 1 alone; serve 1; idle 123;"
                        + " back 00 -- --; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_restart_of_one_former_member_does_not_let_a_waiting_restore_replace_the_cluster() {
        assertThat(play("found 3 new; snapshot; write; restore o--; list 1 alone; idle 123; write; run 13; run 123;"
                        + " serve 23; expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_waiting_restore_that_restarts_together_with_one_former_member_does_not_replace_the_cluster() {
        assertThat(play("found 3 new; snapshot; write; restore o--; list 1 alone; idle 123; write; idle 3; run 13;"
                        + " run 123; serve 23; expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_restore_that_has_seen_its_former_cluster_go_serves_beside_one_member_that_returns() {
        assertThat(play("found 3 new; write; snapshot; restore o--; list 1 alone; idle 123; idle 1; idle 13; run 13;"
                        + " idle 123; expect 23 replaced"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_rescue_that_is_in_use_stops_the_members_that_it_has_left_out() {
        assertThat(play("found 3 auto; write; stop; rescue 1; list 1 alone; serve 1; unflag; idle 123; serve 1;"
                        + " expect 23 replaced"))
                .isEqualTo(Ending.SOME_WAIT);
    }
}
