package dev.binnacle.replication.rules;

/** What the handshake of two running members shows. */
public enum Contact {
    /** This member knows the peer with another data dir. */
    PEER_LOST,
    /** The peer knows this member from before this one was restored. */
    PRE_RESTORE,
    /** A peer from outside its cluster knows this member with another data dir. */
    STRANGER,
    /** A peer of its own cluster knows this member with another data dir. */
    SELF_LOST,
    /** The peer is of another restore. */
    PEER_RESTORED,
    /** Only this member is of a restore. */
    SELF_RESTORED,
    MATCHING
}
