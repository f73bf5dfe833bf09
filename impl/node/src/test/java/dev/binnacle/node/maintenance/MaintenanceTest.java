package dev.binnacle.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MaintenanceApi;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.request.MemberStatus;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceTest {
    private final BareNode node = new BareNode("bootstrap-defrag-threshold-megabytes=1");
    private final Maintenance maintenance = new Maintenance(node.context, () -> 5_000);

    @BeforeEach
    void start() {
        node.start();
    }

    private Outcome<Integer> hash() {
        return node.call(maintenance::hash);
    }

    @Test
    void the_status_has_the_positions_and_the_sizes() {
        node.put(2);
        node.context.state().advanceCommitIndex(7);
        node.database.statedSize = new Size(900, 700);

        assertThat(maintenance.status()).isEqualTo(new MemberStatus(7, 2, 900, 700, 5_000, List.of()));
    }

    @ParameterizedTest
    @CsvSource({"1048575, 0", "1048576, 1"})
    void the_start_waits_for_a_defragmentation_if_that_frees_enough(long freeBytes, int defragmentCount) {
        node.database.statedSize = new Size(700 + freeBytes, 700);
        node.database.hold();

        assertThat(maintenance.defragmentIfWorthIt().toCompletableFuture().isDone())
                .isEqualTo(defragmentCount == 0);
        assertThat(node.database.defragmentCount).isEqualTo(defragmentCount);
    }

    @Test
    void without_the_flag_the_start_does_not_defragment() {
        BareNode other = new BareNode();
        other.database.statedSize = new Size(1L << 40, 0);

        assertThat(new Maintenance(other.context, () -> 0).defragmentIfWorthIt().toCompletableFuture())
                .isDone();
        assertThat(other.database.defragmentCount).isZero();
    }

    @Test
    void a_defragmentation_is_answered_when_it_has_ended() {
        node.database.hold();
        Outcome<Boolean> defragmented = node.call(maintenance::defragment);
        assertThat(defragmented.isPending()).isTrue();

        node.database.work();

        assertThat(defragmented.value()).isTrue();
    }

    @Test
    void a_copy_has_its_size_and_the_version_of_the_cluster() {
        node.apply(new Command.SetClusterVersion("3.6.0"));

        Outcome<MaintenanceApi.DatabaseCopy> copy = node.call(maintenance::copyDatabase);

        assertThat(copy.value()).isEqualTo(new MaintenanceApi.DatabaseCopy(node.database.copies.get(0), 10, "3.6.0"));
    }

    @Test
    void a_failure_of_the_database_fails_only_the_requests_of_that_time() {
        node.database.refuse();
        assertThat(node.call(maintenance::defragment).failure()).isEqualTo(RequestFailure.COPY_FAILED);
        assertThat(node.call(maintenance::copyDatabase).failure()).isEqualTo(RequestFailure.COPY_FAILED);
        assertThat(hash().failure()).isEqualTo(RequestFailure.COPY_FAILED);

        node.database.work();

        assertThat(hash().value()).isNotZero();
    }

    @Test
    void requests_that_arrive_during_a_hash_share_the_next_one() {
        node.database.hold();
        Outcome<Integer> first = hash();
        node.put(1);
        Outcome<Integer> second = hash();
        Outcome<Integer> third = hash();
        node.clock.advanceMs(60_000);

        node.database.work();
        node.clock.settle();

        assertThat(second.value()).isEqualTo(third.value()).isNotEqualTo(first.value());
        assertThat(node.database.stateCopyCount).isEqualTo(2);
    }

    @Test
    void the_number_of_requests_that_wait_for_a_hash_is_limited() {
        node.database.hold();
        for (int i = 0; i <= FakeEnvironment.QUEUED_COUNT_MAX; i++) {
            assertThat(hash().isPending()).isTrue();
        }

        assertThat(hash().failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }
}
