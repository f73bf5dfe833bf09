package dev.binnacle.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import dev.binnacle.diagnosis.Diagnosis.Health;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules that the simulation does not reach, and the traps of those that it does. */
class DiagnosisRulesTest {
    private static final String SYNC_SECONDS = "etcd_disk_wal_fsync_duration_seconds_sum";
    private static final String SYNC_COUNT = "etcd_disk_wal_fsync_duration_seconds_count";
    private static final String AT_RISK = "no-failure-tolerated: no further failure is tolerated";

    private final FakeCluster cluster = new FakeCluster(3);

    private ClusterFinding first() {
        return cluster.diagnose().findings().get(0);
    }

    @Test
    void healthy_clusters_of_one_three_and_five_members_get_no_finding() {
        for (int size : List.of(1, 3, 5)) {
            assertThat(new FakeCluster(size).diagnose().health()).isEqualTo(Health.HEALTHY);
        }
    }

    @Test
    void without_any_answer_the_rules_cannot_tell() {
        Diagnosis diagnosis =
                new FakeCluster(1).hide(1, Contact.NOT_LISTENING).withoutList().diagnose();

        assertThat(diagnosis.health()).isEqualTo(Health.CANNOT_TELL);
        assertThat(diagnosis.notSeen()).contains("http://m1:2379 did not answer: no answer.");
    }

    @Test
    void a_member_that_only_the_command_cannot_reach_is_not_down() {
        assertThat(cluster.hide(3, Contact.NOT_LISTENING).diagnose().health()).isEqualTo(Health.CANNOT_TELL);
    }

    @Test
    void a_member_that_is_down_comes_before_the_risk_that_follows_from_it() {
        assertThat(cluster.lose(3, Contact.SILENT).findings())
                .containsExactly("member-down: no answer from m3, neither here nor at the other members", AT_RISK);
    }

    @Test
    void five_members_tolerate_another_failure_after_the_first() {
        assertThat(new FakeCluster(5).lose(3, Contact.SILENT).findings())
                .singleElement()
                .asString()
                .startsWith("member-down");
    }

    @Test
    void the_silent_side_of_a_cut_is_not_blamed_from_the_side_of_the_minority() {
        cluster.lose(2, Contact.SILENT).lose(3, Contact.SILENT).withoutList();

        assertThat(cluster.findings()).containsExactly("no-majority: no majority can be reached from here");
        assertThat(first().members()).isEmpty();
        assertThat(first().advice()).contains("They may still serve on the other side of a cut");
    }

    @Test
    void the_survivor_is_chosen_by_the_last_term_and_not_by_the_last_or_the_applied_index() {
        FakeCluster five = new FakeCluster(5)
                .set(4, "binnacle_log_last_index", 900)
                .set(4, "etcd_server_proposals_applied_total", 160)
                .set(5, "binnacle_log_last_term", 3);
        List.of(1, 2, 3).forEach(member -> five.lose(member, Contact.NOT_LISTENING));

        assertThat(five.diagnose().survivorId()).isEqualTo("5");
    }

    @Test
    void no_survivor_is_chosen_while_one_of_them_has_not_shown_its_log() {
        FakeCluster five = new FakeCluster(5).hide(5, Contact.SILENT);
        List.of(1, 2, 3).forEach(member -> five.lose(member, Contact.NOT_LISTENING));

        assertThat(five.diagnose().survivorId()).isEmpty();
    }

    @Test
    void members_that_run_but_cannot_work_together_get_no_advice_to_recover() {
        cluster.set(2, "binnacle_disk_hanging", 1).set(3, "binnacle_disk_hanging", 1);

        assertThat(cluster.findings())
                .containsExactly(
                        "no-majority: no majority can be reached from here", "disk-hangs: the disk hangs on m2 and m3");
        assertThat(first().advice()).endsWith("Restore nothing.");
        assertThat(cluster.diagnose().survivorId()).isEmpty();
    }

    @Test
    void equally_slow_disks_are_one_finding_and_come_before_the_lack_of_a_leader() {
        for (int member = 1; member <= 3; member++) {
            cluster.set(member, SYNC_COUNT, 100, 103)
                    .set(member, SYNC_SECONDS, 1, 5.8)
                    .set(member, "etcd_server_has_leader", 0);
        }

        assertThat(cluster.findings())
                .containsExactly(
                        "disk-slow: the disk is slow on m1, m2 and m3", "not-serving: the cluster commits no writes");
        assertThat(first().evidence().get(0)).startsWith("A sync of the log of m1 takes 1.6 s (the mean of 3 syncs)");
    }

