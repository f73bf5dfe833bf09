package dev.binnacle.node;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a new cluster with {@code --root-password}. Its leader enables authentication before it sets the version of
 * the cluster, and no member serves before that. So the version tells for ever that the cluster is not new.
 */
final class RootPassword implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RootPassword.class);
    private static final int SALT_BYTES = 16;

    private final MemberConfig.AuthSettings settings;
    private final RandomGenerator random;
    private final ConsensusState state;

    // owned by the store thread
    private @Nullable Command addUser;
    private boolean hasWarned;

    RootPassword(NodeContext node, RandomGenerator random) {
        this.settings = node.config().auth();
        this.random = random;
        this.state = node.state();
        if (!settings.rootPassword().isEmpty()) {
            node.store().addObserver(this);
        }
    }

    /** Whether the cluster is new, and not yet protected. Restored keys keep the protection that they had. */
    boolean isDue(View view) {
        return !settings.rootPassword().isEmpty()
                && view.clusterVersion().isEmpty()
                && view.revision() == 1
                && !view.authState().isEnabled();
    }

    /** Only while it {@link #isDue}. The state decides, so that a new leader goes on where the last one has stopped. */
    Command nextCommand(AuthState auth) {
        AuthUser root = auth.user(AuthUser.ROOT);
        if (root == null) {
            return addUser();
        } else if (auth.role(AuthUser.ROOT) == null) {
            return new AuthCommand.AddRole(AuthUser.ROOT);
        }
        return root.roles().contains(AuthUser.ROOT)
                ? new AuthCommand.Enable()
                : new AuthCommand.GrantRole(AuthUser.ROOT, AuthUser.ROOT);
    }

    private Command addUser() {
        if (addUser == null) {
            byte[] salt = new byte[SALT_BYTES];
            random.nextBytes(salt);
            addUser = new AuthCommand.AddUser(
                    AuthUser.ROOT, PasswordHasher.hash(settings.rootPassword(), salt, settings.bcryptCost()), false);
        }
        return addUser;
    }

    @Override
    public void published(View view, long appliedTerm) {
        if (!hasWarned && !view.authState().isEnabled() && !isDue(view) && view.appliedIndex() >= state.commitIndex()) {
            hasWarned = true;
            LOG.warn(
                    "authentication is off, so every client may read and write: ETCD_ROOT_PASSWORD (--root-password) protects"
                            + " only a new cluster. Add the user root, and run etcdctl auth enable");
        }
    }
}
