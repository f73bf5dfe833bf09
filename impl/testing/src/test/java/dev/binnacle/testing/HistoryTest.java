package dev.binnacle.testing;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.testing.cluster.EtcdClient;
import dev.binnacle.testing.server.Poll;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Also runs on etcd, with {@code -Dbinnacle.testing.binary}. */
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
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withSeed(1)) {
            EtcdMember member = etcd.leader();
            member.drop(0.05);

            Stream.of("a", "b", "c")
                    .map(value -> CompletableFuture.runAsync(() -> writeAndRead(clients.of(member), value), threads))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertThat(etcd.history().requests()).anyMatch(request -> request.connection() > 3);
            etcd.history().verify();
        } finally {
            threads.shutdownNow();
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
}
