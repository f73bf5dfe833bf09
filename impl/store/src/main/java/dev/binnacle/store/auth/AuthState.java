package dev.binnacle.store.auth;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Command;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Users, roles and permissions as of one applied log entry; immutable and thread-safe. While authentication is
 * disabled, every check succeeds.
 */
public interface AuthState {
    boolean isEnabled();

    /** The auth revision: 1 at first, incremented by every change of users, roles and permissions. */
    long revision();

    /** Ascending by name in byte order, as are {@link #roles}. */
    List<AuthUser> users();

    List<AuthRole> roles();

    /** The user with this name, or null. */
    @Nullable
    AuthUser user(String name);

    /**
     * Identifies the user's current password, and is empty only if there is no such user. It contains the salted hash,
     * so it changes whenever a password is set, and it must not reach a client.
     */
    String passwordId(String user);

    /** Whether the user has the password of this id, also if it was set again since: see {@link PasswordTag}. */
    boolean hasPassword(String user, String passwordId);

    /**
     * The hashes of the user's current password and of the one before it, even if the user is deleted. The earlier one
     * is kept only in this member's memory and for a while, so no command's effect may depend on it.
     */
    List<byte[]> recentPasswords(String user);

    /** The role with this name, or null. The role root can be granted without being created. */
    @Nullable
    AuthRole role(String name);

    /** The error if the principal lacks the permission, otherwise empty. READWRITE requires both permissions. */
    Optional<StoreError> checkPermission(Principal principal, Permission needed);

    /** Whether the user may write each of these keys. The work does not grow with their number. */
    boolean mayWriteAll(String user, SortedKeys keys);

    /** The error if the principal is anonymous, otherwise empty. */
    Optional<StoreError> checkAuthenticated(Principal principal);

    /** The error if the principal does not have the role root, otherwise empty. */
    Optional<StoreError> checkRoot(Principal principal);

    /** The command with root as its principal, for commands that a member proposes on its own. */
    default Command asRoot(Command command) {
        return isEnabled() ? new Command.Authenticated(new Principal(AuthUser.ROOT, revision()), command) : command;
    }
}
