package dev.binnacle.store.auth;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthSnapshot.Account;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.storage.EtcdAuthCodec;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Applies changes of users, roles and permissions. Only the applying thread uses it; its {@link AuthState}s are
 * thread-safe.
 */
public final class AuthStore {
    private static final byte[] ENABLED_KEY = EtcdRecordCodec.text("authEnabled");
    private static final byte[] REVISION_KEY = EtcdRecordCodec.text("authRevision");
    private static final long FIRST_REVISION = 1;
    private static final Result DONE = new Result.Done();

    private final StorageBackend backend;
    private AuthSnapshot state;

    /** Loads users and roles from the backend. */
    public AuthStore(StorageBackend backend) {
        this.backend = backend;
        byte[] enabled = backend.get(Table.AUTH, ENABLED_KEY);
        byte[] revision = backend.get(Table.AUTH, REVISION_KEY);
        Map<String, AuthRole> roles = new HashMap<>();
        backend.forEach(
                Table.AUTH_ROLES, (name, bytes) -> roles.put(EtcdRecordCodec.text(name), EtcdAuthCodec.role(bytes)));
        Map<String, Account> accounts = new HashMap<>();
        backend.forEach(
                Table.AUTH_USERS,
                (name, bytes) ->
                        accounts.put(EtcdRecordCodec.text(name), Account.of(EtcdAuthCodec.user(bytes), roles)));
        this.state = new AuthSnapshot(
                enabled != null && enabled.length == 1 && enabled[0] == 1,
                revision == null ? FIRST_REVISION : ByteBuffer.wrap(revision).getLong(),
                accounts,
                roles,
                List.of());
    }

    /** The current state, immutable. */
    public AuthState state() {
        return state;
    }

    /** @param index log index of the command */
    public Result apply(long index, AuthCommand command) {
        return command.accept(new Applier(index));
    }

    private static Result refused(StoreError error) {
        return new Result.Refused(error);
    }

    private void setEnabled(boolean isEnabled, long revision) {
        backend.put(Table.AUTH, ENABLED_KEY, new byte[] {(byte) (isEnabled ? 1 : 0)});
        state = new AuthSnapshot(isEnabled, revision, state.accounts(), state.rolesByName(), state.formerUsers());
    }

    private long nextRevision() {
        long next = state.revision() + 1;
        backend.put(
                Table.AUTH,
                REVISION_KEY,
                ByteBuffer.allocate(Long.BYTES).putLong(next).array());
        return next;
    }

    private Result put(AuthUser user) {
        backend.put(Table.AUTH_USERS, EtcdRecordCodec.text(user.name()), EtcdAuthCodec.user(user));
        Map<String, Account> accounts = new HashMap<>(state.accounts());
        accounts.put(user.name(), Account.of(user, state.rolesByName()));
        state = state.with(nextRevision(), accounts, state.rolesByName());
        return DONE;
    }

    /** Stores the role and recomputes the permissions of its users. */
    private Result put(AuthRole role) {
        backend.put(Table.AUTH_ROLES, EtcdRecordCodec.text(role.name()), EtcdAuthCodec.role(role));
        Map<String, AuthRole> roles = new HashMap<>(state.rolesByName());
        roles.put(role.name(), role);
        Map<String, Account> accounts = new HashMap<>(state.accounts());
        accounts.replaceAll((name, account) ->
                account.user().roles().contains(role.name()) ? Account.of(account.user(), roles) : account);
        state = state.with(nextRevision(), accounts, roles);
        return DONE;
    }

    private static AuthUser withRoles(AuthUser user, Stream<String> roles) {
        return new AuthUser(
                user.name(),
                user.password(),
                user.hasNoPassword(),
                roles.sorted(AuthSnapshot.BY_BYTES).toList());
    }

    private static AuthUser withoutRole(String role, AuthUser user) {
        return withRoles(user, user.roles().stream().filter(assigned -> !assigned.equals(role)));
    }

