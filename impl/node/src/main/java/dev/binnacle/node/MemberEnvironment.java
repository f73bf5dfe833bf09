package dev.binnacle.node;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.ReplicaEnvironment;
import dev.binnacle.replication.config.ReplicaLimits;
import java.util.Optional;

/**
 * Everything outside a member that it depends on. {@code SystemEnvironment} is that of a process; the simulation
 * passes its own to the same classes.
 */
public interface MemberEnvironment extends ReplicaEnvironment<DurableBackend> {
    @Override
    Network network();

    MemoryLimits memoryLimits();

    @Override
    default ReplicaLimits limits() {
        return memoryLimits().replica();
    }

    /** Empty without {@code --backup-url}. The same for all calls. */
    Optional<ShippingSetup> backup();

    /** Registers what looks at the process or the machine. Called for each run of the member, before it starts. */
    void addMonitors(NodeContext node);
}
