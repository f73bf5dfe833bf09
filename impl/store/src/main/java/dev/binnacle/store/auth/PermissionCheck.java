package dev.binnacle.store.auth;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Checks whether a principal may execute a command or a read. Returns the error, or empty if it may. Attaching a key to
 * a lease and revoking a lease require write permission for all keys of the lease.
 *
 * @param leaseKeys returns the keys of a lease
 */
public record PermissionCheck(AuthState authState, Principal principal, LongFunction<List<byte[]>> leaseKeys)
        implements Command.Handler<Optional<StoreError>>, TxnOp.Handler<Optional<StoreError>> {
    private static final Optional<StoreError> ALLOWED = Optional.empty();

    @Override
    public Optional<StoreError> onRange(RangeQuery range) {
        return authState.checkPermission(principal, Permission.toRead(range.keys()));
    }

    @Override
    public Optional<StoreError> onPut(TxnOp.Put put) {
        KeyRange key = KeyRange.single(put.key());
        return authState
                .checkPermission(principal, Permission.toWrite(key))
                .or(() -> checkLeaseKeys(put.lease()))
                .or(() -> put.wantsPrevious() ? authState.checkPermission(principal, Permission.toRead(key)) : ALLOWED);
    }

    @Override
    public Optional<StoreError> onDeleteRange(TxnOp.DeleteRange delete) {
        return authState
                .checkPermission(principal, Permission.toWrite(delete.keys()))
                .or(() -> delete.wantsPrevious()
                        ? authState.checkPermission(principal, Permission.toRead(delete.keys()))
                        : ALLOWED);
    }

    /** Requires the permissions of all compares and of both branches. An empty transaction requires none. */
    @Override
    public Optional<StoreError> onTxn(TxnOp.Txn txn) {
        Stream<Optional<StoreError>> compares = txn.compares().stream()
                .map(compare -> authState.checkPermission(principal, Permission.toRead(compare.keys())));
        Stream<Optional<StoreError>> operations =
                Stream.concat(txn.success().stream(), txn.failure().stream()).map(operation -> operation.accept(this));
        return Stream.concat(compares, operations).flatMap(Optional::stream).findFirst();
    }

    @Override
    public Optional<StoreError> onCompact(Command.Compact compact) {
        return authState.checkRoot(principal);
    }

    @Override
    public Optional<StoreError> onLeaseGrant(Command.LeaseGrant grant) {
        return authState.checkAuthenticated(principal);
    }

    @Override
    public Optional<StoreError> onLeaseRevoke(Command.LeaseRevoke revoke) {
        return authState.checkAuthenticated(principal).or(() -> checkLeaseKeys(revoke.leaseId()));
    }

    private Optional<StoreError> checkLeaseKeys(long leaseId) {
        if (leaseId == 0 || authState.checkRoot(principal).isEmpty()) {
            return ALLOWED;
        }
        return leaseKeys.apply(leaseId).stream()
                .map(key -> authState.checkPermission(principal, Permission.toWrite(KeyRange.single(key))))
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public Optional<StoreError> onAlarmChange(Command.AlarmChange change) {
        return authState.checkRoot(principal);
    }

    @Override
    public Optional<StoreError> onSetDowngradeTarget(Command.SetDowngradeTarget set) {
        return authState.checkRoot(principal);
    }

    @Override
    public Optional<StoreError> onAuth(AuthCommand auth) {
        return auth instanceof AuthCommand.AssignToken ? ALLOWED : authState.checkRoot(principal);
    }

    @Override
    public Optional<StoreError> onAuthenticated(Command.Authenticated authenticated) {
        return authenticated.unwrapped().accept(this);
    }

    // The commands below are proposed by members.
    // For membership changes, the etcd API has checked the client's permission.

    @Override
    public Optional<StoreError> onLeaseCheckpoint(Command.LeaseCheckpoint checkpoint) {
        return ALLOWED;
    }

    @Override
    public Optional<StoreError> onSetClusterVersion(Command.SetClusterVersion set) {
        return ALLOWED;
    }

    @Override
    public Optional<StoreError> onChangeMembers(Command.ChangeMembers command) {
        return ALLOWED;
    }

    @Override
    public Optional<StoreError> onRaiseRevision(Command.RaiseRevision raise) {
        return ALLOWED;
    }
}
