package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Permission.Kind;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may execute each kind of command. The user ann may read r, write w, and do both with b. */
class PermissionCheckTest {
    private final AuthStore store = new AuthStore(new MemoryBackend());

    @BeforeEach
    void enable() {
        List.of(
                        new AuthCommand.AddUser("root", bytes(""), false),
                        new AuthCommand.GrantRole("root", "root"),
                        new AuthCommand.AddUser("ann", bytes(""), false),
                        new AuthCommand.AddRole("staff"),
                        new AuthCommand.GrantRole("ann", "staff"),
                        new AuthCommand.GrantPermission("staff", new Permission(Kind.READ, key("r"))),
                        new AuthCommand.GrantPermission("staff", new Permission(Kind.WRITE, key("w"))),
                        new AuthCommand.GrantPermission("staff", new Permission(Kind.READWRITE, key("b"))),
                        new AuthCommand.Enable())
                .forEach(command -> store.apply(1, command));
    }

    private static KeyRange key(String key) {
        return KeyRange.single(bytes(key));
    }

    private Principal principal(String user) {
        return new Principal(user, store.state().revision());
    }

    /** The lease 1 has the key w, every other one also r. */
    private List<String> allowedTo(Command command) {
        LongFunction<List<byte[]>> leaseKeys = id -> id == 1 ? List.of(bytes("w")) : List.of(bytes("w"), bytes("r"));
        return Stream.of("", "ann", "root")
                .filter(user -> new Command.Authenticated(principal(user), command)
                        .accept(new PermissionCheck(store.state(), principal(user), leaseKeys))
                        .isEmpty())
                .toList();
    }

    private static TxnOp.Put putOf(String key, long leaseId, boolean wantsPrevious) {
        return new TxnOp.Put(bytes(key), bytes(""), leaseId, wantsPrevious, false, false);
    }

    private static TxnOp.Txn txn(String compared, TxnOp success, TxnOp failure) {
        Compare compare = new Compare(key(compared), Compare.Target.MOD, Compare.Relation.EQUAL, 0, bytes(""));
        return new TxnOp.Txn(List.of(compare), List.of(success), List.of(failure));
    }

    @Test
    void a_user_may_execute_what_its_permissions_cover() {
        assertThat(List.<Command>of(
                        putOf("w", 0, false),
                        putOf("b", 1, true),
                        new TxnOp.DeleteRange(key("w"), false),
                        new TxnOp.DeleteRange(key("b"), true),
                        txn("r", RangeQuery.single(bytes("r")), delete("w")),
                        new Command.LeaseGrant(2, 10),
                        new Command.LeaseRevoke(1)))
                .allSatisfy(command -> assertThat(allowedTo(command)).containsExactly("ann", "root"));
    }

    @Test
    void one_missing_permission_leaves_a_command_to_root() {
        assertThat(List.<Command>of(
                        putOf("r", 0, false),
                        putOf("w", 0, true),
                        putOf("w", 2, false),
                        new TxnOp.DeleteRange(key("r"), false),
                        new TxnOp.DeleteRange(key("w"), true),
                        txn("w", delete("w"), delete("w")),
                        txn("r", RangeQuery.single(bytes("w")), delete("w")),
                        txn("r", delete("w"), delete("r")),
                        new Command.LeaseRevoke(2)))
                .allSatisfy(command -> assertThat(allowedTo(command)).containsExactly("root"));
    }

    @Test
    void changes_of_the_whole_store_need_root() {
        assertThat(List.<Command>of(
                        new Command.Compact(1),
                        new Command.AlarmChange(true, new Alarm(1, Alarm.Kind.NOSPACE)),
                        new Command.SetDowngradeTarget(""),
                        new AuthCommand.Disable()))
                .allSatisfy(command -> assertThat(allowedTo(command)).containsExactly("root"));
    }

    @Test
    void what_members_propose_needs_no_user() {
        assertThat(List.<Command>of(
                        new Command.LeaseCheckpoint(List.of()),
                        new Command.ChangeMembers(new MemberCommand.PublishMember(1, "", List.of())),
                        new Command.SetClusterVersion(""),
                        new Command.ChangeMembers(
                                new MemberCommand.AddMember(new ClusterMember(1, "", List.of(), List.of(), false))),
                        new Command.ChangeMembers(new MemberCommand.RemoveMember(1)),
                        new Command.ChangeMembers(new MemberCommand.PromoteMember(1)),
                        new Command.ChangeMembers(new MemberCommand.ReplaceDataDir(1, 0)),
                        new Command.ChangeMembers(new MemberCommand.UpdateMember(1, List.of())),
                        new AuthCommand.AssignToken("ann", 1, "")))
                .allSatisfy(command -> assertThat(allowedTo(command)).containsExactly("", "ann", "root"));
    }

    @Test
    void reading_and_writing_at_once_needs_both_permissions() {
        assertThat(Stream.of("r", "w", "b")
                        .filter(key -> store.state()
                                .checkPermission(principal("ann"), new Permission(Kind.READWRITE, key(key)))
                                .isEmpty()))
                .containsExactly("b");
    }

    @Test
    void each_reason_for_a_refusal_has_its_error() {
        AuthState state = store.state();
        Permission needed = Permission.toRead(key("r"));

        assertThat(state.checkRoot(Principal.ANONYMOUS)).contains(StoreError.USER_EMPTY);
        assertThat(state.checkRoot(principal("bob"))).contains(StoreError.USER_NOT_FOUND);
        assertThat(state.checkRoot(principal("ann"))).contains(StoreError.PERMISSION_DENIED);
        assertThat(state.checkAuthenticated(Principal.ANONYMOUS)).contains(StoreError.USER_EMPTY);
        assertThat(state.checkPermission(Principal.ANONYMOUS, needed)).contains(StoreError.USER_EMPTY);
        assertThat(state.checkPermission(principal("bob"), needed)).contains(StoreError.PERMISSION_DENIED);
        assertThat(state.checkPermission(new Principal("ann", state.revision() - 1), needed))
                .contains(StoreError.AUTH_OLD_REVISION);
    }

    @Test
    void a_member_acts_as_root_only_while_authentication_is_enabled() {
        Command command = new Command.Compact(1);
        assertThat(store.state().asRoot(command)).isEqualTo(new Command.Authenticated(principal("root"), command));

        store.apply(1, new AuthCommand.Disable());

        assertThat(store.state().asRoot(command)).isEqualTo(command);
        assertThat(allowedTo(command)).containsExactly("", "ann", "root");
    }
}
