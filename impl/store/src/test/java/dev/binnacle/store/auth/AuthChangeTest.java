package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each change of users and roles reports its success, and is in the backend when it returns. */
class AuthChangeTest {
    private final MemoryBackend backend = new MemoryBackend();
    private final AuthStore store = new AuthStore(backend);

    private static String describe(AuthState state) {
        return ValueFormatter.of(List.of(state.isEnabled(), state.revision(), state.users(), state.roles()));
    }

    private void apply(AuthCommand... commands) {
        for (AuthCommand command : commands) {
            assertThat(store.apply(1, command)).as("%s", command).isEqualTo(new Result.Done());
            assertThat(describe(new AuthStore(backend).state())).isEqualTo(describe(store.state()));
        }
    }

    private void assertRefused(AuthCommand command, StoreError error) {
        String before = describe(store.state());
        assertThat(store.apply(1, command)).isEqualTo(new Result.Refused(error));
        assertThat(describe(store.state())).isEqualTo(before);
    }

    private static AuthCommand addUser(String name) {
        return new AuthCommand.AddUser(name, bytes("hash"), false);
    }

    private static AuthCommand grant(Permission.Kind kind, String key, String end) {
        return new AuthCommand.GrantPermission("r", new Permission(kind, new KeyRange(bytes(key), bytes(end))));
    }

    private AuthUser user(String name) {
        return requireNonNull(store.state().user(name));
    }

    private List<String> permissions() {
        return requireNonNull(store.state().role("r")).permissions().stream()
                .map(each -> each.kind() + " " + new String(each.keys().key(), UTF_8)
                        + new String(each.keys().end(), UTF_8))
                .toList();
    }

    @Test
    void enabling_or_disabling_twice_changes_nothing() {
        apply(addUser("root"), new AuthCommand.GrantRole("root", "root"), new AuthCommand.GrantRole("root", "root"));

        apply(new AuthCommand.Enable(), new AuthCommand.Enable(), new AuthCommand.Disable(), new AuthCommand.Disable());

        assertThat(store.state().isEnabled()).isFalse();
        assertThat(store.state().revision()).isEqualTo(4);
    }

    @Test
    void only_root_itself_is_protected_and_only_while_authentication_is_enabled() {
        apply(addUser("root"), addUser("ann"), new AuthCommand.AddRole("root"), new AuthCommand.AddRole("r"));
        apply(new AuthCommand.GrantRole("root", "root"), new AuthCommand.GrantRole("root", "r"));
        apply(new AuthCommand.GrantRole("ann", "root"), new AuthCommand.Enable());
        List<AuthCommand> protectedChanges = List.of(
                new AuthCommand.RevokeRole("root", "root"),
                new AuthCommand.DeleteRole("root"),
                new AuthCommand.DeleteUser("root"));

        protectedChanges.forEach(change -> assertRefused(change, StoreError.INVALID_AUTH_MANAGEMENT));
        apply(new AuthCommand.RevokeRole("ann", "root"), new AuthCommand.RevokeRole("root", "r"));
        apply(new AuthCommand.DeleteRole("r"), new AuthCommand.DeleteUser("ann"), new AuthCommand.Disable());
        protectedChanges.forEach(change -> apply(change));

        assertThat(store.state().users()).isEmpty();
        assertThat(store.state().roles()).isEmpty();
    }

    @Test
    void a_deleted_role_leaves_its_users_their_other_roles() {
        apply(addUser("bob"), addUser("ann"), new AuthCommand.AddRole("s"), new AuthCommand.AddRole("r"));
        apply(new AuthCommand.GrantRole("ann", "s"), new AuthCommand.GrantRole("ann", "r"));
        assertThat(user("ann").roles()).containsExactly("r", "s");

        apply(new AuthCommand.DeleteRole("r"));

        assertThat(store.state().users())
                .extracting(AuthUser::name, AuthUser::roles)
                .containsExactly(tuple("ann", List.of("s")), tuple("bob", List.of()));
    }

    @Test
    void a_user_without_a_password_never_gets_one() {
        apply(addUser("ann"), new AuthCommand.AddUser("bob", bytes(""), true));

        apply(new AuthCommand.ChangePassword("ann", bytes("new")), new AuthCommand.ChangePassword("bob", bytes("new")));

        assertThat(user("ann").password()).isEqualTo(bytes("new"));
        assertThat(user("bob").password()).isEmpty();
    }

    @Test
    void permissions_are_ordered_by_their_start_and_then_by_their_grant() {
        apply(new AuthCommand.AddRole("r"));

        apply(grant(Permission.Kind.READ, "c", ""), grant(Permission.Kind.READ, "a", "z"));
        apply(grant(Permission.Kind.READ, "a", "b"), grant(Permission.Kind.READ, "c", "d"));
        apply(grant(Permission.Kind.READ, "d", ""), grant(Permission.Kind.WRITE, "c", ""));
        assertThat(permissions()).containsExactly("READ az", "READ ab", "WRITE c", "READ cd", "READ d");
        apply(new AuthCommand.RevokePermission("r", new KeyRange(bytes("a"), bytes("b"))));

        assertThat(permissions()).containsExactly("READ az", "WRITE c", "READ cd", "READ d");
    }

    @Test
    void a_change_of_something_that_is_missing_is_refused() {
        apply(addUser("ann"), new AuthCommand.AddRole("r"));
        KeyRange keys = KeyRange.all();

        assertRefused(addUser(""), StoreError.USER_EMPTY);
        assertRefused(new AuthCommand.AddRole(""), StoreError.ROLE_EMPTY);
        assertRefused(new AuthCommand.DeleteUser("x"), StoreError.USER_NOT_FOUND);
        assertRefused(new AuthCommand.ChangePassword("x", bytes("")), StoreError.USER_NOT_FOUND);
        assertRefused(new AuthCommand.GrantRole("x", "r"), StoreError.USER_NOT_FOUND);
        assertRefused(new AuthCommand.RevokeRole("x", "r"), StoreError.USER_NOT_FOUND);
        assertRefused(new AuthCommand.GrantRole("ann", "x"), StoreError.ROLE_NOT_FOUND);
        assertRefused(new AuthCommand.DeleteRole("x"), StoreError.ROLE_NOT_FOUND);
        assertRefused(new AuthCommand.GrantPermission("x", Permission.toRead(keys)), StoreError.ROLE_NOT_FOUND);
        assertRefused(new AuthCommand.RevokePermission("x", keys), StoreError.ROLE_NOT_FOUND);
        assertRefused(new AuthCommand.RevokeRole("ann", "r"), StoreError.ROLE_NOT_GRANTED);
        assertRefused(new AuthCommand.RevokePermission("r", keys), StoreError.PERMISSION_NOT_GRANTED);
        assertRefused(new AuthCommand.AssignToken("ann", 3, "t"), StoreError.AUTH_NOT_ENABLED);
    }

    @Test
    void only_a_user_with_a_password_gets_a_token() {
        apply(
                addUser("root"),
                new AuthCommand.GrantRole("root", "root"),
                new AuthCommand.AddUser("bob", bytes(""), true));
        apply(new AuthCommand.Enable());

        assertRefused(new AuthCommand.AssignToken("bob", 4, "t"), StoreError.AUTH_FAILED);
        assertRefused(new AuthCommand.AssignToken("x", 4, "t"), StoreError.AUTH_FAILED);
        assertThat(store.apply(9, new AuthCommand.AssignToken("root", 4, "t")))
                .isEqualTo(new Result.Token("root", "t.9", store.state().passwordId("root")));
    }
}