    /** One method per command. The checks are in etcd's order. */
    private final class Applier implements AuthCommand.Handler<Result> {
        private final long index;

        Applier(long index) {
            this.index = index;
        }

        @Override
        public Result onEnable(AuthCommand.Enable enable) {
            if (state.isEnabled()) {
                return DONE;
            }
            AuthUser root = state.user(AuthUser.ROOT);
            if (root == null) {
                return refused(StoreError.ROOT_USER_MISSING);
            }
            if (!root.isRoot()) {
                return refused(StoreError.ROOT_ROLE_MISSING);
            }
            setEnabled(true, state.revision());
            return DONE;
        }

        @Override
        public Result onDisable(AuthCommand.Disable disable) {
            if (state.isEnabled()) {
                setEnabled(false, nextRevision());
            }
            return DONE;
        }

        @Override
        public Result onAddUser(AuthCommand.AddUser add) {
            if (add.name().isEmpty()) {
                return refused(StoreError.USER_EMPTY);
            }
            return state.user(add.name()) != null
                    ? refused(StoreError.USER_EXISTS)
                    : put(new AuthUser(add.name(), add.password(), add.hasNoPassword(), List.of()));
        }

        @Override
        public Result onDeleteUser(AuthCommand.DeleteUser delete) {
            if (state.isEnabled() && delete.name().equals(AuthUser.ROOT)) {
                return refused(StoreError.INVALID_AUTH_MANAGEMENT);
            }
            AuthUser user = state.user(delete.name());
            if (user == null) {
                return refused(StoreError.USER_NOT_FOUND);
            }
            backend.delete(Table.AUTH_USERS, EtcdRecordCodec.text(delete.name()));
            Map<String, Account> accounts = new HashMap<>(state.accounts());
            accounts.remove(delete.name());
            state = state.withFormer(user).with(nextRevision(), accounts, state.rolesByName());
            return DONE;
        }

        /** A user created without a password does not get one. */
        @Override
        public Result onChangePassword(AuthCommand.ChangePassword change) {
            AuthUser user = state.user(change.name());
            if (user == null) {
                return refused(StoreError.USER_NOT_FOUND);
            }
            byte[] password = user.hasNoPassword() ? new byte[0] : change.password();
            if (PasswordTag.of(password) != PasswordTag.of(user.password())) {
                state = state.withFormer(user);
            }
            return put(new AuthUser(user.name(), password, user.hasNoPassword(), user.roles()));
        }

        @Override
        public Result onGrantRole(AuthCommand.GrantRole grant) {
            AuthUser user = state.user(grant.user());
            if (user == null) {
                return refused(StoreError.USER_NOT_FOUND);
            }
            if (!grant.role().equals(AuthUser.ROOT) && state.role(grant.role()) == null) {
                return refused(StoreError.ROLE_NOT_FOUND);
            }
            return user.roles().contains(grant.role())
                    ? DONE
                    : put(withRoles(user, Stream.concat(user.roles().stream(), Stream.of(grant.role()))));
        }

        @Override
        public Result onRevokeRole(AuthCommand.RevokeRole revoke) {
            boolean isRootRoleOfRoot =
                    revoke.user().equals(AuthUser.ROOT) && revoke.role().equals(AuthUser.ROOT);
            if (state.isEnabled() && isRootRoleOfRoot) {
                return refused(StoreError.INVALID_AUTH_MANAGEMENT);
            }
            AuthUser user = state.user(revoke.user());
            if (user == null) {
                return refused(StoreError.USER_NOT_FOUND);
            }
            return user.roles().contains(revoke.role())
                    ? put(withoutRole(revoke.role(), user))
                    : refused(StoreError.ROLE_NOT_GRANTED);
        }

        @Override
        public Result onAddRole(AuthCommand.AddRole add) {
            if (add.name().isEmpty()) {
                return refused(StoreError.ROLE_EMPTY);
            }
            return state.role(add.name()) != null
                    ? refused(StoreError.ROLE_EXISTS)
                    : put(new AuthRole(add.name(), List.of()));
        }

