package dev.binnacle.backup;

import dev.binnacle.store.command.Command;
import java.util.ArrayList;
import java.util.List;

/** The writes of a small control plane: it renews objects, has leases for events, and compacts each five minutes. */
final class KubernetesLoad {
    private static final int KEY_COUNT = 20;
    private static final int REVISIONS_PER_LEASE = 60;
    private static final int REVISIONS_PER_COMPACTION = 300;

    private KubernetesLoad() {}

    /** Those that make the next revision. */
    static List<Command> commandsAfter(long revision) {
        List<Command> commands = new ArrayList<>();
        commands.add(TestStore.putOf("/registry/leases/" + revision % KEY_COUNT, "renewed after revision " + revision));
        if (revision % REVISIONS_PER_LEASE == 0) {
            commands.add(new Command.LeaseGrant(revision, 3600));
            commands.add(new Command.LeaseRevoke(revision - REVISIONS_PER_LEASE));
        }
        if (revision % REVISIONS_PER_COMPACTION == 0) {
            commands.add(new Command.Compact(revision - 10));
        }
        return commands;
    }
}
