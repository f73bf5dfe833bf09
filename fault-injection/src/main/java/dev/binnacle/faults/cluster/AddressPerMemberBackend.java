package dev.binnacle.faults.cluster;

import dev.binnacle.faults.client.Endpoint;

/** A backend that gives each member an IP address of its own, on which it has etcd's usual ports. */
interface AddressPerMemberBackend extends ClusterBackend {
    int CLIENT_PORT = 2379;
    int PEER_PORT = 2380;

    String address(String member);

    @Override
    default Endpoint clientEndpoint(String member) {
        return new Endpoint(address(member), CLIENT_PORT);
    }

    @Override
    default Endpoint peerEndpoint(String member) {
        return new Endpoint(address(member), PEER_PORT);
    }

    @Override
    default Endpoint peerListenEndpoint(String member) {
        return peerEndpoint(member);
    }
}
