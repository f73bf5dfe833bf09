package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("processes")
@Isolated("the load would delay the members of other scenarios")
class MemorySystemTest {
    private static final int VALUE_COUNT = 80;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("a"))
            .setRangeEnd(ByteString.copyFromUtf8("z"))
            .build();
    private static final PutRequest LARGE_PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k0"))
            .setValue(ByteString.copyFrom(new byte[1_000_000]))
            .build();

    @TempDir
    Path directory = Path.of("set by JUnit");

    private static int streamedKeyCount(EtcdClient etcd) {
        int count = 0;
        for (var chunks = etcd.kv().withMaxInboundMessageSize(Integer.MAX_VALUE).rangeStream(ALL); chunks.hasNext(); ) {
            count += chunks.next().getRangeResponse().getKvsCount();
        }
        return count;
    }

    @Test
    void a_leader_keeps_no_object_for_each_request_that_it_has_served() throws IOException {
        int roundCount = 400;
        try (TestCluster cluster = new TestCluster(directory, 1, new JvmLauncher())
                .start("--snapshot-count=50", "--snapshot-catchup-entries=10")) {
            EtcdClient etcd = cluster.client(0);
            for (int round = 1; round <= roundCount; round++) {
                etcd.put("k", "v");
                etcd.getPrefix("k");
                etcd.lease()
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setID(round)
                                .setTTL(60)
                                .build());
                Http.post(
                        "http://127.0.0.1:" + cluster.clientPort(0) + "/v3/lease/keepalive", "{\"ID\":" + round + "}");
                etcd.lease()
                        .leaseRevoke(
                                LeaseRevokeRequest.newBuilder().setID(round).build());
            }
            etcd.maintenance().defragment(DefragmentRequest.getDefaultInstance()); // empties the write buffer

            assertThat(liveObjectsByClass(cluster.server(0).pid().orElseThrow()))
                    .isNotEmpty()
                    .allSatisfy((name, count) -> assertThat(count).as(name).isLessThan(roundCount));
        }
    }

    /** Only Binnacle's own classes. */
    private static Map<String, Integer> liveObjectsByClass(long pid) throws IOException {
        Process jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", "" + pid, "GC.class_histogram")
                .start();
        return Pattern.compile("(\\d+) +\\d+ +(dev\\.binnacle\\S+)")
                .matcher(new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .results()
                .collect(Collectors.toMap(line -> line.group(2), line -> Integer.valueOf(line.group(1))));
    }

    /**
     * The follower takes more writes than its leader has memory for. On a busy machine, this load can pause a member
     * for longer than the default election timeout, and the election would fail the writes for another reason.
     */
    @Test
    void writes_through_a_follower_wait_for_room_at_the_leader() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 2, "--election-timeout=5000")) {
            cluster.launch(0, new JvmLauncher("-Xmx128m"));
            cluster.launch(1, new JvmLauncher("-Xmx1g"));
            cluster.awaitReady(cluster.members());
            cluster.client(cluster.awaitLeader())
                    .maintenance()
                    .moveLeader(MoveLeaderRequest.newBuilder()
                            .setTargetID(cluster.memberId(0))
                            .build());
            var follower = KVGrpc.newFutureStub(cluster.client(1).channel());

            assertServed(100, () -> follower.put(LARGE_PUT));
        }
    }

    @Test
    void a_member_outlives_calls_that_together_need_several_times_its_heap() throws IOException {
        var launcher = new JvmLauncher("-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
        try (TestCluster cluster = new TestCluster(directory, 1, launcher).start()) {
            EtcdClient etcd = cluster.client(0);
            IntStream.range(0, 10).forEach(i -> etcd.put("k" + i, "x".repeat(1_000_000)));
            var keys = KVGrpc.newFutureStub(etcd.channel()).withMaxInboundMessageSize(Integer.MAX_VALUE);
            TxnRequest writeAndRead = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(ALL.getKey())))
                    .addSuccess(RequestOp.newBuilder().setRequestRange(ALL))
                    .build();

            assertThat(Stream.generate(() -> keys.txn(writeAndRead)).limit(15).toList())
                    .allSatisfy(call -> assertThat(call.get()
                                    .getResponses(1)
                                    .getResponseRange()
                                    .getKvsCount())
                            .isEqualTo(11));
            assertServed(150, () -> keys.put(LARGE_PUT));
            List<BlockingClientCall<?, ?>> unread = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                unread.add(MaintenanceGrpc.newBlockingV2Stub(etcd.channel())
                        .snapshot(SnapshotRequest.getDefaultInstance()));
                unread.add(KVGrpc.newBlockingV2Stub(etcd.channel()).rangeStream(ALL));
            }
            assertThat(catchThrowable(unread.getFirst()::read)).isNull();
            etcd.put("small", "writes go on");

            unread.forEach(call -> call.cancel("done", null));
            assertThat(Poll.await("free memory", () -> streamedKeyCount(etcd))).isEqualTo(12);
        }
    }

    private static void assertServed(int callCount, Supplier<Future<?>> start) {
        for (Future<?> call : Stream.generate(start).limit(callCount).toList()) {
            assertThat(catchThrowable(call::get)).isNull();
        }
    }

    /** If it did not end, it would run on without the threads that failed. */
    @Test
    void a_member_serves_a_range_larger_than_its_heap_and_refuses_new_keys_before_they_fill_it() throws IOException {
        int port = FreePort.next();
        String client = "http://127.0.0.1:" + port;
        String peer = "http://127.0.0.1:" + FreePort.next();
        List<String> options = new ArrayList<>(
                MemoryOptionsTest.options(directory, Map.of("BINNACLE_JAVA_OPTS", "-Xmx64m"), "server"));
        options.add("-Xmx64m");
        RunningServer member = new JvmLauncher(options)
                .launch(List.of(
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer));
        member.awaitReady();

        try (member;
                EtcdClient etcd = new EtcdClient(port)) {
            for (int i = 0; i < VALUE_COUNT; i++) {
                etcd.put("k" + i, "x".repeat(1_000_000));
            }
            assertThat(etcd.kv()
                            .withMaxInboundMessageSize(Integer.MAX_VALUE)
                            .range(ALL)
                            .getKvsCount())
                    .isEqualTo(VALUE_COUNT);
            assertThat(etcd.getPrefix("k79").getCount()).isOne();
            assertThat(Http.post(client + "/v3/kv/range", "{\"key\":\"aw==\",\"range_end\":\"bA==\",\"limit\":5}")
                            .length())
                    .isGreaterThan(5_000_000);
            // The chunks grow with the small values, until one with large values exceeds the limit.
            IntStream.range(0, 30).forEach(i -> etcd.put("a" + i, ""));
            assertThat(streamedKeyCount(etcd)).isEqualTo(30 + VALUE_COUNT);

            assertThatThrownBy(() ->
                            IntStream.range(0, VALUE_COUNT).forEach(i -> etcd.put(i + "k".repeat(1_000_000), "")))
                    .hasMessageContaining("database space exceeded");
            assertThat(etcd.getPrefix("k79").getCount()).isOne();
        }

        assertThat(member.log()).doesNotContain("OutOfMemoryError");
    }
}
