package dev.binnacle.etcd.maintenance;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AlarmMember;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmType;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.HashRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.grpc.CallMetadata;
import dev.binnacle.etcd.rpc.Authenticator;
import dev.binnacle.etcd.rpc.CallPreconditions;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.LeaderMonitor;
import dev.binnacle.etcd.rpc.StreamingCallRegistry;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.store.Alarm;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MaintenanceServiceTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private StatusResponse status() {
        return server.maintenance().status(StatusRequest.getDefaultInstance());
    }

    @Test
    void status_has_the_state_of_the_member() {
        server.put("k", "v");

        StatusResponse status = status();

        assertThat(status.getHeader().getRevision()).isEqualTo(2);
        assertThat(status.getVersion()).isEqualTo("3.7.1");
        assertThat(status.getStorageVersion()).isEqualTo("3.7.0");
        assertThat(status.getLeader()).isEqualTo(InMemoryMember.MEMBER_ID);
        assertThat(status.getRaftTerm()).isEqualTo(InMemoryMember.RAFT_TERM);
        assertThat(status.getRaftIndex()).isEqualTo(7);
        assertThat(status.getRaftAppliedIndex()).isEqualTo(6);
        assertThat(status.getDbSize()).isEqualTo(4096);
        assertThat(status.getDbSizeInUse()).isEqualTo(2048);
        assertThat(status.getDbSizeQuota()).isEqualTo(1L << 31);
        assertThat(status.getErrorsList()).isEmpty();
        assertThat(status.hasDowngradeInfo()).isTrue();
    }

    @Test
    void status_lists_errors() {
        server.member.raise(Alarm.Kind.NOSPACE);
        server.member.leaderId = 0;

        assertThat(status().getErrorsList())
                .containsExactly(
                        "etcdserver: no leader",
                        "memberID:" + Long.toUnsignedString(InMemoryMember.MEMBER_ID) + " alarm:NOSPACE");
    }

    @Test
    void alarms_are_activated_listed_and_deactivated() {
        AlarmRequest.Builder request = AlarmRequest.newBuilder().setMemberID(5).setAlarm(AlarmType.NOSPACE);
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(5)
                .setAlarm(AlarmType.NOSPACE)
                .build();

        assertThat(alarms(request.clone().setAction(AlarmRequest.AlarmAction.ACTIVATE)))
                .containsExactly(alarm);
        assertThat(alarms(AlarmRequest.newBuilder())).containsExactly(alarm);
        assertThat(alarms(AlarmRequest.newBuilder().setAlarm(AlarmType.CORRUPT)))
                .isEmpty();
        assertThat(alarms(AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.ACTIVATE)))
                .isEmpty();
        assertThat(alarms(request.clone().setAction(AlarmRequest.AlarmAction.DEACTIVATE)))
                .containsExactly(alarm);
        assertThat(alarms(request.clone().setAction(AlarmRequest.AlarmAction.DEACTIVATE)))
                .isEmpty();
    }

    private List<AlarmMember> alarms(AlarmRequest.Builder request) {
        return server.maintenance().alarm(request.build()).getAlarmsList();
    }

    @Test
    void hash_kv_has_its_revision() {
        server.put("k", "1");
        HashKVResponse first = server.maintenance().hashKV(HashKVRequest.getDefaultInstance());
        server.put("k", "2");

        HashKVResponse again = server.maintenance()
                .hashKV(HashKVRequest.newBuilder().setRevision(2).build());

        assertThat(first.getHashRevision()).isEqualTo(2);
        assertThat(first.getCompactRevision()).isEqualTo(-1);
        assertThat(again.getHash()).isEqualTo(first.getHash());
        assertThat(again.getHeader().getRevision()).isEqualTo(3);
        assertThat(server.maintenance().hash(HashRequest.getDefaultInstance()).getHash())
                .isEqualTo(42);
    }

    @Test
    void defragment_and_move_leader_have_no_response_header() {
        assertThat(server.maintenance()
                        .defragment(DefragmentRequest.getDefaultInstance())
                        .hasHeader())
                .isFalse();
        assertThat(server.maintenance()
                        .moveLeader(
                                MoveLeaderRequest.newBuilder().setTargetID(1).build())
                        .hasHeader())
                .isFalse();
    }

    @Test
    void a_snapshot_is_sent_in_chunks_followed_by_its_hash() throws NoSuchAlgorithmException {
        byte[] database = new byte[100_000];
        new Random(1).nextBytes(database);
        server.member.database = database;

        List<SnapshotResponse> pieces = snapshot();

        assertThat(pieces).extracting(piece -> piece.getBlob().size()).containsExactly(32768, 32768, 32768, 1696, 32);
        assertThat(pieces)
                .extracting(SnapshotResponse::getRemainingBytes)
                .containsExactly(67232L, 34464L, 1696L, 0L, 0L);
        assertThat(pieces).allMatch(piece -> piece.getVersion().equals("3.7.0") && !piece.hasHeader());
        ByteString whole = pieces.stream().map(SnapshotResponse::getBlob).reduce(ByteString.EMPTY, ByteString::concat);
        assertThat(whole.substring(0, database.length).toByteArray()).isEqualTo(database);
        assertThat(whole.substring(database.length).toByteArray())
                .isEqualTo(MessageDigest.getInstance("SHA-256").digest(database));
    }

    @Test
    void a_learner_serves_snapshots() {
        server.member.isLearner = true;

        assertThat(snapshot()).hasSize(2);
    }

    private List<SnapshotResponse> snapshot() {
        List<SnapshotResponse> pieces = new ArrayList<>();
        server.maintenance().snapshot(SnapshotRequest.getDefaultInstance()).forEachRemaining(pieces::add);
        return pieces;
    }

    @Test
    void health_covers_only_the_whole_server() {
        HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(server.channel);
        HealthCheckRequest named =
                HealthCheckRequest.newBuilder().setService("etcdserverpb.KV").build();

        assertThat(health.check(HealthCheckRequest.getDefaultInstance()).getStatus())
                .isEqualTo(ServingStatus.SERVING);
        assertThat(health.watch(HealthCheckRequest.getDefaultInstance()).next().getStatus())
                .isEqualTo(ServingStatus.SERVING);
        assertThat(health.watch(named).next().getStatus()).isEqualTo(ServingStatus.SERVICE_UNKNOWN);
        assertThat(errorOf(() -> health.check(named))).isEqualTo("NOT_FOUND: unknown service");
    }

    @Test
    void learners_serve_their_status_and_serializable_ranges_only() {
        String error = "FAILED_PRECONDITION: etcdserver: rpc not supported for learner";
        server.member.isLearner = true;

        assertThat(status().getIsLearner()).isTrue();
        assertThat(server.kv()
                        .range(TestServer.rangeRequest("k").toBuilder()
                                .setSerializable(true)
                                .build())
                        .getCount())
                .isZero();
        assertThat(errorOf(() -> server.kv().range(TestServer.rangeRequest("k"))))
                .isEqualTo(error);
        assertThat(errorOf(() -> server.put("k", "v"))).isEqualTo(error);
        assertThat(errorOf(() ->
                        HealthGrpc.newBlockingStub(server.channel).check(HealthCheckRequest.getDefaultInstance())))
                .isEqualTo(error);
        assertThat(server.watch().end()).isEqualTo(error);
        assertThat(errorOf(() -> server.kv()
                        .rangeStream(TestServer.rangeRequest("k").toBuilder()
                                .setSerializable(true)
                                .build())
                        .next()))
                .isEqualTo(error);
    }

    @Test
    void a_client_may_require_a_leader() {
        var read =
                TestServer.rangeRequest("k").toBuilder().setSerializable(true).build();
        var requiresLeader = MetadataUtils.newAttachHeadersInterceptor(TestServer.hasLeader());

        try (TestServer leaderless = TestServer.withoutLeader()) {
            assertThat(errorOf(() ->
                            leaderless.kv().withInterceptors(requiresLeader).range(read)))
                    .isEqualTo("UNAVAILABLE: etcdserver: no leader");
            assertThat(leaderless.kv().range(read).getCount()).isZero();
        }
    }

    @Test
    void the_client_api_version_must_be_utf8() {
        CallPreconditions gate = new CallPreconditions(
                server.member,
                TestServer.metricsIn(new PrometheusRegistry()),
                new Authenticator(server.member, AuthenticationConfig.defaults(), () -> 0),
                new LeaderMonitor(
                        server.member,
                        new StreamingCallRegistry(),
                        GlobalEventExecutor.INSTANCE,
                        Duration.ofSeconds(1)));

        // Called directly, because the gRPC client cannot send such bytes.
        assertThat(gate.check(versionHeader(new byte[] {'3', (byte) 0xff}), "unary", false))
                .isEqualTo(EtcdErrors.INVALID_CLIENT_API_VERSION);
        assertThat(gate.check(versionHeader(new byte[] {'3', '.', '7'}), "unary", false))
                .isNull();
    }

    private static CallMetadata versionHeader(byte[] version) {
        return CallMetadata.of(new DefaultHttp2Headers().add("client-api-version", new AsciiString(version)));
    }
}
