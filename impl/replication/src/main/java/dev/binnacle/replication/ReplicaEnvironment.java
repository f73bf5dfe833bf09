package dev.binnacle.replication;

import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.statemachine.storage.DurableState;
import java.util.random.RandomGenerator;

/**
 * Everything outside a member that replication depends on. A process passes real threads, sockets and files; the
 * simulation passes its own to the same classes.
 */
public interface ReplicaEnvironment<D extends DurableState> {
    Clock clock();

    Scheduler scheduler();

    PeerPorts network();

    MemberFiles<D> files();

    /** The only file beside log and database that the agents use. */
    default SmallFile lineageFile() {
        return files().file(MemberFiles.Part.LINEAGE);
    }

    /** Thread-safe. Differs between the starts of a member. */
    RandomGenerator random();

    ReplicaLimits limits();

    CoreFactory coreFactory();

    /** The release that the member names in its handshakes. */
    default Release release() {
        return Release.CURRENT;
    }

    default InitialData initialData() {
        return InitialData.NONE;
    }
}
