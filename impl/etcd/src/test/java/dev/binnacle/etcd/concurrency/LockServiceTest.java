package dev.binnacle.etcd.concurrency;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.UnlockResponse;
import dev.binnacle.etcd.fixture.PendingCall;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.fixture.WatchClient;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LockServiceTest {
    private final TestServer server = new TestServer();

    @BeforeEach
    void grant() {
        for (long leaseId = 5; leaseId < 10; leaseId++) {
            server.member.applyNow(new Command.LeaseGrant(leaseId, 600));
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static LockRequest request(long leaseId) {
        return LockRequest.newBuilder().setName(utf8("m")).setLease(leaseId).build();
    }

    private String lock(long leaseId) {
        return server.lock().lock(request(leaseId)).getKey().toStringUtf8();
    }

    /** Returns once the server has received the request. */
    private PendingCall<LockResponse> requestLock(long leaseId) {
        PendingCall<LockResponse> call =
                new PendingCall<>(server, LockGrpc.newFutureStub(server.channel).lock(request(leaseId)));
        PendingCall.sync(server);
        return call;
    }

    private UnlockResponse unlock(String key) {
        return server.lock().unlock(UnlockRequest.newBuilder().setKey(utf8(key)).build());
    }

    private List<String> keys() {
        return server
                .kv()
                .range(RangeRequest.newBuilder()
                        .setKey(utf8("m/"))
                        .setRangeEnd(utf8("m0"))
                        .build())
                .getKvsList()
                .stream()
                .map(KeyValue::getKey)
                .map(key -> key.toStringUtf8())
                .toList();
    }

    private StoreResponse delete(String key) {
        return server.member.applyNow(
                new TxnOp.DeleteRange(KeyRange.single(key.getBytes(StandardCharsets.UTF_8)), false));
    }

    @Test
    void a_second_call_waits_until_the_lock_is_released() {
        assertThat(lock(5)).isEqualTo("m/5");
        PendingCall<LockResponse> next = requestLock(6);
        assertThat(server.member.nextWatchedKey()).isEqualTo("m/5");
        assertThat(next.isPending()).isTrue();

        assertThat(unlock("m/5").getHeader().getRevision()).isEqualTo(4);

        assertThat(next.get().getKey()).isEqualTo(utf8("m/6"));
        assertThat(next.get().getHeader().getRevision()).isEqualTo(4);
        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @Test
    void a_repeated_lock_with_the_same_lease_keeps_its_position() {
        lock(5);
        PendingCall<LockResponse> waiting = requestLock(6);
        server.member.nextWatchedKey();
        requestLock(7);
        server.member.nextWatchedKey();

        assertThat(lock(5)).isEqualTo("m/5");
        PendingCall<LockResponse> again = requestLock(6);
        assertThat(server.member.nextWatchedKey()).isEqualTo("m/5");
        unlock("m/5");

        assertThat(waiting.get().getKey()).isEqualTo(utf8("m/6"));
        assertThat(again.get().getKey()).isEqualTo(utf8("m/6"));
    }

    @Test
    void a_lock_without_a_lease_lasts_a_minute() {
        String key = lock(0);

        assertThat(key).matches("m/[0-9a-f]+");
        server.member.advanceSeconds(59);
        assertThat(keys()).containsExactly(key);
        server.member.advanceSeconds(2);
        assertThat(keys()).isEmpty();
    }

    @Test
    void unlocking_an_unknown_key_succeeds_and_an_empty_key_fails() {
        assertThat(unlock("m/5").getHeader().getRevision()).isEqualTo(1);
        assertThat(errorOf(() -> unlock(""))).isEqualTo("INVALID_ARGUMENT: etcdserver: key is not provided");
    }

    @Test
    void a_refused_lock_leaves_no_key_and_no_lease() {
        assertThat(errorOf(() -> lock(99))).isEqualTo("NOT_FOUND: etcdserver: requested lease not found");
        server.member.hasRoom = false;
        assertThat(errorOf(() -> lock(0))).isEqualTo("RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded");

        assertThat(keys()).isEmpty();
        assertThat(server.member.view().leases()).hasSize(5);
    }

    @Test
    void each_call_watches_only_the_key_before_its_own() {
        lock(5);
        requestLock(6);
        assertThat(server.member.nextWatchedKey()).isEqualTo("m/5");
        PendingCall<LockResponse> third = requestLock(7);
        assertThat(server.member.nextWatchedKey()).isEqualTo("m/6");
        PendingCall<LockResponse> fourth = requestLock(8);
        assertThat(server.member.nextWatchedKey()).isEqualTo("m/7");

        third.cancel();

        assertThat(server.member.nextWatchedKey()).isEqualTo("m/6");
        unlock("m/5");
        assertThat(keys()).containsExactly("m/6", "m/8");
        assertThat(fourth.isPending()).isTrue();
        assertThat(server.member.watchedKeys).isEmpty();
    }

    @Test
    void a_cancelled_call_removes_its_key_and_its_watch() {
        lock(5);
        PendingCall<LockResponse> abandoned = requestLock(6);
        server.member.nextWatchedKey();
        PendingCall<LockResponse> own = requestLock(0);
        server.member.nextWatchedKey();

        own.cancel();
        abandoned.cancel();

        assertThat(keys()).containsExactly("m/5");
        assertThat(server.member.openWatchStreams).hasValue(0);
        assertThat(server.member.view().leases()).hasSize(5);
    }

    @Test
    void a_call_cancelled_before_its_key_exists_leaves_no_key() {
        Runnable resume = server.member.pause();
        PendingCall<LockResponse> abandoned = requestLock(6);
        PendingCall<LockResponse> own = requestLock(0);
        abandoned.cancel();
        own.cancel();
        WatchClient watch = server.watch();

        resume.run();

        watch.create(request -> request.setKey(utf8("m/6")).setStartRevision(2));
        assertThat(watch.next().getCreated()).isTrue();
        assertThat(watch.next().getEvents(0).getKv().getVersion()).isEqualTo(1);
        assertThat(keys()).isEmpty();
        assertThat(server.member.view().leases()).hasSize(5);
    }

    @Test
    void the_removal_of_a_key_is_retried_until_it_succeeds() {
        lock(5);
        PendingCall<LockResponse> next = requestLock(6);
        server.member.nextWatchedKey();
        WatchClient watch = server.watch().create("m/6");
        watch.next();
        server.member.injectedFailure = RequestFailure.TIMEOUT_LEADER_LOST;
        next.cancel();
        assertThat(errorOf(() -> server.put("k", "v"))).startsWith("UNAVAILABLE");

        server.member.injectedFailure = null;

        assertThat(watch.next().getEvents(0).getTypeValue()).isEqualTo(1);
        assertThat(keys()).containsExactly("m/5");
    }

    /** Users or roles change while the removal is replicated, so the store rejects it. */
    @Test
    void a_key_is_removed_although_users_change_meanwhile() {
        lock(5);
        PendingCall<LockResponse> next = requestLock(6);
        server.member.nextWatchedKey();
        WatchClient watch = server.watch().create("m/6");
        watch.next();
        server.member.injectedError = StoreError.AUTH_OLD_REVISION;
        next.cancel();
        assertThat(errorOf(() -> server.put("k", "v"))).endsWith("revision of auth store is old");

        server.member.injectedError = null;

        assertThat(watch.next().getEvents(0).getTypeValue()).isEqualTo(1);
        assertThat(keys()).containsExactly("m/5");
    }

    @Test
    void cancelling_a_second_call_keeps_the_lock_of_the_first() {
        lock(5);
        Runnable resume = server.member.pause();
        PendingCall<LockResponse> second = requestLock(5);
        second.cancel();

        resume.run();

        assertThat(keys()).containsExactly("m/5");
        assertThat(keys()).containsExactly("m/5"); // a deletion would have been applied by now
    }

    @Test
    void a_cancelled_call_does_not_remove_the_key_of_a_later_one() {
        lock(5);
        PendingCall<LockResponse> first = requestLock(6);
        server.member.nextWatchedKey();
        PendingCall<LockResponse> second = requestLock(6);
        server.member.nextWatchedKey();

        first.cancel();
        unlock("m/5");

        assertThat(second.get().getKey()).isEqualTo(utf8("m/6"));
        assertThat(keys()).containsExactly("m/6");
    }

    @Test
    void an_unlock_between_read_and_watch_is_noticed() {
        lock(5);
        server.member.beforeOpenWatchStream = () -> delete("m/5");

        assertThat(lock(6)).isEqualTo("m/6");
    }

    @Test
    void an_unlock_before_a_compaction_is_noticed() {
        lock(5);
        server.member.beforeOpenWatchStream = () -> {
            server.member.beforeOpenWatchStream = () -> {};
            delete("m/5");
            long revision = server.member
                    .applyNow(new TxnOp.Put(new byte[] {'k'}, new byte[0], 0, false, false, false))
                    .revision();
            server.member.applyNow(new Command.Compact(revision));
        };

        assertThat(lock(6)).isEqualTo("m/6");
    }

    @Test
    void a_waiting_call_fails_when_its_lease_ends() {
        lock(5);
        PendingCall<LockResponse> next = requestLock(6);
        server.member.nextWatchedKey();
        server.member.applyNow(new Command.LeaseRevoke(6));
        server.member.applyNow(new Command.LeaseGrant(6, 600));
        requestLock(7);
        server.member.nextWatchedKey();
        requestLock(6); // the same key, but a new position in the queue
        server.member.nextWatchedKey();

        unlock("m/5");

        assertThat(next.error()).isEqualTo("UNKNOWN: mutex: session is expired");
        assertThat(keys()).containsExactly("m/6", "m/7");
    }

    @Test
    void a_stopping_server_ends_waiting_calls_and_removes_their_keys() {
        lock(5);
        PendingCall<LockResponse> next = requestLock(6);
        server.member.nextWatchedKey();

        server.etcdServer.stop(Duration.ofSeconds(60));

        assertThat(next.error()).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
        assertThat(delete("m/6").revision()).isEqualTo(4);
        assertThat(delete("m/5").revision()).isEqualTo(5);
    }
}
