package dev.binnacle.faults.cluster;

import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;

/** Runs the members of a cluster. */
public interface ClusterBackend extends AutoCloseable {
    /** Allocates the resources for a new member; callable at any time. */
    void prepareMember(String member) throws IOException;

    /** The address for clients. */
    Endpoint clientEndpoint(String member);

    /** The address that the member advertises to its peers. */
    Endpoint peerEndpoint(String member);

    /**
     * The address on which the member listens for its peers; differs from the advertised one if a proxy is in between.
     */
    Endpoint peerListenEndpoint(String member);

    /** Starts the process of a member. */
    ManagedProcess launch(MemberLaunch memberLaunch) throws IOException;

    /** Releases the resources of a process that has ended. */
    default void memberStopped(String member) {}

    MemberNetwork network();

    @Override
    void close() throws IOException;
}
