package dev.binnacle.simulation.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.SimulationResult;
import dev.binnacle.simulation.story.StoryPlayer.Ending;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays a fixed sample of the stories. {@code -Dbinnacle.stories=all} plays all of them, and {@code
 * -Dbinnacle.stories='found 3 new; ...'} plays that one. The value may also name families, with commas between
 * them. {@code -Dbinnacle.timing=N} plays them with another timing.
 */
@Tag("full")
class StoriesTest {
    private static final int STORIES_PER_SAMPLE = 44;

    @Test
    void every_story_keeps_its_writes_and_ends_as_it_says() {
        String choice = System.getProperty("binnacle.stories", "");
        List<Story> stories = switch (choice) {
            case "" -> sample();
            case "all" -> StoryFamily.allStories();
            default ->
                choice.matches("[A-Z_,]+")
                        ? Stream.of(choice.split(",", -1))
                                .flatMap(name -> StoryFamily.valueOf(name).stories().stream())
                                .toList()
                        : List.of(Story.parse(choice));
        };
        List<String> violations = Collections.synchronizedList(new ArrayList<>());
        Map<String, Integer> counts = new ConcurrentSkipListMap<>();

        stories.parallelStream().forEach(story -> {
            try {
                counts.merge(
                        kindOf(story, StoryPlayer.outcomeOf(story, Long.getLong("binnacle.timing", 0))),
                        1,
                        Integer::sum);
            } catch (RuntimeException | AssertionError e) {
                violations.add(story.text() + ": " + InvariantViolation.describe(e));
            }
        });

        counts.forEach((kind, count) -> System.out.println(count + " stories " + kind));
        assertThat(stories).isNotEmpty();
        assertThat(violations).as("of %d stories", stories.size()).isEmpty();
    }

    private static String kindOf(Story story, StoryPlayer.Outcome outcome) {
        String ordinary = outcome.waits().isEmpty() ? "end in service" : "wait, and serve after the remedy";
        return Exemption.of(story)
                .map(exemption -> "are excused by " + exemption + (outcome.hasUsedExemption() ? ", and need it" : ""))
                .orElse(ordinary);
    }

    /** Has every family. A fixed step would always meet the same choice of a product. */
    private static List<Story> sample() {
        List<Story> sample = new ArrayList<>();
        for (StoryFamily family : StoryFamily.values()) {
            List<Story> shuffled = new ArrayList<>(family.stories());
            Collections.shuffle(shuffled, new Random(Seeds.of(1)));
            sample.addAll(shuffled.subList(0, 1 + shuffled.size() / STORIES_PER_SAMPLE));
        }
        return sample;
    }

    private static Ending play(String story) {
        return StoryPlayer.play(Story.parse(story));
    }

