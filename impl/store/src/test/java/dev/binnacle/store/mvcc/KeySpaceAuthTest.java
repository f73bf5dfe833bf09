package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Permission.Kind;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Permissions are checked when a command is applied. The user ann may read the key r, write w, and read and write b.
 */
class KeySpaceAuthTest {
    private static final long LEASE = 5;

    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);

    @BeforeEach
    void enable() {
        List.of(
                        new AuthCommand.AddUser("root", bytes(""), false),
                        new AuthCommand.GrantRole("root", "root"),
                        new AuthCommand.AddUser("ann", bytes(""), false),
                        new AuthCommand.AddRole("role"),
                        new AuthCommand.GrantRole("ann", "role"),
                        grant(Kind.READ, "r"),
                        grant(Kind.WRITE, "w"),
                        grant(Kind.READWRITE, "b"),
                        new AuthCommand.Enable())
                .forEach(this::apply);
    }

    private static AuthCommand grant(Kind kind, String key) {
        return new AuthCommand.GrantPermission("role", new Permission(kind, KeyRange.single(bytes(key))));
    }

    @Test
    void anonymous_writes_are_refused() {
        assertThat(errorOf(TestCommands.put("b", "v"))).isEqualTo(StoreError.USER_EMPTY);
        assertThat(errorOf(new Command.LeaseGrant(LEASE, 10))).isEqualTo(StoreError.USER_EMPTY);
        assertThat(errorOf(new Command.Compact(1))).isEqualTo(StoreError.USER_EMPTY);
        assertThat(store.view().revision()).isEqualTo(1);
    }

    @Test
    void a_permitted_command_returns_its_own_result() {
        assertThat(errorOf(asAnn(put("w", LEASE, false)))).isEqualTo(StoreError.LEASE_NOT_FOUND);
    }

    @Test
    void returning_the_previous_value_needs_read_permission() {
        assertThat(errorOf(asAnn(put("w", 0, false)))).isNull();
        assertThat(errorOf(asAnn(put("w", 0, true)))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(put("b", 0, true)))).isNull();
        assertThat(errorOf(asAnn(put("r", 0, false)))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(new TxnOp.DeleteRange(KeyRange.single(bytes("w")), true))))
                .isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(TestCommands.delete("w")))).isNull();
    }

    @Test
    void a_transaction_needs_the_permissions_of_both_branches() {
        Compare readable = compare("r");
        TxnOp put = put("w", 0, false);

        assertThat(errorOf(asAnn(new TxnOp.Txn(List.of(readable), List.of(put), List.of()))))
                .isNull();
        assertThat(errorOf(asAnn(new TxnOp.Txn(List.of(compare("w")), List.of(put), List.of()))))
                .isEqualTo(StoreError.PERMISSION_DENIED);
        TxnOp inner = new TxnOp.Txn(List.of(), List.of(), List.of(TestCommands.put("r", "v")));
        assertThat(errorOf(asAnn(new TxnOp.Txn(List.of(), List.of(put), List.of(inner)))))
                .isEqualTo(StoreError.PERMISSION_DENIED);
    }

    @Test
    void attaching_and_revoking_a_lease_need_write_permission_for_its_keys() {
        assertThat(errorOf(asAnn(new Command.LeaseGrant(LEASE, 10)))).isNull();
        assertThat(errorOf(asAnn(put("w", LEASE, false)))).isNull();
        apply(asRoot(put("secret", LEASE, false)));

        assertThat(errorOf(asAnn(put("b", LEASE, false)))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(new Command.LeaseRevoke(LEASE)))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asRoot(new Command.LeaseRevoke(LEASE)))).isNull();
        assertThat(store.view().leases()).isEmpty();
    }

    @Test
    void operations_on_the_whole_store_need_root() {
        Command alarm = new Command.AlarmChange(true, new Alarm(1, Alarm.Kind.NOSPACE));

        assertThat(errorOf(asAnn(new Command.Compact(1)))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(alarm))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asAnn(new AuthCommand.GrantRole("ann", "root")))).isEqualTo(StoreError.PERMISSION_DENIED);
        assertThat(errorOf(asRoot(new Command.Compact(1)))).isNull();
        assertThat(errorOf(asRoot(alarm))).isNull();
    }

    @Test
    void internal_commands_need_no_permission() {
        assertThat(errorOf(new Command.SetClusterVersion("3.7.0"))).isNull();
        assertThat(errorOf(new Command.LeaseCheckpoint(List.of()))).isNull();
    }

    @Test
    void a_command_that_was_proposed_before_users_changed_is_refused() {
        Command outdated = asAnn(put("w", 0, false));
        apply(asRoot(new AuthCommand.AddRole("another")));

        assertThat(errorOf(outdated)).isEqualTo(StoreError.AUTH_OLD_REVISION);
    }

    @Test
    void a_view_checks_read_permissions() {
        Principal ann = new Principal("ann", revision());

        assertThat(store.view().checkPermission(ann, RangeQuery.single(bytes("r"))))
                .isEmpty();
        assertThat(store.view().checkPermission(ann, RangeQuery.single(bytes("w"))))
                .contains(StoreError.PERMISSION_DENIED);
        assertThat(store.view().checkPermission(Principal.ANONYMOUS, RangeQuery.single(bytes("r"))))
                .contains(StoreError.USER_EMPTY);
        apply(asRoot(new AuthCommand.Disable()));
        assertThat(store.view().checkPermission(Principal.ANONYMOUS, RangeQuery.single(bytes("w"))))
                .isEmpty();
    }

    private static TxnOp.Put put(String key, long lease, boolean wantsPrevious) {
        return new TxnOp.Put(bytes(key), bytes("v"), lease, wantsPrevious, false, false);
    }

    private static Compare compare(String key) {
        return new Compare(KeyRange.single(bytes(key)), Compare.Target.VERSION, Compare.Relation.EQUAL, 0, bytes(""));
    }

    private long revision() {
        return store.view().authState().revision();
    }

    private Command asAnn(Command command) {
        return new Command.Authenticated(new Principal("ann", revision()), command);
    }

    private Command asRoot(Command command) {
        return new Command.Authenticated(new Principal(AuthUser.ROOT, revision()), command);
    }

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    private @Nullable StoreError errorOf(Command command) {
        return apply(command) instanceof Result.Refused refused ? refused.error() : null;
    }
}
