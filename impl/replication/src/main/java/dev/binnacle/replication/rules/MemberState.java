package dev.binnacle.replication.rules;

/**
 * What a member has. A <i>lone</i> member is the only one of its cluster, and has never met a peer. An <i>order</i> is
 * a restore, a rescue or {@code --force-new-cluster}.
 */
public enum MemberState {
    /** It has no data, and has never had contact. */
    EMPTY,
    /** It has joined a cluster, and has received no entry yet. */
    JOINED,
    /** It is a founder that has met nobody, and has at most the entries from its flags. */
    UNMET,
    /** It is a lone member that began empty, and no client has written to it. */
    LONE_UNWRITTEN,
    /** It is a lone member that began empty, and clients have written to it. */
    LONE_WRITTEN,
    /** It is a lone member by an order that no client's write has confirmed. */
    ORDER_UNCONFIRMED,
    /** It is a lone member by an order, and a client has written since. */
    ORDER_CONFIRMED,
    /** It is a lone member, and has stored that it belongs to another cluster. */
    STOPPED,
    /** It has peers, and no client has written to their cluster. */
    SHARED_UNWRITTEN,
    /** It has peers and data. */
    SHARED,
    /** It is the survivor of a rescue, and still runs with the others. */
    FOLLOWING,
    /** It lacks data that it once had. */
    LOST,
    /** It was {@link #SHARED_UNWRITTEN}, and a member of its former cluster has called. */
    PAUSED,
    /** Its cluster has removed it. */
    REMOVED
}