    @Test
    void a_pause_is_not_blamed_on_the_disk_or_the_links() {
        cluster.set(3, "binnacle_paused_seconds_total", 0, 3).set(3, "binnacle_pause_longest_seconds", 3);
        cluster.set(3, SYNC_COUNT, 100, 104)
                .set(3, SYNC_SECONDS, 1, 4.01)
                .set(1, "binnacle_peer_delay_seconds{peer=\"3\"}", 2.9);

        assertThat(cluster.findings()).containsExactly("member-pauses: the process pauses on m3");
    }

    @Test
    void counters_of_a_member_that_has_restarted_are_not_compared() {
        cluster.set(3, "binnacle_uptime_seconds", 100, 1)
                .set(3, SYNC_COUNT, 100, 2)
                .set(3, SYNC_SECONDS, 1, 2)
                .set(3, "etcd_server_proposals_applied_total", 100, 90);

        assertThat(cluster.diagnose().health()).isEqualTo(Health.CANNOT_TELL);
    }

    @Test
    void a_refused_member_is_not_called_down() {
        cluster.lose(3, Contact.FAILED);
        List.of(1, 2)
                .forEach(member -> cluster.set(
                        member,
                        "binnacle_peer_failure{peer=\"3\",reason=\"cluster ID mismatch\",refused=\"true\"}",
                        1));

        assertThat(cluster.findings()).containsExactly("member-refused: all links of m3 are refused", AT_RISK);
        assertThat(first().evidence()).contains("m1 has had no connection to m3 for 60 s: cluster ID mismatch.");
    }

    @Test
    void a_member_that_may_have_the_only_copy_is_quoted_and_not_shown_as_behind() {
        cluster.set(3, "etcd_server_has_leader", 0)
                .set(3, "etcd_server_proposals_applied_total", 13)
                .set(3, "binnacle_member_waiting{reason=\"member 1 is refused\"}", 1);

        assertThat(first().severity()).isEqualTo(ClusterFinding.Severity.CRITICAL);
        assertThat(first().evidence()).containsExactly("m3 says: member 1 is refused.");
        assertThat(cluster.diagnose().members().get(2).behindCount()).isNaN();
    }

    @Test
    void members_that_wait_are_quoted_also_if_no_running_member_lists_them() {
        String waiting = "binnacle_member_healing 1\nbinnacle_member_waiting{reason=\"it needs m2\"} 1\n";
        Diagnosis allWait = new FakeCluster(0)
                .add("http://m1:2379", Contact.ANSWERED, waiting)
                .diagnose();
        cluster.add("http://m9:2379", Contact.ANSWERED, waiting);

        assertThat(allWait.findings()).map(ClusterFinding::severity).containsExactly(ClusterFinding.Severity.CRITICAL);
        assertThat(first().severity()).isEqualTo(ClusterFinding.Severity.WARNING);
        assertThat(first().evidence()).containsExactly("The member at http://m9:2379 says: it needs m2.");
    }

    @Test
    void a_member_whose_log_is_current_but_whose_store_is_not_lags() {
        cluster.set(2, "etcd_server_proposals_applied_total", 50, 60);

        assertThat(first().evidence())
                .containsExactly(
                        "m2 is 40 entries behind. It applies 2 entries a second. Its log has these entries, so its store is what is slow.");
    }

    @Test
    void space_that_runs_out_within_minutes_is_a_finding_and_steady_growth_is_not() {
        assertThat(cluster.set(2, "binnacle_space_left_bytes{limit=\"quota\"}", 2_005e6, 2_000e6)
                        .findings())
                .isEmpty();

        cluster.set(2, "binnacle_space_left_bytes{limit=\"quota\"}", 205e6, 200e6);

        assertThat(first().evidence())
                .containsExactly(
                        "m2 has 200 MB left in its quota; at the present 1.0 MB a second, that lasts 3 minutes.");
    }

    @Test
    void a_new_file_of_the_log_is_not_taken_for_growth() {
        cluster.set(2, "binnacle_space_left_bytes{limit=\"disk\"}", 1_064e6, 1_000e6)
                .set(2, "etcd_mvcc_db_total_size_in_use_in_bytes", 1e6);

        assertThat(cluster.findings()).isEmpty();
    }

    @Test
    void the_alarm_of_a_former_member_has_its_own_remedy() {
        cluster.set(1, "etcd_debugging_server_alarms{alarm_type=\"NOSPACE\",server_id=\"f0\"}", 1);

        assertThat(first().severity()).isEqualTo(Severity.CRITICAL);
        assertThat(first().evidence()).singleElement().asString().contains("member f0", "etcdctl alarm disarm");
    }

