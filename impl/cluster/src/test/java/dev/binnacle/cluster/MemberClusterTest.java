package dev.binnacle.cluster;

import static dev.binnacle.cluster.FakeMember.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.local.MemberSpec;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Status NO_LEADER = Status.UNAVAILABLE.withDescription("no leader");

    private final MemberCluster<FakeMember, EtcdClient> cluster =
            new MemberCluster<>(spec -> new EtcdClient(spec.clientAddress().getPort()));

    @BeforeEach
    void startTwoMembers() throws IOException {
        for (String name : List.of("a", "b")) {
            cluster.start(cluster.add(spec(name)), (spec, _) -> new FakeMember(spec));
        }
    }

    private static MemberSpec spec(String name) throws IOException {
        return MemberSpec.onFreePorts(name, Path.of(name), false);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void a_cluster_is_ready_when_each_member_has_answered_a_linearizable_read() throws IOException {
        cluster.server(1).readFailures.addAll(List.of(NO_LEADER, NO_LEADER));

        cluster.awaitReady(cluster.members(), PATIENCE);

        assertThat(cluster.server(1).readFailures).isEmpty();
    }

    @Test
    void a_member_that_never_serves_is_reported_with_its_log() {
        cluster.server(1).readFailures.addAll(Collections.nCopies(100, NO_LEADER));

        assertThatIOException()
                .isThrownBy(() -> cluster.awaitReady(List.of(1), Duration.ofMillis(1)))
                .withMessageStartingWith("b did not serve a read within")
                .withMessageContaining("last error")
                .withMessageEndingWith("the last line");
    }

    @Test
    void the_wait_for_one_member_fails_as_soon_as_another_has_ended() {
        cluster.server(0).readFailures.addAll(Collections.nCopies(100, NO_LEADER));
        cluster.server(1).kill();

        assertThatIOException()
                .isThrownBy(() -> cluster.awaitReady(cluster.members(), PATIENCE))
                .withMessage("b has ended; end of its log:\nthe last line");
    }

    @Test
    void the_cluster_logs_in_when_a_member_asks_for_it() throws IOException {
        cluster.server(0).rootPassword = "secret";
        cluster.server(0).readFailures.add(NO_LEADER);
        cluster.useRootPassword("secret");

        cluster.awaitReady(List.of(0), PATIENCE);

        assertThat(cluster.server(0).readFailures).isEmpty();
    }

    @Test
    void a_missing_or_wrong_password_ends_the_wait_at_once() {
        cluster.server(0).rootPassword = "secret";

        assertThatThrownBy(() -> cluster.awaitReady(List.of(0), PATIENCE))
                .isInstanceOf(RootRefusedException.class)
                .hasMessageContainingAll("a needs the password of root", "user name is empty");
        cluster.useRootPassword("wrong");
        assertThatThrownBy(() -> cluster.awaitReady(List.of(0), PATIENCE))
                .isInstanceOf(RootRefusedException.class)
                .hasMessageContaining("authentication failed");
    }

    @Test
    void the_wait_for_a_leader_lasts_until_all_name_the_same() throws IOException {
        cluster.server(0).statuses.add(status(10, 10, 1));
        cluster.server(0).statuses.add(status(10, 10, 1));
        cluster.server(0).statuses.add(status(10, 11, 2));
        cluster.server(1).statuses.add(status(11, 0, 1));
        cluster.server(1).statuses.add(status(11, 11, 2));

        assertThat(cluster.awaitLeader(cluster::running, PATIENCE)).isEqualTo(1);
        assertThat(cluster.server(0).statuses).hasSize(1);
    }

    @Test
    void of_two_members_that_claim_to_lead_the_one_with_the_later_term_does() {
        cluster.server(0).statuses.add(status(10, 10, 1));
        cluster.server(1).statuses.add(status(11, 11, 2));

        assertThat(cluster.status(PATIENCE.toMillis()).leader()).contains(1);
    }

    @Test
    void a_leader_that_has_ended_is_not_found_through_its_followers() {
        cluster.server(0).statuses.add(status(10, 11, 2));
        cluster.server(1).kill();

        assertThat(cluster.status(PATIENCE.toMillis()).leader()).isEmpty();
    }

    @Test
    void the_initial_cluster_lacks_the_members_that_are_removed_or_only_prepared() throws IOException {
        cluster.markRemoved(0);
        cluster.prepare(spec("c"));
        cluster.add(spec("d"));

        assertThat(cluster.specs()).map(MemberSpec::name).containsExactly("b", "d");
        assertThat(cluster.running()).containsExactly(1);
    }
}
