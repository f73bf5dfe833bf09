package dev.binnacle.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.diagnosis.ClientTrial.TrialOutcome;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import dev.binnacle.diagnosis.Diagnosis.Health;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster is healthy only if its endpoints serve clients, and from one store. */
class ClientRulesTest {
    private final FakeCluster cluster = new FakeCluster(3);

    private ClusterFinding first() {
        return cluster.diagnose().findings().get(0);
    }

    private void holdWatches(double bytesBefore, double bytesAfter) {
        cluster.set(2, "binnacle_client_resource_limit{resource=\"watches\"}", 20e6)
                .set(2, "binnacle_client_resource_used{resource=\"watches\"}", bytesBefore, bytesAfter)
                .set(
                        2,
                        "binnacle_client_resource_held{resource=\"watches\",address=\"10.0.0.7\"}",
                        bytesBefore,
                        bytesAfter);
    }

    @Test
    void a_failed_read_is_critical_although_all_metrics_are_good() {
        cluster.trial(2, TrialOutcome.FAILED, 3, "no answer within 3.0 s");

        assertThat(cluster.findings()).containsExactly("clients-refused: clients are not served by m2");
        assertThat(first().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void a_fault_comes_before_the_refusals_that_follow_from_it() {
        cluster.trial(2, TrialOutcome.FAILED, 3, "no answer").set(2, "binnacle_disk_hanging", 1);

        assertThat(cluster.diagnose().findings())
                .extracting(ClusterFinding::kind)
                .startsWith(FindingKind.DISK_HANGS)
                .contains(FindingKind.CLIENTS_REFUSED);
    }

    @Test
    void a_client_that_has_watched_from_another_history_is_named_with_the_remedy() {
        cluster.set(2, "binnacle_client_foreign_revision{address=\"10.0.0.7\"}", 1);

        assertThat(first().kind()).isEqualTo(FindingKind.CLIENTS_AHEAD);
        assertThat(first().evidence()).singleElement().asString().contains("10.0.0.7", "m2");
    }

    @Test
    void only_refusals_between_the_readings_count() {
        String refusals = "binnacle_client_refusals_total{resource=\"watches\"}";
        assertThat(cluster.set(2, refusals, 40).findings()).isEmpty();

        cluster.set(2, refusals, 40, 47);

        assertThat(first().evidence()).containsExactly("m2 has refused watches 7 times in 5.0 s.");
    }

    @Test
    void good_metrics_beside_a_client_port_that_fails_are_not_healthy() {
        FakeCluster one = new FakeCluster(1).withoutList().trial(1, TrialOutcome.NOT_TRIED, 0, "");

        assertThat(one.add("http://m1:1", Contact.FAILED, "").diagnose().health())
                .isEqualTo(Health.CANNOT_TELL);
    }

    @Test
    void a_missing_permission_is_no_fault_of_the_member() {
        cluster.trial(1, TrialOutcome.DENIED, 0, "permission denied");

        assertThat(cluster.findings()).isEmpty();
        assertThat(cluster.diagnose().notSeen()).singleElement().asString().contains("may not read and watch at m1");
    }

    @Test
    void waits_show_in_the_trial_and_in_the_counts_of_reads_but_not_of_locks() {
        String bucket = "grpc_server_handling_seconds_bucket{grpc_method=\"%s\",le=\"%s\"}";
        cluster.trial(1, TrialOutcome.SERVED, 2, "");
        cluster.set(2, bucket.formatted("Range", "1.0"), 10, 100).set(2, bucket.formatted("Range", "+Inf"), 20, 120);
        cluster.set(3, bucket.formatted("Lock", "1.0"), 0).set(3, bucket.formatted("Lock", "+Inf"), 0, 50);

        assertThat(first().evidence())
                .containsExactly(
                        "This command needed 2.0 s to read at m1.",
                        "10 of the last 100 requests at m2 took more than a second.");
    }

    @Test
    void the_client_that_holds_most_of_a_limit_is_named_but_not_in_a_bundle() {
        String names = "holder_names{resource=\"watches\",address=\"10.0.0.7\",user=\"app\",prefix=\"/jobs/\"}";
        holdWatches(14e6, 15e6);
        cluster.set(2, names, 1);

        assertThat(first().evidence())
                .singleElement()
                .asString()
                .contains("10.0.0.7", "15 MB", "user is app", "/jobs/");
        assertThat(MetricSamples.parse(names + " 1").lines()).isEmpty();
    }

    @Test
    void the_largest_client_is_named_for_less_only_while_others_wait() {
        holdWatches(2e6, 15e6);
        assertThat(cluster.findings()).isEmpty();

        cluster.trial(2, TrialOutcome.SERVED, 2, "");

        assertThat(first().kind()).isEqualTo(FindingKind.CLIENT_HOLDS_MOST);
    }

    @Test
    void two_processes_with_one_id_are_separate_stores_and_two_ports_of_one_process_are_not() {
        String startedAt = "etcd_server_id{server_id=\"1\"} 1\nprocess_start_time_seconds ";
        cluster.set(1, "process_start_time_seconds", 500).add("http://m1:2381", Contact.ANSWERED, startedAt + 500);
        assertThat(cluster.findings()).isEmpty();

        cluster.add("http://other:2379", Contact.ANSWERED, startedAt + 501);

        assertThat(cluster.findings()).containsExactly("separate-stores: these endpoints lead to separate stores");
    }

    @Test
    void a_second_leader_is_a_separate_store_only_if_it_serves() {
        cluster.set(2, "etcd_server_is_leader", 1);
        assertThat(first().kind()).isEqualTo(FindingKind.SEPARATE_STORES);

        cluster.trial(2, TrialOutcome.FAILED, 3, "no answer");

        assertThat(first().kind()).isEqualTo(FindingKind.CLIENTS_REFUSED);
    }

    @Test
    void no_advice_for_a_single_member_counts_on_others() {
        for (FakeCluster one : List.of(
                new FakeCluster(1).set(1, "binnacle_disk_hanging", 1),
                new FakeCluster(1).set(1, "etcd_disk_wal_fsync_duration_seconds_sum", 1, 9),
                new FakeCluster(1).set(1, "etcd_server_has_leader", 0),
                new FakeCluster(1).set(1, "etcd_server_proposals_applied_total", 50, 60),
                new FakeCluster(1).set(1, "etcd_debugging_server_alarms{alarm_type=\"CORRUPT\",server_id=\"1\"}", 1),
                new FakeCluster(1).trial(1, TrialOutcome.FAILED, 3, "no answer"))) {
            assertThat(one.diagnose().findings())
                    .isNotEmpty()
                    .allSatisfy(finding -> assertThat(finding.title() + finding.advice())
                            .doesNotContain("majority", "members", "others", "election"));
        }
    }
}
