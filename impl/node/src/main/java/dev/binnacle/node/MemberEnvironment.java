package dev.binnacle.node;

import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.datadir.MemberFiles;
import dev.binnacle.node.consensus.agent.CoreFactory;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.Scheduler;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Everything outside a member that it depends on. {@code SystemEnvironment} is that of a process; the simulation
 * passes its own to the same classes.
 */
public interface MemberEnvironment {
    Clock clock();

    Scheduler scheduler();

    Network network();

    MemberFiles files();

    /** Thread-safe. Differs between the starts of a member. */
    RandomGenerator random();

    MemoryLimits memoryLimits();

    CoreFactory coreFactory();

    /** Empty without {@code --backup-url}. The same for all calls. */
    Optional<ShippingSetup> backup();

    /** Registers what looks at the process or the machine. Called for each run of the member, before it starts. */
    void addMonitors(NodeContext node);
}
