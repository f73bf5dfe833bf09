package dev.binnacle.store.auth;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What two states of users and roles tell about the commands between them, which a snapshot has skipped. */
public final class SkippedChanges {
    private SkippedChanges() {}

    /**
     * Whether each command has left a trace. Every command raises the auth revision by one, so this is certain if the
     * states have as many differences that need a command of their own. Otherwise a command may have been undone: for
     * example, authentication may have been disabled and enabled again.
     */
    public static boolean areAllVisible(AuthState before, AuthState after) {
        long visibleCount = before.users().stream()
                        .filter(user -> after.user(user.name()) == null)
                        .count()
                + before.roles().stream()
                        .filter(role -> after.role(role.name()) == null)
                        .count()
                + after.users().stream()
                        .mapToLong(user -> changeCount(before.user(user.name()), user))
                        .sum()
                + after.roles().stream()
                        .mapToLong(role -> changeCount(before.role(role.name()), role))
                        .sum()
                + revokedRoleCount(before, after);
        return after.revision() - before.revision() == visibleCount;
    }

    private static long changeCount(@Nullable AuthUser before, AuthUser after) {
        if (before == null) {
            return 1L + after.roles().size();
        }
        return (Arrays.equals(before.password(), after.password()) ? 0 : 1)
                + after.roles().stream()
                        .filter(role -> !before.roles().contains(role))
                        .count();
    }

    private static long changeCount(@Nullable AuthRole before, AuthRole after) {
        if (before == null) {
            return 1L + after.permissions().size();
        }
        int addedCount = after.permissions().size() - before.permissions().size();
        return addedCount < 0 ? 1 : addedCount;
    }

    /**
     * Counts a role once, because its deletion takes it from all users, and a new password may belong to a new user.
     */
    private static long revokedRoleCount(AuthState before, AuthState after) {
        Set<String> revoked = new HashSet<>();
        for (AuthUser user : after.users()) {
            AuthUser former = before.user(user.name());
            if (former != null && former.password().length > 0 && Arrays.equals(former.password(), user.password())) {
                former.roles().stream()
                        .filter(role -> !user.roles().contains(role) && after.role(role) != null)
                        .forEach(revoked::add);
            }
        }
        return revoked.size();
    }
}