    @Test
    void a_database_from_a_later_moment_than_its_log_replaces_no_later_write() {
        assertThat(play("found 3 new; write; snapshot; stop; serve 123; stop; serve 123; write; snapshot; stop;"
                        + " back 00 00 01; run 12; run 23"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_member_whose_database_is_older_than_its_log_heals() {
        assertThat(play("found 3 new compacting; snapshot; write; snapshot; stop; back 11 11 10"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_member_without_its_marks_does_not_follow_another_history_of_the_same_term() {
        assertThat(play("found 3 new compacting; write; snapshot; stop; serve 123; write; snapshot; stop;"
                        + " back 00 00 11; forget 3; run 12; write; write; run 123"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void histories_that_have_used_one_term_are_told_apart() {
        assertThat(play("found 3 new; write; snapshot; stop; serve 123; write; snapshot; stop;"
                        + " back 00 00 11; run 12; write; write; stop; run 23"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void the_flag_of_a_rescue_leaves_a_later_restore_alone() {
        assertThat(play("found 3 auto; snapshot; write; stop; empty 12; rescue 3; serve 123; stop; restore rrr;"
                        + " serve 123; restart 3; restart 1; restart 2"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_rescue_may_lack_the_writes_that_a_crash_of_another_member_keeps_from_the_survivor() {
        SimulationResult result = Simulation.run(1799062000001179L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_member_may_refuse_a_peer_that_has_gone_back_and_starts_with_replaced_files() {
        SimulationResult result = Simulation.run(1799062000001495L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void an_emptied_member_that_lists_only_itself_may_serve_alone_while_faults_keep_its_peers_away() {
        SimulationResult result = Simulation.run(1799066000001112L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_survivor_with_a_term_from_a_wrong_clock_is_rescued_once_although_it_crashes_before_it_runs() {
        SimulationResult result = Simulation.run(1799071000008562L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_member_that_has_lost_its_data_names_a_way_out_if_its_only_peer_has_another_restore() {
        SimulationResult result = Simulation.run(1799443900000059L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void members_with_the_state_auto_may_begin_anew_once_the_operator_has_emptied_the_last_copy() {
        SimulationResult result = Simulation.run(1799484000003731L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_healing_waits_if_the_operator_takes_its_majority_away_and_ends_after_the_remedy_of_the_others() {
        SimulationResult result = Simulation.run(1799484000009115L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_rescue_of_a_serving_cluster_keeps_the_writes_that_are_newer_than_its_order() {
        assertThat(play("found 3 auto; write; rescue 1; restart 1; restart 2; restart 3; serve 123"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void one_start_with_a_wrong_clock_disables_no_rescue() {
        assertThat(play("found 3 auto; snapshot; stop; restore rrr for-clients; clock 3 8; run 12; run 123; clock 3 0;"
                        + " serve 123; snapshot; write; stop; serve 123; stop; back 11 11 11; rescue 1; serve 123;"
                        + " stop; serve 23"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void no_member_sets_its_data_aside_for_a_survivor_without_data() {
        assertThat(play("found 3 auto; write; stop; empty 12; rescue 1; run 123; stop; rescue 3; serve 123"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_restore_for_running_clients_repeats_no_number() {
        assertThat(
                        play(
                                "found 3 new; snapshot; stop; serve 123; stop; serve 123; stop; restore rrr for-clients; serve 123"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void after_a_restore_an_emptied_member_does_not_vote_as_its_former_self() {
        assertThat(play("found 3 auto; snapshot; stop; restore rrr for-clients; run 12; empty 2; run 12; run 23"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void an_empty_member_joins_the_restored_one_although_a_former_member_knows_it() {
        assertThat(play("found 3 new; snapshot; stop; restore r-e; run 2; run 23; run 123; serve 13"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void restored_members_keep_their_data_beside_the_former_cluster() {
        assertThat(play("found 3 new; snapshot; write; restore r--; idle 123; restore -r-; serve 12"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_member_that_has_only_its_first_entries_joins_a_restored_cluster() {
        assertThat(play("found 3 new; snapshot; stop; restore err; run 1; run 12; serve 123"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "empty 1; serve 123;", "empty 2; serve 123;"})
    void the_first_member_of_a_grown_cluster_does_not_serve_from_an_old_snapshot(String since) {
        assertThat(play("found 1 new; snapshot; grow; grow; " + since + " serve 23; back 00 -- --; run 123"))
                .isNotEqualTo(Ending.ALL_WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rrr", "uuu"})
    void restored_members_form_a_cluster_with_the_flags_that_they_had_before(String restore) {
        assertThat(play("found 3 new grown; snapshot; stop; restore " + restore + " keeping-flags; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_named_survivor_does_not_heal_from_two_stale_members() {
        assertThat(play("found 3 auto; snapshot; write; stop; back 00 00 --; idle 12; rescue 3; idle 123; stop"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_named_survivor_keeps_a_write_that_it_does_not_know_to_be_committed() {
        assertThat(play("found 3 auto; tail 3; stop; idle 12; rescue 3; idle 123; stop"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_survivor_that_was_restored_a_moment_ago_is_still_rescued_after_it_has_followed_the_others() {
        assertThat(play("found 3 auto initial-restore; snapshot; write; stop; back 00 00 --; run 12; rescue 3; run 123;"
                        + " restart 2; restart 1; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_named_survivor_with_damaged_files_keeps_them() {
        assertThat(play("found 3 auto compacting; snapshot; write; snapshot; stop; back 00 00 10; idle 12; rescue 3;"
                        + " idle 123; stop; expect 12 no-answer; expect 3 damaged-survivor"))
                .isEqualTo(Ending.ALL_WAIT);
    }

    @Test
    void after_a_restore_with_etcdutl_an_emptied_member_does_not_vote_on_one_answer() {
        assertThat(play("found 3 auto; snapshot; stop; restore uuu; run 12; empty 2; run 23; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void the_emptied_first_member_of_a_restored_cluster_heals_although_it_lists_only_itself() {
        assertThat(
                        play(
                                "found 3 new grown; snapshot; stop; restore uuu keeping-flags; serve 123; stop; empty 1; idle 123; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void an_emptied_member_keeps_what_it_has_acknowledged_alone_and_stays_stopped_after_a_restart() {
        assertThat(play("found 3 new grown; stop; empty 1; run 1; idle 12; stop; run 1; expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void members_that_have_first_run_alone_form_the_cluster_of_their_flags() {
        assertThat(play("found 3 new; stop; empty 123; list 123 alone; idle 123; stop; list 123 all; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void of_members_that_were_restored_without_their_list_none_serves() {
        assertThat(play("found 3 new; snapshot; stop; restore ddd; idle 3; idle 23; expect 123 own-cluster"))
                .isEqualTo(Ending.ALL_WAIT);
    }

    @Test
    void a_cluster_that_emptied_members_have_founded_between_two_restores_refuses_the_restored_member() {
        assertThat(
                        play(
                                "found 3 new; snapshot; write; restore e--; restore -e-; run 12; restore --r; expect 3 refused"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void of_members_that_were_each_restored_as_a_cluster_of_one_only_one_serves() {
        assertThat(play("found 2 new; snapshot; write; stop; restore oo; serve 1; expect 2 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop; run 1;", "idle 1; idle 1; idle 1; idle 1; idle 1; idle 1;"})
    void an_emptied_member_stops_for_its_cluster_after_a_restart_and_after_a_minute_too(String since) {
        assertThat(play("found 3 new grown; stop; empty 1; run 1; " + since + " expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_restored_first_member_serves_when_its_former_peers_are_gone() {
        assertThat(play("found 3 new; snapshot; write; restore o--; list 1 alone; idle 123; empty 23; unlist 2;"
                        + " unlist 3; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_forced_member_serves_when_the_others_have_started_once_and_are_gone_again() {
        assertThat(play("found 3 new; isolate 1; idle 1; idle 123; idle 1; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_forgotten_force_new_cluster_leaves_a_running_majority_alone() {
        assertThat(play("found 3 new; force 1; serve 23; write; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_member_with_a_forgotten_force_new_cluster_that_boots_first_stops_for_the_majority() {
        assertThat(play("found 3 new; force 1; serve 23; write; stop; idle 1; idle 123; expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_forced_member_to_which_no_client_has_written_stops_for_the_majority_after_its_first_minute_too() {
        assertThat(play("found 3 new; force 1; serve 23; write; stop;" + " idle 1;".repeat(6)
                        + " idle 123; expect 1 own-cluster"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @Test
    void a_forced_member_that_is_in_use_serves_on_when_the_majority_returns_after_its_first_minute() {
        assertThat(play("found 3 new; isolate 1; serve 1;" + " idle 1;".repeat(6) + " idle 123; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_forced_member_that_is_in_use_serves_on_when_it_boots_after_the_former_majority() {
        assertThat(play("found 3 new; isolate 1; serve 1; stop; idle 23; idle 123; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_flag_that_had_no_effect_at_first_is_still_an_order() {
        assertThat(play("found 3 new; force 1; serve 123; isolate 1; serve 1; idle 123; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_rescue_waits_while_the_backup_has_writes_that_the_survivor_lacks() {
        assertThat(play("found 3 auto; stop; serve 23; write; back-up; stop; empty 23; rescue 1;"
                        + " expect 1 later-backup; expect 23 no-answer"))
                .isEqualTo(Ending.ALL_WAIT);
    }

    @Test
    void force_new_cluster_exits_if_the_backup_has_writes_that_the_member_lacks() {
        assertThatThrownBy(() -> play("found 3 new; stop; serve 23; write; back-up; isolate 1; serve 1"))
                .hasMessageContaining("would drop writes, because the backup has later writes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"isolate 1", "stop; empty 23; rescue 1"})
    void a_survivor_that_has_all_writes_of_its_backup_goes_on(String procedure) {
        assertThat(play("found 3 auto; write; back-up; serve 123; " + procedure + "; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_rescue_waits_while_another_member_has_writes_that_the_survivor_lacks() {
        assertThat(play("found 3 auto; stop; serve 12; write; stop; rescue 3; expect 123 outdated-survivor"))
                .isEqualTo(Ending.ALL_WAIT);
    }

    @Test
    void a_survivor_that_lists_only_itself_begins_no_second_store_beside_a_running_majority() {
        assertThat(play(
                        "found 3 auto; write; rescue 1; list 1 alone; restart 1; write; idle 123; serve 123; list 1 all;"
                                + " restart 1; restart 2; restart 3; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle 2", "stop"})
    void a_survivor_that_lists_only_itself_waits_for_a_member_with_newer_writes(String before) {
        assertThat(play("found 3 auto; stop; serve 23; write; " + before + "; rescue 1; list 1 alone; idle 2; idle 12;"
                        + " stop; list 1 all; expect 123 outdated-survivor"))
                .isEqualTo(Ending.ALL_WAIT);
    }

    @Test
    void after_a_restore_an_emptied_member_with_the_state_new_waits_for_its_witness() {
        assertThat(play("found 3 new; snapshot; stop; restore rrr; run 12; empty 2; run 23; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_former_leader_heals_when_its_volume_goes_back_to_an_uncommitted_tail() {
        assertThat(play("found 3 new; tail 3; snapshot; stop; serve 12; serve 123; back -- -- 00; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove 3; unlist 3", "grow existing"})
    void the_flag_of_a_rescue_may_stay_when_the_members_change(String change) {
        assertThat(play("found 3 auto rescued; " + change + "; stop; expect service"))
                .isEqualTo(Ending.ALL_SERVE);
    }

    @Test
    void a_rescue_that_is_due_refuses_a_survivor_that_the_flags_do_not_list() {
        assertThatThrownBy(() -> play("found 3 auto; remove 3; unlist 3; stop; rescue 3"))
                .hasMessageContaining("names the member \"m3\", which --initial-cluster does not list");
    }

    @Test
    void a_refused_member_names_the_true_cause() {
        assertThat(play("found 3 new; snapshot; write; stop; restore rr-; serve 12; expect 3 refused"))
                .isEqualTo(Ending.SOME_WAIT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rr-; expect service", "rr-; expect 3 diverged", "rr-; expect 2 refused", "rrr; expect 3 refused"
            })
    void a_story_fails_unless_it_ends_as_it_says(String end) {
        assertThatThrownBy(() -> play("found 3 new; snapshot; stop; restore " + end))
                .hasMessageContaining("ServesOrSaysWhy");
    }

    @Test
    void a_removal_that_only_the_other_history_has_stops_no_member() {
        assertThat(play("found 3 new; snapshot; remove 3; write; snapshot; stop; back 00 11 00; serve 13; idle 123;"
                        + " serve 13"))
                .isEqualTo(Ending.ALL_SERVE);
    }
}
