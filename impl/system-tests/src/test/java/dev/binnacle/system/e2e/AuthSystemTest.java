package dev.binnacle.system.e2e;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.testing.server.Poll;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The user ann may read and write keys that start with "a": on every member, and after a restart. */
@Tag("full")
class AuthSystemTest {
    private static final String PERMISSION_DENIED = "etcdserver: permission denied";
    private static final String USER_NAME_EMPTY = "etcdserver: user name is empty";

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void users_are_known_to_every_member_and_after_a_restart() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, "--bcrypt-cost=4").start()) {
            cluster.client(0).put("secret", "1");
            enableAuth(cluster.client(0));

            String token = login(cluster.client(0));
            for (int member = 0; member < cluster.size(); member++) {
                EtcdClient client = cluster.client(member);
                assertThat(errorOf(() -> client.put("a", "1"))).isEqualTo(USER_NAME_EMPTY);
                assertThat(errorOf(() -> client.getPrefix("a"))).isEqualTo(USER_NAME_EMPTY);
                put(client, token, "a" + member, 0);
                assertThat(count(client, token, "a" + member)).isOne();
                assertThat(errorOf(() -> count(client, token, "secret"))).isEqualTo(PERMISSION_DENIED);
                assertThat(errorOf(() -> put(client, token, "b", 0))).isEqualTo(PERMISSION_DENIED);
            }
            assertLeaseExpires(cluster.client(1), token);

            for (int member = 0; member < cluster.size(); member++) {
                cluster.kill(member);
            }
            for (int member = 0; member < cluster.size(); member++) {
                cluster.launch(member);
            }
            for (int member = 0; member < cluster.size(); member++) {
                cluster.server(member).awaitReady();
            }
            EtcdClient client = cluster.client(2);
            client.reconnect();
            assertThat(errorOf(() -> client.put("a", "1"))).isEqualTo(USER_NAME_EMPTY);
            String newToken = login(client);
            assertThat(count(client, newToken, "a1")).isOne();
            assertThat(errorOf(() -> count(client, newToken, "secret"))).isEqualTo(PERMISSION_DENIED);
        }
    }

    /** The leader revokes an expired lease without a request of a client. */
    private static void assertLeaseExpires(EtcdClient client, String token) {
        var granted = LeaseGrpc.newBlockingStub(client.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(token)))
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(1).build());
        put(client, token, "ab", granted.getID());
        Poll.await("the lease to end", () -> count(client, token, "ab") == 0 ? true : null);
    }

    private static void enableAuth(EtcdClient client) {
        AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(client.channel());
        for (List<String> each : List.of(List.of("root", "root"), List.of("ann", "role"))) {
            AuthRoleAddRequest role =
                    AuthRoleAddRequest.newBuilder().setName(each.get(1)).build();
            AuthUserAddRequest user = AuthUserAddRequest.newBuilder()
                    .setName(each.get(0))
                    .setPassword("pw")
                    .build();
            AuthUserGrantRoleRequest grant = AuthUserGrantRoleRequest.newBuilder()
                    .setUser(each.get(0))
                    .setRole(each.get(1))
                    .build();
            assertThat(auth.roleAdd(role).hasHeader()).isTrue();
            assertThat(auth.userAdd(user).hasHeader()).isTrue();
            assertThat(auth.userGrantRole(grant).hasHeader()).isTrue();
        }
        AuthRoleGrantPermissionRequest permission = AuthRoleGrantPermissionRequest.newBuilder()
                .setName("role")
                .setPerm(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(copyFromUtf8("a"))
                        .setRangeEnd(copyFromUtf8("b")))
                .build();
        assertThat(auth.roleGrantPermission(permission).hasHeader()).isTrue();
        assertThat(auth.authEnable(AuthEnableRequest.getDefaultInstance()).hasHeader())
                .isTrue();
    }

    private static String login(EtcdClient client) {
        return AuthGrpc.newBlockingStub(client.channel())
                .authenticate(AuthenticateRequest.newBuilder()
                        .setName("ann")
                        .setPassword("pw")
                        .build())
                .getToken();
    }

    private static Metadata headers(String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return headers;
    }

    private static KVGrpc.KVBlockingStub kv(EtcdClient client, String token) {
        return client.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(token)));
    }

    private static void put(EtcdClient client, String token, String key, long lease) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setLease(lease)
                .build();
        assertThat(kv(client, token).put(put).hasHeader()).isTrue();
    }

    private static long count(EtcdClient client, String token, String key) {
        return kv(client, token)
                .range(RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build())
                .getCount();
    }

    private static String errorOf(ThrowingCallable call) {
        return String.valueOf(catchThrowableOfType(StatusRuntimeException.class, call)
                .getStatus()
                .getDescription());
    }
}
