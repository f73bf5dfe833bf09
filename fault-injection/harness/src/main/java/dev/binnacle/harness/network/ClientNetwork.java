package dev.binnacle.harness.network;

import java.io.IOException;
import java.util.Map;

/** Controls the connections that clients make to members. */
public interface ClientNetwork {
    /** Stands for all clients at one end of a {@link Link}. */
    String CLIENTS = "clients";

    /** Replaces all impairments. The keys are members. */
    void setClientImpairments(Map<String, LinkImpairment> impairments) throws IOException;

    /** How many packets between a member and its clients have so far met an impairment. */
    long countImpairedClientPackets(String member) throws IOException;

    /** How many packets with data the clients have so far sent to a member. */
    long countRequests(String member) throws IOException;
}
