package dev.binnacle.etcd.concurrency;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CampaignResponse;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.kv.WriteAdmission;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Permission;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the queue behind locks and elections, and its failures between any two steps. */
class KeyQueueTest {
    private final SteppedServer server =
            new SteppedServer(new ServerConfig.ServerLimits(1000, 128, 100, 2), StoreConfig.DEFAULT);

    @BeforeEach
    void grant() {
        for (long leaseId = 1; leaseId <= 3; leaseId++) {
            server.apply(new Command.LeaseGrant(leaseId, 600));
        }
    }

    private SteppedCall<LockRequest, LockResponse> lock(long leaseId) {
        return server.call(
                LockGrpc.getLockMethod(),
                LockRequest.newBuilder().setName(utf8("m")).setLease(leaseId).build());
    }

    private SteppedCall<CampaignRequest, CampaignResponse> campaign(String name, String value) {
        return server.call(
                ElectionGrpc.getCampaignMethod(),
                CampaignRequest.newBuilder()
                        .setName(utf8(name))
                        .setValue(utf8(value))
                        .setLease(1)
                        .build());
    }

    @Test
    void name_and_value_together_have_the_limit_of_a_request() {
        assertThat(campaign("n".repeat(500), "v".repeat(484)).outcome()).endsWith("request is too large");
        assertThat(campaign("n".repeat(500), "v".repeat(483)).outcome()).isEqualTo("OK");
    }

    @Test
    void the_key_needs_room() {
        server.member.roomBytes = WriteAdmission.putCost("e/1".length(), 2);

        assertThat(campaign("e", "vvv").outcome()).isEqualTo(SteppedServer.NO_SPACE);
        assertThat(campaign("e", "vv").outcome()).isEqualTo("OK");
    }

    @Test
    void keys_beside_the_name_are_not_in_the_queue() {
        server.put("m", "");
        server.put("m.", "");
        server.put("m0", "");

        assertThat(lock(1).response().getKey()).isEqualTo(utf8("m/1"));
    }

    @Test
    void a_call_goes_on_waiting_when_only_the_one_before_it_leaves() {
        lock(1);
        SteppedCall<LockRequest, LockResponse> second = lock(2);
        SteppedCall<LockRequest, LockResponse> third = lock(3);

        second.cancel();
        server.put("m/1", "changed", 1);
        assertThat(third.outcome()).isEqualTo("open");
        assertThat(server.member.openWatchStreams).hasValue(1);
        server.delete("m/1");

        assertThat(third.response().getHeader().getRevision()).isEqualTo(7);
        assertThat(server.keys()).containsExactly("m/3");
        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @Test
    void a_call_whose_key_was_deleted_and_created_again_has_lost_its_place() {
        lock(1);
        SteppedCall<LockRequest, LockResponse> waiting = lock(2);

        server.delete("m/2");
        server.put("m/2", "", 2);
        server.delete("m/1");

        assertThat(waiting.outcome()).isEqualTo("UNKNOWN: mutex: session is expired");
        assertThat(server.keys()).containsExactly("m/2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_call_without_a_lease_that_is_cancelled_after_any_command_leaves_nothing(int commandCount) {
        server.requests.isPaused = true;
        SteppedCall<LockRequest, LockResponse> call = lock(0);
        for (int i = 0; i < commandCount; i++) {
            server.step(server.requests);
        }

        call.cancel();
        server.resume(server.requests);

        assertThat(server.keys()).isEmpty();
        assertThat(server.member.view().leases()).hasSize(3);
    }

    @Test
    void a_call_that_is_cancelled_while_it_reads_its_position_leaves_no_key_and_no_watch() {
        lock(1);
        server.reads.isPaused = true;
        SteppedCall<LockRequest, LockResponse> call = lock(2);

        call.cancel();
        server.resume(server.reads);

        assertThat(server.keys()).containsExactly("m/1");
        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @Test
    void a_repeated_call_that_has_to_wait_removes_the_key_when_it_is_cancelled() {
        lock(1);
        lock(2);

        lock(2).cancel();

        assertThat(server.keys()).containsExactly("m/1");
    }

    @Test
    void a_full_pool_refuses_the_call_and_its_key_is_removed() {
        server.reads.isFull = true;

        assertThat(lock(1).outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
        assertThat(server.keys()).isEmpty();
    }

    @Test
    void a_failed_or_refused_command_ends_the_call() {
        assertThat(lock(9).outcome()).endsWith("requested lease not found");

        server.member.injectedFailure = RequestFailure.TIMEOUT;
        assertThat(lock(1).outcome()).isEqualTo(SteppedServer.TIMED_OUT);
    }

    @ParameterizedTest
    @CsvSource({"TIMEOUT,, true", "STOPPED,, false", ",USER_EMPTY, true", ",AUTH_OLD_REVISION, true", ",CORRUPT, false"
    })
    void a_removal_is_repeated_after_half_a_second_if_that_can_help(
            @Nullable RequestFailure failure, @Nullable StoreError error, boolean isRepeated) {
        lock(1);
        SteppedCall<LockRequest, LockResponse> call = lock(2);
        server.member.injectedFailure = failure;
        server.member.injectedError = error;
        call.cancel();
        server.member.injectedFailure = null;
        server.member.injectedError = null;

        server.advanceMs(499);
        assertThat(server.keys()).contains("m/2");
        server.advanceMs(1);

        assertThat(server.keys()).hasSize(isRepeated ? 1 : 2);
    }

    @Test
    void a_removal_that_has_succeeded_is_not_repeated() {
        lock(1);
        lock(2).cancel();
        long appliedIndex = server.member.view().appliedIndex();

        server.advanceMs(1000);

        assertThat(server.member.view().appliedIndex()).isEqualTo(appliedIndex);
    }

    @Test
    void a_call_needs_the_permission_to_read_the_queue() {
        server.logInWith(Permission.Kind.READWRITE, "m/1", "");

        assertThat(lock(1).outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
        assertThat(server.keys()).isEmpty();
    }
}
