package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Permission.Kind;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.AuthCommand.AddRole;
import dev.binnacle.store.command.AuthCommand.AddUser;
import dev.binnacle.store.command.AuthCommand.AssignToken;
import dev.binnacle.store.command.AuthCommand.ChangePassword;
import dev.binnacle.store.command.AuthCommand.DeleteRole;
import dev.binnacle.store.command.AuthCommand.DeleteUser;
import dev.binnacle.store.command.AuthCommand.Disable;
import dev.binnacle.store.command.AuthCommand.Enable;
import dev.binnacle.store.command.AuthCommand.GrantPermission;
import dev.binnacle.store.command.AuthCommand.GrantRole;
import dev.binnacle.store.command.AuthCommand.RevokePermission;
import dev.binnacle.store.command.AuthCommand.RevokeRole;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuthStoreTest {
    private static final long INDEX = 77;

    private final MemoryBackend backend = new MemoryBackend();
    private AuthStore auth = new AuthStore(backend);

    @Test
    void auth_cannot_be_enabled_without_a_root_user_with_the_root_role() {
        assertThat(errorOf(new Enable())).isEqualTo(StoreError.ROOT_USER_MISSING);
        apply(user("root"));
        assertThat(errorOf(new Enable())).isEqualTo(StoreError.ROOT_ROLE_MISSING);

        apply(new GrantRole("root", "root")); // the role root can be granted without being created
        apply(new Enable(), new Enable());

        assertThat(state().isEnabled()).isTrue();
    }

    @Test
    void the_root_user_and_role_cannot_be_deleted_while_auth_is_enabled() {
        enable();
        apply(new AddRole("root"));

        assertThat(errorOf(new DeleteUser("root"))).isEqualTo(StoreError.INVALID_AUTH_MANAGEMENT);
        assertThat(errorOf(new DeleteRole("root"))).isEqualTo(StoreError.INVALID_AUTH_MANAGEMENT);
        assertThat(errorOf(new RevokeRole("root", "root"))).isEqualTo(StoreError.INVALID_AUTH_MANAGEMENT);

        apply(new Disable(), new DeleteRole("root"), new DeleteUser("root"));
        assertThat(state().users()).isEmpty();
    }

    @Test
    void the_users_of_a_deleted_role_are_written_in_the_order_of_their_names() {
        apply(new AddRole("dev"));
        for (String name : List.of("bob", "root", "ann", "zoe")) {
            apply(user(name), new GrantRole(name, "dev"));
        }
        List<String> written = new ArrayList<>();
        auth = new AuthStore(new ForwardingBackend() {
            @Override
            public StorageBackend delegate() {
                return backend;
            }

            @Override
            public void put(Table table, byte[] key, byte[] value) {
                backend.put(table, key, value);
                if (table == Table.AUTH_USERS) {
                    written.add(EtcdRecordCodec.text(key));
                }
            }
        });

        apply(new DeleteRole("dev"));

        assertThat(written).containsExactly("ann", "bob", "root", "zoe");
    }

    @Test
    void every_change_but_enabling_increments_the_auth_revision() {
        assertThat(state().revision()).isEqualTo(1);
        enable(); // adds the user root and grants it the role root
        assertThat(state().revision()).isEqualTo(3);

        apply(new Enable(), new GrantRole("root", "root"));
        errorOf(user("root"));
        assertThat(state().revision()).isEqualTo(3);

        apply(new Disable(), new Disable());
        assertThat(state().revision()).isEqualTo(4);
    }

    @Test
    void duplicate_and_missing_users_and_roles_have_their_own_errors() {
        apply(user("ann"), new AddRole("reader"));

        assertThat(errorOf(user("ann"))).isEqualTo(StoreError.USER_EXISTS);
        assertThat(errorOf(user(""))).isEqualTo(StoreError.USER_EMPTY);
        assertThat(errorOf(new AddRole("reader"))).isEqualTo(StoreError.ROLE_EXISTS);
        assertThat(errorOf(new AddRole(""))).isEqualTo(StoreError.ROLE_EMPTY);
        assertThat(errorOf(new DeleteUser("bob"))).isEqualTo(StoreError.USER_NOT_FOUND);
        assertThat(errorOf(new ChangePassword("bob", bytes("x")))).isEqualTo(StoreError.USER_NOT_FOUND);
        assertThat(errorOf(new GrantRole("bob", "reader"))).isEqualTo(StoreError.USER_NOT_FOUND);
        assertThat(errorOf(new GrantRole("ann", "writer"))).isEqualTo(StoreError.ROLE_NOT_FOUND);
        assertThat(errorOf(new RevokeRole("ann", "reader"))).isEqualTo(StoreError.ROLE_NOT_GRANTED);
        assertThat(errorOf(grant("writer", Kind.READ, "a", ""))).isEqualTo(StoreError.ROLE_NOT_FOUND);
        assertThat(errorOf(new RevokePermission("reader", keys("a", "b"))))
                .isEqualTo(StoreError.PERMISSION_NOT_GRANTED);
    }

    @Test
    void a_permission_needs_a_start_and_an_end_above_it() {
        apply(new AddRole("r"));

        assertThat(errorOf(grant("r", Kind.READ, "", "b"))).isEqualTo(StoreError.INVALID_AUTH_MANAGEMENT);
        assertThat(errorOf(grant("r", Kind.READ, "b", "b"))).isEqualTo(StoreError.INVALID_AUTH_MANAGEMENT);
        apply(grant("r", Kind.READ, "b", "\0"), grant("r", Kind.READ, "b", ""));
    }

    @Test
    void a_grant_replaces_only_the_first_permission_with_the_same_start() {
        apply(new AddRole("r"), grant("r", Kind.READ, "b", "c"), grant("r", Kind.READ, "a", ""));
        apply(grant("r", Kind.WRITE, "b", "c"), grant("r", Kind.READ, "b", "d"), grant("r", Kind.WRITE, "b", "d"));

        assertThat(ValueFormatter.of(state().roles()))
                .isEqualTo(ValueFormatter.of(List.of(new AuthRole(
                        "r",
                        List.of(
                                new Permission(Kind.READ, keys("a", "")),
                                new Permission(Kind.WRITE, keys("b", "c")),
                                new Permission(Kind.READ, keys("b", "d")),
                                new Permission(Kind.WRITE, keys("b", "d")))))));
    }

    @Test
    void a_user_has_the_permissions_of_its_roles_until_a_role_is_deleted() {
        enable();
        apply(user("ann"), new AddRole("low"), new AddRole("high"));
        apply(grant("low", Kind.READWRITE, "a", "b"), grant("high", Kind.READ, "b", "c"));
        apply(new GrantRole("ann", "low"), new GrantRole("ann", "high"));

        assertThat(permissionError("ann", Permission.toRead(keys("a", "c")))).isNull();
        assertThat(permissionError("ann", Permission.toWrite(keys("a", "b")))).isNull();
        assertThat(permissionError("ann", Permission.toWrite(keys("a", "c")))).isEqualTo(StoreError.PERMISSION_DENIED);

        apply(new DeleteRole("high"));
        assertThat(permissionError("ann", Permission.toRead(keys("a", "c")))).isEqualTo(StoreError.PERMISSION_DENIED);
        apply(new RevokePermission("low", keys("a", "b")));
        assertThat(permissionError("ann", Permission.toRead(keys("a", "")))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(state().users().get(0).roles()).containsExactly("low");
    }

    @Test
    void unknown_anonymous_and_outdated_principals_are_refused() {
        enable();
        Permission all = new Permission(Kind.READWRITE, KeyRange.all());

        assertThat(permissionError("root", all)).isNull();
        assertThat(permissionError("ann", all)).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(state().checkPermission(Principal.ANONYMOUS, all)).contains(StoreError.USER_EMPTY);
        assertThat(state().checkPermission(new Principal("root", 2), all)).contains(StoreError.AUTH_OLD_REVISION);
        assertThat(state().checkRoot(new Principal("ann", 9))).contains(StoreError.USER_NOT_FOUND);
    }

    @Test
    void a_token_needs_the_auth_revision_of_the_password_check() {
        apply(user("ann"));
        assertThat(errorOf(new AssignToken("ann", 2, "x"))).isEqualTo(StoreError.AUTH_NOT_ENABLED);
        enable();
        apply(new AddUser("cert", bytes(""), true));
        long revision = state().revision();

        assertThat(errorOf(new AssignToken("ann", revision - 1, "x"))).isEqualTo(StoreError.AUTH_OLD_REVISION);
        assertThat(errorOf(new AssignToken("bob", revision, "x"))).isEqualTo(StoreError.AUTH_FAILED);
        assertThat(errorOf(new AssignToken("cert", revision, "x"))).isEqualTo(StoreError.AUTH_FAILED);
        assertThat(auth.apply(INDEX, new AssignToken("ann", revision, "x")))
                .isEqualTo(new Result.Token("ann", "x.77", auth.state().passwordId("ann")));
    }

    @Test
    void users_and_roles_survive_a_restart() {
        enable();
        apply(new AddUser("cert", bytes(""), true), new AddRole("r"), grant("r", Kind.READWRITE, "a", "\0"));
        apply(new GrantRole("cert", "root"), new GrantRole("cert", "r"), new ChangePassword("root", bytes("new")));
        AuthState before = state();
        assertThat(before.user("cert")).extracting(AuthUser::roles).isEqualTo(List.of("r", "root"));

        auth = new AuthStore(backend);

        assertThat(state().isEnabled()).isTrue();
        assertThat(state().revision()).isEqualTo(before.revision());
        assertThat(ValueFormatter.of(state().users())).isEqualTo(ValueFormatter.of(before.users()));
        assertThat(ValueFormatter.of(state().roles())).isEqualTo(ValueFormatter.of(before.roles()));
        assertThat(permissionError("cert", Permission.toWrite(keys("b", "")))).isNull();
    }

    private void enable() {
        apply(user("root"), new GrantRole("root", "root"), new Enable());
    }

    private static AuthCommand user(String name) {
        return new AddUser(name, bytes("hash"), false);
    }

    private static AuthCommand grant(String role, Kind kind, String key, String end) {
        return new GrantPermission(role, new Permission(kind, keys(key, end)));
    }

    private static KeyRange keys(String key, String end) {
        return new KeyRange(bytes(key), bytes(end));
    }

    private AuthState state() {
        return auth.state();
    }

    private @Nullable StoreError permissionError(String user, Permission needed) {
        return state().checkPermission(new Principal(user, state().revision()), needed)
                .orElse(null);
    }

    private void apply(AuthCommand... commands) {
        for (AuthCommand command : commands) {
            assertThat(auth.apply(INDEX, command)).isEqualTo(new Result.Done());
        }
    }

    private StoreError errorOf(AuthCommand command) {
        return ((Result.Refused) auth.apply(INDEX, command)).error();
    }
}