        /** Also revokes the role from its users. */
        @Override
        public Result onDeleteRole(AuthCommand.DeleteRole delete) {
            if (state.isEnabled() && delete.role().equals(AuthUser.ROOT)) {
                return refused(StoreError.INVALID_AUTH_MANAGEMENT);
            }
            if (state.role(delete.role()) == null) {
                return refused(StoreError.ROLE_NOT_FOUND);
            }
            backend.delete(Table.AUTH_ROLES, EtcdRecordCodec.text(delete.role()));
            Map<String, AuthRole> roles = new HashMap<>(state.rolesByName());
            roles.remove(delete.role());
            Map<String, Account> accounts = new HashMap<>(state.accounts());
            for (AuthUser holder : state.users()) { // sorted, so that all members write in the same order
                if (holder.roles().contains(delete.role())) {
                    AuthUser user = withoutRole(delete.role(), holder);
                    backend.put(Table.AUTH_USERS, EtcdRecordCodec.text(user.name()), EtcdAuthCodec.user(user));
                    accounts.put(user.name(), Account.of(user, roles));
                }
            }
            state = state.with(nextRevision(), accounts, roles);
            return DONE;
        }

        /**
         * Replaces a permission for the same keys. As in etcd, only the first permission with the same start is
         * compared; if its end differs, the new permission is added.
         */
        @Override
        public Result onGrantPermission(AuthCommand.GrantPermission grant) {
            Permission granted = grant.permission();
            if (!granted.isValid()) {
                return refused(StoreError.INVALID_AUTH_MANAGEMENT);
            }
            AuthRole role = state.role(grant.role());
            if (role == null) {
                return refused(StoreError.ROLE_NOT_FOUND);
            }
            List<Permission> permissions = new ArrayList<>(role.permissions());
            int position = 0;
            while (position < permissions.size() && compareStarts(permissions.get(position), granted) < 0) {
                position++;
            }
            if (position < permissions.size() && hasKeysOf(permissions.get(position), granted)) {
                permissions.set(position, granted);
            } else {
                while (position < permissions.size() && compareStarts(permissions.get(position), granted) == 0) {
                    position++;
                }
                permissions.add(position, granted);
            }
            return put(new AuthRole(role.name(), permissions));
        }

        @Override
        public Result onRevokePermission(AuthCommand.RevokePermission revoke) {
            AuthRole role = state.role(revoke.role());
            if (role == null) {
                return refused(StoreError.ROLE_NOT_FOUND);
            }
            Permission revoked = Permission.toRead(revoke.keys());
            List<Permission> kept = role.permissions().stream()
                    .filter(permission -> !hasKeysOf(permission, revoked))
                    .toList();
            return kept.size() == role.permissions().size()
                    ? refused(StoreError.PERMISSION_NOT_GRANTED)
                    : put(new AuthRole(role.name(), kept));
        }

        @Override
        public Result onAssignToken(AuthCommand.AssignToken assign) {
            if (!state.isEnabled()) {
                return refused(StoreError.AUTH_NOT_ENABLED);
            }
            if (assign.authRevision() != state.revision()) {
                return refused(StoreError.AUTH_OLD_REVISION);
            }
            AuthUser user = state.user(assign.user());
            return user == null || user.hasNoPassword()
                    ? refused(StoreError.AUTH_FAILED)
                    : new Result.Token(user.name(), assign.prefix() + "." + index, state.passwordId(user.name()));
        }
    }

    private static int compareStarts(Permission left, Permission right) {
        return Arrays.compareUnsigned(left.keys().key(), right.keys().key());
    }

    private static boolean hasKeysOf(Permission left, Permission right) {
        return compareStarts(left, right) == 0
                && Arrays.equals(left.keys().end(), right.keys().end());
    }
}
