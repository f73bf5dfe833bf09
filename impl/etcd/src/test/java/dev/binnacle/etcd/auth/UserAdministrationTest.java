package dev.binnacle.etcd.auth;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleDeleteRequest;
import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthRoleGetResponse;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionResponse;
import dev.binnacle.etcd.api.AuthRoleListRequest;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthStatusRequest;
import dev.binnacle.etcd.api.AuthStatusResponse;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserDeleteRequest;
import dev.binnacle.etcd.api.AuthUserGetRequest;
import dev.binnacle.etcd.api.AuthUserGetResponse;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.AuthUserRevokeRoleRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission.Kind;
import dev.binnacle.store.command.AuthCommand;
import io.grpc.MethodDescriptor;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each request on users and roles has its effect, which the queries show. */
class UserAdministrationTest {
    private final SteppedServer server = new SteppedServer();

    @BeforeEach
    void logInAsRoot() {
        server.logInWith(Kind.READ, "a", "");
        server.logIn("root");
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return server.call(method, request).response();
    }

    private SteppedCall<AuthUserGetRequest, AuthUserGetResponse> user(String name) {
        return server.call(
                AuthGrpc.getUserGetMethod(),
                AuthUserGetRequest.newBuilder().setName(name).build());
    }

    private SteppedCall<AuthRoleGetRequest, AuthRoleGetResponse> role(String name) {
        return server.call(
                AuthGrpc.getRoleGetMethod(),
                AuthRoleGetRequest.newBuilder().setRole(name).build());
    }

    private SteppedCall<?, AuthRoleGrantPermissionResponse> grant(Permission permission) {
        return server.call(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("staff")
                        .setPerm(permission)
                        .build());
    }

    private List<String> users() {
        return call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                .getUsersList();
    }

    private List<String> roles() {
        return call(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                .getRolesList();
    }

    @Test
    void a_user_is_added_and_deleted() {
        var add = AuthUserAddRequest.newBuilder()
                .setName("bob")
                .setPassword("secret")
                .build();
        assertThat(call(AuthGrpc.getUserAddMethod(), add).hasHeader()).isTrue();
        assertThat(users()).containsExactly("ann", "bob", "root");

        var delete = AuthUserDeleteRequest.newBuilder().setName("bob").build();
        assertThat(call(AuthGrpc.getUserDeleteMethod(), delete).hasHeader()).isTrue();

        assertThat(user("bob").outcome()).endsWith("user name not found");
    }

    @Test
    void a_role_is_added_and_deleted() {
        var add = AuthRoleAddRequest.newBuilder().setName("guest").build();
        assertThat(call(AuthGrpc.getRoleAddMethod(), add).hasHeader()).isTrue();
        assertThat(roles()).containsExactly("guest", "staff");

        var delete = AuthRoleDeleteRequest.newBuilder().setRole("guest").build();
        assertThat(call(AuthGrpc.getRoleDeleteMethod(), delete).hasHeader()).isTrue();

        assertThat(role("guest").outcome()).endsWith("role name not found");
    }

    @Test
    void a_role_is_granted_and_revoked() {
        var grant = AuthUserGrantRoleRequest.newBuilder()
                .setUser("ann")
                .setRole("root")
                .build();
        assertThat(call(AuthGrpc.getUserGrantRoleMethod(), grant).hasHeader()).isTrue();

        var revoke = AuthUserRevokeRoleRequest.newBuilder()
                .setName("ann")
                .setRole("staff")
                .build();
        assertThat(call(AuthGrpc.getUserRevokeRoleMethod(), revoke).hasHeader()).isTrue();

        assertThat(user("ann").response().getRolesList()).containsExactly("root");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void a_permission_is_granted_and_revoked(int type) {
        Permission permission = Permission.newBuilder()
                .setPermTypeValue(type)
                .setKey(utf8("b"))
                .setRangeEnd(utf8("c"))
                .build();
        assertThat(grant(permission).response().hasHeader()).isTrue();

        var revoke = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole("staff")
                .setKey(utf8("a"))
                .build();
        assertThat(call(AuthGrpc.getRoleRevokePermissionMethod(), revoke).hasHeader())
                .isTrue();

        assertThat(role("staff").response().getPermList()).containsExactly(permission);
    }

    @Test
    void a_missing_or_unknown_permission_is_refused() {
        var missing =
                AuthRoleGrantPermissionRequest.newBuilder().setName("staff").build();

        assertThat(server.call(AuthGrpc.getRoleGrantPermissionMethod(), missing).outcome())
                .endsWith("permission not given");
        assertThat(grant(Permission.newBuilder().setPermTypeValue(3).build()).outcome())
                .endsWith("permission not given");
    }

    @Test
    void the_role_root_shows_the_permission_to_all_keys() {
        server.apply(new AuthCommand.AddRole("root"));

        assertThat(role("root").response().getPermList())
                .extracting(Permission::getPermType, Permission::getKey, Permission::getRangeEnd)
                .containsExactly(tuple(Permission.Type.READWRITE, utf8(""), utf8("\0")));
    }

    @Test
    void another_user_sees_only_itself_and_its_roles_and_not_what_else_exists() {
        server.logIn("ann");

        assertThat(user("ann").response().getRolesList()).containsExactly("staff");
        assertThat(role("staff").response().getPermCount()).isOne();
        assertThat(List.of(
                        user("root").outcome(),
                        user("nobody").outcome(),
                        role("none").outcome()))
                .containsOnly(SteppedServer.PERMISSION_DENIED);
    }

    @Test
    void a_list_is_refused_if_its_caller_has_lost_the_role_root_while_it_waited() {
        server.apply(new AuthCommand.GrantRole("ann", "root"));
        server.logIn("ann");
        server.requests.isPaused = true;
        var list = server.call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());

        server.apply(new AuthCommand.RevokeRole("ann", "root"));
        server.resume(server.requests);

        assertThat(list.outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
    }

    @Test
    void the_status_follows_disabling_and_enabling() {
        assertThat(call(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance())
                        .hasHeader())
                .isTrue();
        var disabled = call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
        assertThat(call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance())
                        .hasHeader())
                .isTrue();
        var enabled = call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());

        assertThat(List.of(disabled, enabled))
                .extracting(AuthStatusResponse::getEnabled, AuthStatusResponse::getAuthRevision)
                .containsExactly(tuple(false, 8L), tuple(true, 8L));
    }
}
