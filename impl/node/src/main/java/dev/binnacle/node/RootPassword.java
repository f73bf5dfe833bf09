package dev.binnacle.node;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a new cluster with {@code --root-password}. Its leader enables authentication before it sets the version of
 * the cluster, and no member serves before that. So the version tells for ever that the cluster is not new.
 *
 * <p>A cluster that has served without logins is left as it is, because one flag must not lock out all its clients.
 * This member then serves none of them.
 */
final class RootPassword {
    private static final Logger LOG = LoggerFactory.getLogger(RootPassword.class);
    private static final int SALT_BYTES = 16;

    private final MemberConfig.AuthSettings settings;
    private final RandomGenerator random;

    // owned by the store thread
    private AuthCommand.@Nullable AddUser addUser;
    private boolean hasReported;

    RootPassword(MemberConfig.AuthSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /** Whether the cluster is new, and not yet protected. Restored data that needs a login keeps its passwords. */
    boolean isDue(View view) {
        return isOpen(view) && view.clusterVersion().isEmpty();
    }

    private boolean isOpen(View view) {
        return !settings.rootPassword().isEmpty() && !view.authState().isEnabled();
    }

    /** Whether this state may be served. If root exists and has its role, it has turned authentication off itself. */
    boolean allowsServing(View view) {
        AuthUser root = view.authState().user(AuthUser.ROOT);
        return !isOpen(view) || (!isDue(view) && root != null && root.isRoot());
    }

    /** Says once why the password is not in force. The member must have caught up with its cluster. */
    void report(View view) {
        if (hasReported || !isOpen(view) || isDue(view)) {
            return;
        }
        hasReported = true;
        if (allowsServing(view)) {
            LOG.warn("root has turned authentication off, so every client may read and write in spite of"
                    + " ETCD_ROOT_PASSWORD (--root-password); run etcdctl auth enable");
        } else {
            LOG.error(
                    "this member serves no clients: it has ETCD_ROOT_PASSWORD (--root-password), but its cluster began"
                            + " without authentication. Remove that setting, or run etcdctl user add root and etcdctl auth"
                            + " enable on a member without it");
        }
    }

    /** Only while it {@link #isDue}. The state decides, so that a new leader can go on from any step. */
    Command nextCommand(AuthState auth) {
        AuthUser root = auth.user(AuthUser.ROOT);
        if (root == null) {
            return addUser();
        } else if (!Arrays.equals(root.password(), addUser().password())) {
            return new AuthCommand.DeleteUser(AuthUser.ROOT); // of the restored data, or hashed by another leader
        } else if (auth.role(AuthUser.ROOT) == null) {
            return new AuthCommand.AddRole(AuthUser.ROOT);
        }
        return root.roles().contains(AuthUser.ROOT)
                ? new AuthCommand.Enable()
                : new AuthCommand.GrantRole(AuthUser.ROOT, AuthUser.ROOT);
    }

    private AuthCommand.AddUser addUser() {
        if (addUser == null) {
            byte[] salt = new byte[SALT_BYTES];
            random.nextBytes(salt);
            addUser = new AuthCommand.AddUser(
                    AuthUser.ROOT, PasswordHasher.hash(settings.rootPassword(), salt, settings.bcryptCost()), false);
        }
        return addUser;
    }
}
