package dev.binnacle.etcd.auth;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthStatusRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthUserGetRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.fixture.WatchClient;
import dev.binnacle.etcd.service.ApiVersion;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.etcd.token.VerifiedIdentity;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The user ann may read and write keys that begin with "a"; root may do everything. */
class AuthServiceTest {
    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";
    private static final String NO_USER = "INVALID_ARGUMENT: etcdserver: user name is empty";
    private static final String BAD_TOKEN = "UNAUTHENTICATED: etcdserver: invalid auth token";

    private final TestServer server = new TestServer(
            TestServer.withDefaults(List.of(TestServer.ANY_PORT)),
            new AuthenticationConfig(TokenProvider.simple(Duration.ofMinutes(5)), 4, false));

    @BeforeEach
    void enable() {
        server.put("a", "1");
        server.put("secret", "2");
        for (String name : List.of("root", "ann")) {
            succeeds(server.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setPassword(name + "pw")
                            .build()));
        }
        grant("root", "root");
        succeeds(server.auth()
                .roleAdd(AuthRoleAddRequest.newBuilder().setName("role").build()));
        succeeds(server.auth()
                .roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("role")
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READWRITE)
                                .setKey(utf8("a"))
                                .setRangeEnd(utf8("b")))
                        .build()));
        grant("ann", "role");
        succeeds(server.auth().authEnable(AuthEnableRequest.getDefaultInstance()));
    }

    private void grant(String user, String role) {
        succeeds(server.auth()
                .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build()));
    }

    private static void succeeds(Message response) {
        assertThat(response).isNotNull();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String token(String user, String password) {
        return server.auth()
                .authenticate(AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build())
                .getToken();
    }

    @Test
    void the_gateway_takes_the_token_in_both_of_its_spellings() throws Exception {
        String token = token("ann", "annpw");
        for (String header : List.of("Authorization", "Grpc-Metadata-Authorization", "Grpc-Metadata-Token")) {
            HttpResponse<String> response = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                                            + server.address().getPort() + "/v3/kv/range"))
                                    .header(header, token)
                                    .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).as(header).isEqualTo(200);
        }
    }

    private static <S extends AbstractStub<S>> S with(String token, S stub) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <S extends AbstractStub<S>> S as(String user, S stub) {
        return with(token(user, user + "pw"), stub);
    }

    @Test
    void a_user_has_exactly_the_permissions_of_its_roles() {
        assertThat(as("ann", server.kv()).range(TestServer.rangeRequest("a")).getCount())
                .isOne();
        assertThat(as("ann", server.kv())
                        .put(TestServer.putRequest("ab", "3"))
                        .getHeader()
                        .getRevision())
                .isEqualTo(4);
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(utf8("a"))
                .setRangeEnd(utf8("\0"))
                .build();

        assertThat(errorOf(() -> as("ann", server.kv()).range(TestServer.rangeRequest("secret"))))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.kv()).range(all))).isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.kv()).rangeStream(all).next()))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.kv()).put(TestServer.putRequest("b", "3"))))
                .isEqualTo(DENIED);
        assertThat(as("root", server.kv()).range(all).getCount()).isEqualTo(3);
    }

    @Test
    void a_call_without_credentials_reaches_only_status_and_health() {
        assertThat(errorOf(() -> server.put("a", "x"))).isEqualTo(NO_USER);
        assertThat(errorOf(() -> server.kv().range(TestServer.rangeRequest("a"))))
                .isEqualTo(NO_USER);
        assertThat(errorOf(() ->
                        server.kv().rangeStream(TestServer.rangeRequest("a")).next()))
                .isEqualTo(NO_USER);
        assertThat(errorOf(() -> server.lease().leaseGrant(LeaseGrantRequest.getDefaultInstance())))
                .isEqualTo(NO_USER);
        assertThat(errorOf(() -> server.cluster().memberList(MemberListRequest.getDefaultInstance())))
                .isEqualTo(NO_USER);
        assertThat(errorOf(() -> server.maintenance().status(StatusRequest.getDefaultInstance())))
                .isEqualTo(NO_USER);
        assertThat(errorOf(() -> server.auth().authDisable(AuthDisableRequest.getDefaultInstance())))
                .isEqualTo(NO_USER);

        assertThat(server.auth()
                        .authStatus(AuthStatusRequest.getDefaultInstance())
                        .getEnabled())
                .isTrue();
        assertThat(HealthGrpc.newBlockingStub(server.channel)
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatusValue())
                .isOne();
    }

    @Test
    void locks_and_elections_need_the_permission_to_their_keys() {
        LockRequest ours = LockRequest.newBuilder().setName(utf8("a/lock")).build();
        LockRequest others = LockRequest.newBuilder().setName(utf8("b/lock")).build();
        CampaignRequest campaign = CampaignRequest.newBuilder()
                .setName(utf8("a/election"))
                .setValue(utf8("ann"))
                .build();
        LeaderRequest leader =
                LeaderRequest.newBuilder().setName(utf8("b/election")).build();

        succeeds(as("ann", server.lock())
                .unlock(UnlockRequest.newBuilder()
                        .setKey(as("ann", server.lock()).lock(ours).getKey())
                        .build()));
        succeeds(as("ann", server.election()).campaign(campaign));
        assertThat(errorOf(() -> as("ann", server.lock()).lock(others))).isEqualTo(DENIED);
        assertThat(errorOf(() -> server.lock().lock(ours))).isEqualTo(NO_USER);
        assertThat(errorOf(() -> as("ann", server.election()).leader(leader))).isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.election()).observe(leader).next()))
                .isEqualTo(DENIED);
    }

    @Test
    @SuppressWarnings("AvoidValueSetter") // the numbers are those that etcd's clients send
    void cluster_wide_operations_need_root() {
        var maintenance = as("ann", server.maintenance());
        assertThat(errorOf(() -> as("ann", server.kv()).compact(CompactionRequest.getDefaultInstance())))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.cluster()).memberRemove(MemberRemoveRequest.getDefaultInstance())))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> maintenance.hashKV(HashKVRequest.getDefaultInstance())))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> maintenance.downgrade(
                        DowngradeRequest.newBuilder().setActionValue(2).build())))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> maintenance
                        .snapshot(SnapshotRequest.getDefaultInstance())
                        .next()))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> maintenance.alarm(AlarmRequest.newBuilder()
                        .setActionValue(1)
                        .setAlarmValue(1)
                        .build())))
                .isEqualTo(DENIED);
        assertThat(errorOf(() -> as("ann", server.auth()).userList(AuthUserListRequest.getDefaultInstance())))
                .isEqualTo(DENIED);

        assertThat(maintenance.status(StatusRequest.getDefaultInstance()).getVersion())
                .isEqualTo(ApiVersion.CURRENT);
        assertThat(maintenance.alarm(AlarmRequest.getDefaultInstance()).getAlarmsList())
                .isEmpty();
        assertThat(as("root", server.maintenance())
                        .snapshot(SnapshotRequest.getDefaultInstance())
                        .next()
                        .getBlob())
                .isNotEmpty();
    }

    @Test
    void users_may_read_themselves_and_their_roles() {
        var auth = as("ann", server.auth());
        AuthUserGetRequest root =
                AuthUserGetRequest.newBuilder().setName("root").build();
        AuthRoleGetRequest own = AuthRoleGetRequest.newBuilder().setRole("role").build();

        assertThat(auth.userGet(AuthUserGetRequest.newBuilder().setName("ann").build())
                        .getRolesList())
                .containsExactly("role");
        assertThat(auth.roleGet(own).getPermCount()).isOne();
        assertThat(errorOf(() -> auth.userGet(root))).isEqualTo(DENIED);
        assertThat(errorOf(() -> auth.roleGet(own.toBuilder().setRole("root").build())))
                .isEqualTo(DENIED);
    }

    @Test
    void wrong_passwords_and_invalid_tokens_are_refused() {
        String error = "INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password";
        assertThat(errorOf(() -> token("ann", "wrong"))).isEqualTo(error);
        assertThat(errorOf(() -> token("eve", "wrong"))).isEqualTo(error);

        for (String token : List.of("x", "x.1", "x.99999", "a.b.c", "")) {
            assertThat(errorOf(() -> with(token, server.kv()).range(TestServer.rangeRequest("a"))))
                    .isEqualTo(BAD_TOKEN);
        }
    }

    /** A member that has not yet applied the assignment of the token. */
    @Test
    void a_token_that_is_not_applied_here_yet_is_waited_for() {
        TokenProvider delayedTokens = new TokenProvider() {
            private boolean hasCome;

            @Override
            public VerifiedIdentity authenticate(String token, AuthState rules, long appliedIndex) {
                boolean isKnown = hasCome;
                hasCome = true;
                return isKnown
                        ? VerifiedIdentity.of(new Principal("root", rules.revision()))
                        : VerifiedIdentity.refused(StoreError.INVALID_AUTH_TOKEN, true);
            }

            @Override
            public Optional<String> issue(String user, AuthState rules) {
                return Optional.empty();
            }
        };
        try (TestServer behind = new TestServer(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)),
                new AuthenticationConfig(delayedTokens, 4, false))) {
            List.of(
                            new AuthCommand.AddUser("root", new byte[0], false),
                            new AuthCommand.GrantRole("root", "root"),
                            new AuthCommand.Enable())
                    .forEach(behind.member::applyNow);

            assertThat(with("x.9", behind.kv())
                            .put(TestServer.putRequest("a", "1"))
                            .getHeader()
                            .getRevision())
                    .isEqualTo(2);
        }
    }

    @Test
    void a_new_password_ends_the_old_tokens() {
        String before = token("ann", "annpw");
        succeeds(as("root", server.auth())
                .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName("ann")
                        .setPassword("new")
                        .build()));

        assertThat(errorOf(() -> with(before, server.kv()).range(TestServer.rangeRequest("a"))))
                .isEqualTo(BAD_TOKEN);
        assertThat(with("Bearer " + token("ann", "new"), server.kv())
                        .range(TestServer.rangeRequest("a"))
                        .getCount())
                .isOne();
    }

    @Test
    void a_refused_watch_gives_the_reason_and_its_stream_stays_open() {
        WatchClient watch = new WatchClient(as("ann", WatchGrpc.newStub(server.channel)));

        WatchResponse refused = watch.create("secret").next();
        assertThat(refused.getCreated() && refused.getCanceled()).isTrue();
        assertThat(refused.getWatchId()).isEqualTo(-1);
        assertThat(refused.getCancelReason())
                .isEqualTo("rpc error: code = PermissionDenied desc = etcdserver: permission denied");
        assertThat(watch.create("a").next().getCanceled()).isFalse();

        assertThat(server.watch().create("a").next().getCancelReason())
                .isEqualTo("rpc error: code = InvalidArgument desc = etcdserver: user name is empty");
    }

    @Test
    void a_lease_needs_the_permission_to_its_keys() throws Exception {
        var lease = as("ann", server.lease());
        assertThat(lease.leaseGrant(LeaseGrantRequest.newBuilder()
                                .setID(5)
                                .setTTL(60)
                                .build())
                        .getTTL())
                .isEqualTo(60);
        assertThat(keepAlive("ann")).isEqualTo("60");
        succeeds(as("root", server.kv())
                .put(TestServer.putRequest("secret", "x").toBuilder()
                        .setLease(5)
                        .build()));
        LeaseTimeToLiveRequest keys =
                LeaseTimeToLiveRequest.newBuilder().setID(5).setKeys(true).build();

        assertThat(keepAlive("ann")).isEqualTo(DENIED);
        assertThat(errorOf(() -> lease.leaseTimeToLive(keys))).isEqualTo(DENIED);
        assertThat(errorOf(() -> lease.leaseLeases(LeaseLeasesRequest.getDefaultInstance())))
                .isEqualTo(DENIED);
        assertThat(lease.leaseTimeToLive(keys.toBuilder().setKeys(false).build())
                        .getTTL())
                .isEqualTo(60);
        assertThat(keepAlive("root")).isEqualTo("60");
    }

    /** Returns the TTL of the renewal, or its error. */
    private String keepAlive(String user) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        StreamObserver<LeaseKeepAliveRequest> requests = as(user, LeaseGrpc.newStub(server.channel))
                .leaseKeepAlive(new StreamObserver<>() {
                    @Override
                    public void onNext(LeaseKeepAliveResponse response) {
                        outcome.complete(String.valueOf(response.getTTL()));
                    }

                    @Override
                    public void onError(Throwable error) {
                        Status status = Status.fromThrowable(error);
                        outcome.complete(status.getCode() + ": " + status.getDescription());
                    }

                    @Override
                    public void onCompleted() {}
                });
        requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(5).build());
        return outcome.get(60, TimeUnit.SECONDS);
    }

    @Test
    void no_credentials_are_needed_after_authentication_is_disabled() {
        succeeds(as("root", server.auth()).authDisable(AuthDisableRequest.getDefaultInstance()));

        assertThat(server.put("secret", "x")).isEqualTo(4);
        assertThat(errorOf(() -> token("ann", "annpw")))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: authentication is not enabled");
    }
}
