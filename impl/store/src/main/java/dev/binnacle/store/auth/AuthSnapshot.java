package dev.binnacle.store.auth;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.storage.EtcdRecordCodec;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Users and roles with the permissions computed from them. The collections are replaced on a change, never modified.
 *
 * @param formerUsers the users as they were before their deletion or their last new password, the latest first
 */
record AuthSnapshot(
        boolean isEnabled,
        long revision,
        Map<String, Account> accounts,
        Map<String, AuthRole> rolesByName,
        List<AuthUser> formerUsers)
        implements AuthState {
    private static final String PASSWORD_ID_PREFIX = "hash ";
    private static final int FORMER_USER_COUNT_MAX = 1_000;

    /** Byte order, in which etcd lists users and roles. */
    static final Comparator<String> BY_BYTES = Comparator.comparing(EtcdRecordCodec::text, Arrays::compareUnsigned);

    /** A user with the keys that its roles allow it to read and write. */
    record Account(AuthUser user, String passwordId, KeyRangeSet readable, KeyRangeSet writable) {

        /** Ignores roles that do not exist. */
        static Account of(AuthUser user, Map<String, AuthRole> roles) {
            List<Permission> permissions = user.roles().stream()
                    .map(roles::get)
                    .filter(Objects::nonNull)
                    .flatMap(role -> role.permissions().stream())
                    .toList();
            return new Account(
                    user,
                    PASSWORD_ID_PREFIX + new String(user.password(), StandardCharsets.ISO_8859_1),
                    keysOf(permissions, Permission.Kind.READ),
                    keysOf(permissions, Permission.Kind.WRITE));
        }

        private static KeyRangeSet keysOf(List<Permission> permissions, Permission.Kind kind) {
            List<KeyRange> keys = permissions.stream()
                    .filter(permission -> permission.kind().includes(kind))
                    .map(Permission::keys)
                    .toList();
            return KeyRangeSet.of(keys);
        }

        boolean isPermitted(Permission needed) {
            return (needed.kind() == Permission.Kind.WRITE || readable.contains(needed.keys()))
                    && (needed.kind() == Permission.Kind.READ || writable.contains(needed.keys()));
        }
    }

    AuthSnapshot with(long nextRevision, Map<String, Account> nextAccounts, Map<String, AuthRole> nextRoles) {
        return new AuthSnapshot(isEnabled, nextRevision, nextAccounts, nextRoles, formerUsers);
    }

    AuthSnapshot withFormer(AuthUser user) {
        List<AuthUser> users = Stream.concat(
                        Stream.of(user),
                        formerUsers.stream().filter(other -> !other.name().equals(user.name())))
                .limit(FORMER_USER_COUNT_MAX)
                .toList();
        return new AuthSnapshot(isEnabled, revision, accounts, rolesByName, users);
    }

    @Override
    public List<AuthUser> users() {
        return accounts.values().stream()
                .map(Account::user)
                .sorted(Comparator.comparing(AuthUser::name, BY_BYTES))
                .toList();
    }

    @Override
    public List<AuthRole> roles() {
        return rolesByName.values().stream()
                .sorted(Comparator.comparing(AuthRole::name, BY_BYTES))
                .toList();
    }

    @Override
    public @Nullable AuthUser user(String name) {
        Account account = accounts.get(name);
        return account == null ? null : account.user;
    }

    @Override
    public String passwordId(String user) {
        Account account = accounts.get(user);
        return account == null ? "" : account.passwordId;
    }

    @Override
    public boolean hasPassword(String user, String passwordId) {
        Account account = accounts.get(user);
        if (account == null || account.passwordId.equals(passwordId)) {
            return account != null;
        }
        byte[] hash = passwordId.substring(PASSWORD_ID_PREFIX.length()).getBytes(StandardCharsets.ISO_8859_1);
        return PasswordTag.of(hash) == PasswordTag.of(account.user.password());
    }

    @Override
    public List<byte[]> recentPasswords(String user) {
        return Stream.concat(Stream.ofNullable(user(user)), formerUsers.stream())
                .filter(each -> each.name().equals(user))
                .map(AuthUser::password)
                .toList();
    }

    @Override
    public @Nullable AuthRole role(String name) {
        return rolesByName.get(name);
    }

    @Override
    public Optional<StoreError> checkPermission(Principal principal, Permission needed) {
        if (!isEnabled) {
            return Optional.empty();
        }
        if (principal.isAnonymous()) {
            return Optional.of(StoreError.USER_EMPTY);
        }
        if (principal.authRevision() < revision) {
            return Optional.of(StoreError.AUTH_OLD_REVISION);
        }
        Account account = accounts.get(principal.user());
        boolean isAllowed = account != null && (account.user.isRoot() || account.isPermitted(needed));
        return isAllowed ? Optional.empty() : Optional.of(StoreError.PERMISSION_DENIED);
    }

    @Override
    public Optional<StoreError> checkAuthenticated(Principal principal) {
        return isEnabled && principal.isAnonymous() ? Optional.of(StoreError.USER_EMPTY) : Optional.empty();
    }

    @Override
    public Optional<StoreError> checkRoot(Principal principal) {
        if (!isEnabled) {
            return Optional.empty();
        }
        if (principal.isAnonymous()) {
            return Optional.of(StoreError.USER_EMPTY);
        }
        AuthUser user = user(principal.user());
        if (user == null) {
            return Optional.of(StoreError.USER_NOT_FOUND);
        }
        return user.isRoot() ? Optional.empty() : Optional.of(StoreError.PERMISSION_DENIED);
    }

    @Override
    public boolean mayWriteAll(String user, SortedKeys keys) {
        Account account = accounts.get(user);
        if (!isEnabled || (account != null && account.user.isRoot())) {
            return true;
        }
        return (account == null ? KeyRangeSet.of(List.of()) : account.writable).containsAll(keys);
    }
}
