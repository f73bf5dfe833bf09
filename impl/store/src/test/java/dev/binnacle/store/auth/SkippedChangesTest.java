package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Before the skipped commands, ann and bob have the role reader, which may read one range. */
class SkippedChangesTest {
    private static final KeyRange READABLE = new KeyRange(bytes("a"), bytes("b"));
    private static final List<AuthCommand> EARLIER = List.of(
            new AuthCommand.AddRole("reader"),
            new AuthCommand.AddRole("writer"),
            grant("reader", READABLE),
            addUser("ann"),
            addUser("bob"),
            new AuthCommand.GrantRole("ann", "reader"),
            new AuthCommand.GrantRole("bob", "reader"));

    private static AuthCommand addUser(String name) {
        return new AuthCommand.AddUser(name, bytes("hash of " + name), false);
    }

    private static AuthCommand grant(String role, KeyRange keys) {
        return new AuthCommand.GrantPermission(role, new Permission(Permission.Kind.READ, keys));
    }

    private static AuthState stateAfter(List<AuthCommand> skipped) {
        AuthStore store = new AuthStore(new MemoryBackend());
        Stream.concat(EARLIER.stream(), skipped.stream())
                .forEach(command -> assertThat(store.apply(1, command)).isEqualTo(new Result.Done()));
        return store.state();
    }

    static Stream<List<AuthCommand>> visible() {
        return Stream.of(
                List.of(),
                List.of(addUser("eve"), new AuthCommand.GrantRole("eve", "reader")),
                List.of(new AuthCommand.DeleteUser("ann")),
                List.of(new AuthCommand.ChangePassword("ann", bytes("new"))),
                List.of(new AuthCommand.GrantRole("ann", "writer")),
                List.of(new AuthCommand.RevokeRole("ann", "reader")),
                List.of(new AuthCommand.AddRole("new"), grant("new", READABLE)),
                List.of(new AuthCommand.DeleteRole("reader")),
                List.of(grant("reader", new KeyRange(bytes("c"), bytes("d")))),
                List.of(new AuthCommand.RevokePermission("reader", READABLE)));
    }

    static Stream<List<AuthCommand>> hidden() {
        return Stream.of(
                List.of(addUser("eve"), new AuthCommand.DeleteUser("eve")),
                List.of(new AuthCommand.RevokeRole("ann", "reader"), new AuthCommand.GrantRole("ann", "reader")),
                List.of(new AuthCommand.DeleteUser("ann"), new AuthCommand.AddUser("ann", bytes("new"), false)),
                List.of(new AuthCommand.DeleteRole("writer"), new AuthCommand.AddRole("writer")),
                List.of(new AuthCommand.RevokePermission("reader", READABLE), grant("reader", READABLE)));
    }

    @ParameterizedTest
    @MethodSource("visible")
    void commands_that_each_leave_a_trace_are_all_visible(List<AuthCommand> skipped) {
        assertThat(SkippedChanges.areAllVisible(stateAfter(List.of()), stateAfter(skipped)))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("hidden")
    void a_command_that_was_undone_is_noticed(List<AuthCommand> skipped) {
        assertThat(SkippedChanges.areAllVisible(stateAfter(List.of()), stateAfter(skipped)))
                .isFalse();
    }
}
