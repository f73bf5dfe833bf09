package dev.binnacle.harness.network;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Controls the links between members. */
public interface MemberNetwork {
    /** Replaces all impairments, in one step for each receiving member; links without an impairment work normally. */
    void setImpairments(Map<Link, LinkImpairment> impairments) throws IOException;

    /**
     * Sends probes over every impaired link and checks that the impairment affects them. Returns what is wrong, if
     * anything.
     */
    Optional<String> verify(Map<Link, LinkImpairment> impairments) throws IOException;

    /** Connects or disconnects the network interface of a member. */
    void setLinkUp(String member, boolean isUp) throws IOException;

    Optional<String> verifyLinkUp(String member, boolean isUp) throws IOException;
}
