package dev.binnacle.node.peer;

/** What this member knows and decides about the data dirs of the others. */
public interface DataDirApi {
    /** As {@link dev.binnacle.transport.PeerHandler#introductionFor}. */
    byte[] introductionFor(long memberId);

    /** As {@link dev.binnacle.transport.PeerHandler#admits}. */
    boolean admits(long memberId, byte[] introduction);

    /** Sees the receiver of each message of Raft. */
    void onMessageFor(long serverId);
}
