package dev.binnacle.testing;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.testing.server.Poll;
import io.grpc.Context;
import io.grpc.stub.BlockingClientCall;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Also runs on etcd, with {@code -Dbinnacle.testing.binary}. */
@Tag("full")
class HistoryTest {
    @RegisterExtension
    final Clients clients = new Clients();

    @Test
    void a_serializable_read_fails_the_check_only_if_it_missed_a_write_of_its_keys() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(3).withSeed(7)) {
            EtcdMember isolated = etcd.follower();
            isolated.isolate();
            clients.put(etcd.leader(), "k", "v");
            clients.of(isolated).kv().range(Clients.localRead("other"));
            etcd.history().verify();

            clients.of(isolated).kv().range(Clients.localRead("k"));

            assertThatThrownBy(() -> etcd.history().verify())
                    .hasMessageContainingAll(
                            "VIOLATION", "seed 7", "STALE_READ", "'range k'", "'put k v'", "allowingStaleReads()")
                    .satisfies(failure -> {
                        String page = failure.toString().replaceFirst("(?s).*Timeline: ", "");
                        assertThat(Path.of(URI.create(page))).content().contains("STALE_READ");
                    });
        }
    }

    @Test
    void requests_are_listed_with_their_status() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1)) {
            EtcdClient client = clients.of(etcd.leader());
            String large = "x".repeat(100_000); // several frames

            client.put("k", large);
            assertThatThrownBy(() -> client.put("", "v")).hasMessageContaining("key is not provided");

            assertThat(etcd.history().requests())
                    .containsExactly(
                            new EtcdHistory.Request(1, "n0", "KV/Put", "key: \"k\" value: \"" + large + "\"", "OK"),
                            new EtcdHistory.Request(1, "n0", "KV/Put", "value: \"v\"", "INVALID_ARGUMENT"));
        }
    }

    @Test
    void locks_and_options_outside_the_model_cause_no_false_violation() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1)) {
            EtcdClient client = clients.of(etcd.leader());
            long lease = Clients.putWithLease(client, "leased", 60);
            client.put("k", "v");

            LockGrpc.newBlockingStub(client.channel())
                    .lock(LockRequest.newBuilder()
                            .setName(copyFromUtf8("lock"))
                            .setLease(lease)
                            .build());
            client.kv()
                    .put(PutRequest.newBuilder()
                            .setKey(copyFromUtf8("k"))
                            .setIgnoreValue(true)
                            .build());
            client.kv()
                    .range(Clients.localRead("k").toBuilder().setKeysOnly(true).build());
            client.kv()
                    .txn(TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestTxn(createIfAbsent("nested")))
                            .build());
            assertThat(client.getPrefix("").getCount()).isEqualTo(4);
            client.lease()
                    .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
            assertThat(client.kv().txn(createIfAbsent("k")).getSucceeded()).isFalse();
            assertThat(client.kv().txn(createIfAbsent("leased")).getSucceeded()).isTrue();

            etcd.history().verify();
        }
    }

    @Test
    void concurrent_clients_that_lose_responses_cause_no_false_violation() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withSeed(1)) {
            EtcdMember member = etcd.leader();
            member.drop(0.05);

            Stream.of("a", "b", "c")
                    .map(value -> CompletableFuture.runAsync(
                            () -> writeAndRead(clients.of(member), value), Thread::startVirtualThread))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertThat(etcd.history().requests()).anyMatch(request -> request.connection() > 3);
            etcd.history().verify();
        }
    }

    @Test
    void rivals_for_a_lock_and_an_election_pass_without_any_other_request() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(3)) {
            etcd.leader();

            etcd.members().stream()
                    .map(member ->
                            CompletableFuture.runAsync(() -> takeTurns(clients.of(member)), Thread::startVirtualThread))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertThat(etcd.history().requests())
                    .noneMatch(request -> request.method().startsWith("KV/"));
            etcd.history().verify();
        }
    }

    /** Each step is repeated until it succeeds, because a busy machine can cause elections. */
    private static void takeTurns(EtcdClient client) {
        ByteString name = copyFromUtf8("job");
        LockGrpc.LockBlockingStub locks = LockGrpc.newBlockingStub(client.channel());
        ElectionGrpc.ElectionBlockingStub elections = ElectionGrpc.newBlockingStub(client.channel());
        for (int turn = 0; turn < 5; turn++) {
            long lease = Poll.await(
                            "a grant",
                            () -> client.lease()
                                    .leaseGrant(LeaseGrantRequest.newBuilder()
                                            .setTTL(600)
                                            .build()))
                    .getID();
            ByteString key = Poll.await(
                            "the lock",
                            () -> locks.lock(LockRequest.newBuilder()
                                    .setName(copyFromUtf8("lock"))
                                    .setLease(lease)
                                    .build()))
                    .getKey();
            Poll.await(
                    "the unlock",
                    () -> locks.unlock(UnlockRequest.newBuilder().setKey(key).build()));
            LeaderKey leader = Poll.await(
                            "the campaign",
                            () -> elections.campaign(CampaignRequest.newBuilder()
                                    .setName(name)
                                    .setLease(lease)
                                    .build()))
                    .getLeader();
            Poll.await(
                    "a proclamation",
                    () -> elections.proclaim(ProclaimRequest.newBuilder()
                            .setLeader(leader)
                            .setValue(key)
                            .build()));
            Poll.await(
                    "the leader",
                    () -> elections.leader(
                            LeaderRequest.newBuilder().setName(name).build()));
            try (Context.CancellableContext observation = Context.current().withCancellation()) {
                observation.run(() -> Poll.await(
                        "an observation",
                        () -> elections
                                .observe(
                                        LeaderRequest.newBuilder().setName(name).build())
                                .next()));
            }
            Poll.await(
                    "the resignation",
                    () -> elections.resign(
                            ResignRequest.newBuilder().setLeader(leader).build()));
        }
    }

    @Test
    void refusals_and_a_lease_that_is_granted_again_cause_no_false_violation() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1)) {
            EtcdClient client = clients.of(etcd.leader());
            LeaseGrantRequest grant =
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build();
            LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(7).build();
            PutRequest put = PutRequest.newBuilder()
                    .setKey(copyFromUtf8("k"))
                    .setLease(7)
                    .build();

            client.lease().leaseGrant(grant);
            assertThatThrownBy(() -> client.lease().leaseGrant(grant)).hasMessageContaining("already exists");
            client.kv().put(put);
            client.lease().leaseRevoke(revoke);
            assertThatThrownBy(() -> client.kv().put(put)).hasMessageContaining("not found");
            client.lease().leaseGrant(grant);
            client.kv().put(put);
            etcd.advanceClock(Duration.ofMinutes(2));
            assertThatThrownBy(() -> client.lease().leaseRevoke(revoke)).hasMessageContaining("not found");

            etcd.history().verify();
        }
    }

    private static void writeAndRead(EtcdClient client, String value) {
        for (int i = 0; i < 20; i++) {
            Poll.await("three requests", () -> {
                client.reconnect();
                client.put("k", value);
                client.getPrefix("k");
                return client.kv()
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(copyFromUtf8("k"))
                                .build());
            });
        }
    }

    private static TxnRequest createIfAbsent(String key) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(copyFromUtf8(key)).setVersion(0))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(copyFromUtf8(key))))
                .addFailure(RequestOp.newBuilder().setRequestRange(Clients.localRead(key)))
                .build();
    }

    @Test
    void streamed_reads_and_watches_with_filters_cause_no_false_violation() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1)) {
            EtcdClient client = clients.of(etcd.leader());
            ByteString from = copyFromUtf8("k");
            ByteString to = copyFromUtf8("l");
            BlockingClientCall<WatchRequest, WatchResponse> stream =
                    WatchGrpc.newBlockingV2Stub(client.channel()).watch();
            for (var filter : Stream.of(WatchCreateRequest.FilterType.NOPUT, WatchCreateRequest.FilterType.NODELETE)
                    .toList()) {
                stream.write(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(to)
                                .addFilters(filter))
                        .build());
                stream.read();
            }
            for (int index = 0; index < 30; index++) {
                client.put("k" + index, "v" + index);
            }

            assertThat(client.kv()
                            .rangeStream(RangeRequest.newBuilder()
                                    .setKey(from)
                                    .setRangeEnd(to)
                                    .build()))
                    .toIterable()
                    .hasSizeGreaterThan(1);
            client.kv()
                    .deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(from)
                            .setRangeEnd(to)
                            .build());
            for (int events = 0; events < 60; ) {
                events += stream.read().getEventsCount();
            }

            etcd.history().verifyLiveness(Duration.ofSeconds(30));
            etcd.history().verify();
        }
    }
}
