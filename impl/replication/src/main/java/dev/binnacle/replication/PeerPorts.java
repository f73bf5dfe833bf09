package dev.binnacle.replication;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import java.util.concurrent.CompletionStage;

/** How a member reaches the other members. */
public interface PeerPorts {
    /** Completes with the configuration that names all initial members, which may have to be discovered first. */
    CompletionStage<ReplicaConfig> discoverMembers();

    /** Listens on the peer URLs. With the ids 0, the port takes only requests of members that do not run. */
    Transport openPeerPort(WalIdentity identity, PeerHandler handler) throws StartException;

    /** A transport that only sends requests to URLs. */
    Transport openPeerClient();

    default PeerAddresses addresses() {
        return PeerAddresses.SYSTEM;
    }
}