    @Test
    void a_tls_file_that_cannot_be_used_is_named_with_its_flag() {
        cluster.set(2, "binnacle_tls_file_fault{flag=\"client-crl-file\",problem=\"empty\"}", 1);

        assertThat(first().kind()).isEqualTo(FindingKind.TLS_FILE_UNUSABLE);
        assertThat(first().evidence())
                .singleElement()
                .asString()
                .startsWith("On m2, the revocation list of --client-crl-file is empty");
    }

    @Test
    void a_certificate_becomes_more_urgent_as_its_end_comes_nearer() {
        String expiry = "binnacle_certificate_expiry_timestamp_seconds{flag=\"peer-cert-file\"}";
        assertThat(cluster.set(2, expiry, FakeCluster.NOW_SECONDS + 15.0 * 86_400)
                        .findings())
                .isEmpty();
        cluster.set(2, expiry, FakeCluster.NOW_SECONDS + 13.0 * 86_400);
        assertThat(first().severity()).isEqualTo(Severity.NOTICE);

        cluster.set(2, expiry, FakeCluster.NOW_SECONDS - 600.0);

        assertThat(first().severity()).isEqualTo(Severity.CRITICAL);
        assertThat(first().evidence())
                .singleElement()
                .asString()
                .startsWith("The certificate of --peer-cert-file on m2 expired 10 minutes ago");
    }

    @Test
    void the_backup_is_late_only_if_no_member_knows_a_newer_one() {
        cluster.set(1, "binnacle_backup_age_seconds", 2).set(2, "binnacle_backup_age_seconds", 900);
        assertThat(cluster.findings()).isEmpty();

        cluster.set(1, "binnacle_backup_age_seconds", 300);

        assertThat(first().evidence()).containsExactly("The changes of the last 5 minutes cannot be restored.");
    }

    @Test
    void two_commits_of_one_release_are_mixed_releases() {
        cluster.asEtcd();
        cluster.set(1, "binnacle_build_info{release=\"1\",commit=\"a\"}", 1)
                .set(2, "binnacle_build_info{release=\"1\",commit=\"b\"}", 1);

        assertThat(first().kind()).isEqualTo(FindingKind.MIXED_RELEASES);
        assertThat(first().evidence()).contains("m1 runs 1 (a).", "m2 runs 1 (b).");
    }

    @Test
    void etcd_gets_the_findings_that_its_metrics_allow_and_a_list_of_what_they_do_not() {
        cluster.disconnect(2, 3).asEtcd();

        assertThat(cluster.findings()).containsExactly("link-cut: the link between m2 and m3 is cut", AT_RISK);
        assertThat(cluster.diagnose().notSeen()).singleElement().asString().contains("etcd", "does not report pauses");
    }

    @Test
    void etcd_keeps_a_silent_peer_active_so_the_missing_heartbeats_count() {
        assertThat(cluster.asEtcd().findings()).isEmpty();
        assertThat(cluster.hide(3, Contact.SILENT).findings())
                .as("it still answers the leader")
                .isEmpty();

        cluster.set(1, "etcd_network_peer_received_bytes_total{From=\"3\"}", 100);

        assertThat(first().kind()).isEqualTo(FindingKind.MEMBER_DOWN);
        assertThat(cluster.hide(3, Contact.ANSWERED).findings())
                .startsWith("link-cut: the link between m1 and m3 is cut");
    }

    @Test
    void labels_keep_their_text_in_a_bundle_and_other_lines_are_left_out() {
        MetricSamples samples = MetricSamples.parse("""
                # HELP etcd_server_id text
                etcd_server_identity 3
                etcd_server_has_leader NaN
                etcd_server_id{server_id="1
                etcd_mvcc_db_total_size_in_bytes 2.5e+06 1700000000
                binnacle_cluster_member{name="a\\"},$1\\\\n\\n",role="voter",} 1
                """);

        assertThat(samples.series()).hasSize(2);
        assertThat(samples.value(DiagnosedMetric.DATABASE_SIZE)).isEqualTo(2_500_000);
        assertThat(samples.label(DiagnosedMetric.MEMBERS, "name")).isEqualTo("a\"},$1\\n\n");
        assertThat(MetricSamples.parse(String.join("\n", samples.lines()))).isEqualTo(samples);
    }

    @Test
    void a_url_stays_one_word_in_a_command() {
        assertThat(Figures.shellWord("http://m1:2380")).isEqualTo("http://m1:2380");
        assertThat(Figures.shellWord("http://a;b'c")).isEqualTo("'http://a;b'\\''c'");
    }

    @Test
    void a_member_without_the_key_of_the_backup_is_named_although_the_others_write_it() {
        cluster.set(1, "binnacle_backup_age_seconds", 2).set(2, "binnacle_backup_key_missing", 1);

        assertThat(first().evidence()).containsExactly("m2 lacks the key of the encrypted backup.");
    }
}
