package dev.binnacle.replication.rules;

/** What a member can find when it asks its peers, and looks at its volume and its backup. Each has one meaning. */
public enum Observation {
    /** A question of this round is still open. */
    ANSWER_PENDING,

    // ---- by a member without entries

    /** Silence may still be due to a slow start, so the member has not yet asked often enough. */
    ATTEMPTS_LEFT,
    /** A member of its list has not agreed to found the same cluster. */
    FOUNDER_MISSING,
    /** Other empty data dirs have agreed in this round than in the last. */
    FOUNDERS_CHANGED,
    /** Another member has to begin the cluster. */
    OTHER_FOUNDER_FIRST,
    /** A member of a restored cluster that lists this one has not answered. */
    RESTORED_PEER_SILENT,
    /** A cluster knows this member with another data dir. */
    KNOWN_WITH_OTHER_FILES,
    /** The cluster that knows this member has another token. */
    OTHER_TOKEN,
    /** {@code etcdctl member add} has announced this member. */
    ADDED,
    /** A founder has stored the id of the present data dir of this member. */
    RECORDED,
    /** A cluster lists this member, and knows no other data dir of it. */
    AWAITED,
    /** Members of different clusters answer. */
    TWO_CLUSTERS,
    /** A cluster is not the one that the flags describe, or has called and is silent now. */
    OTHER_CLUSTER,
    /** The members of the running cluster are not those of {@code --initial-cluster}. */
    MEMBER_LIST_DIFFERS,
    /** Another data dir lies near the empty one. */
    DATA_NEARBY,
    /** A member waits, and has data of clients. */
    DATA_WAITS,
    /** The flags of a restore do not fit together. */
    BAD_RESTORE_FLAGS,
    /** The backup holds a cluster, or cannot be read. */
    BACKUP_HAS_CLUSTER,

    // ---- by a member that could serve

    /** The flags describe a cluster of several members, into which this lone member cannot grow. */
    FLAGS_LIST_OTHERS,
    /** A cluster expects this lone member at its URLs. */
    EXPECTED,
    /** A member that should share its store has data of clients in another one. */
    DATA_ELSEWHERE,
    /** A cluster with its own id knows this lone member with another data dir. */
    OWN_CLUSTER_CALLS,
    /** Another cluster lists this lone member, has run with a majority, and is not known to have stopped since. */
    OUTVOTED,
    /** A member of its list has data in a cluster of one. */
    OTHER_LONE_STORE,
    /** Its data was restored without its URLs, and a member of its list may have been restored in the same way. */
    TWIN_POSSIBLE,
    /** A cluster that has grown from these very files runs with a majority, so its volume has gone back. */
    OUTGROWN,
    /** A store of its list is in use under another order, and is not its former cluster. */
    RIVAL_ORDER,
    /** A member of another store with data calls this lone member. */
    FORMER_MEMBER_CALLS,
    /** One of its peers has continued without it by an order, and a client has written there since. */
    REPLACED,

    // ---- before a force or a rescue

    /** Its cluster has a majority if this member runs. */
    COMPLETES_MAJORITY,
    /** A peer has writes that this member lacks. */
    PEER_IS_NEWER,
    /** The backup has writes that this member lacks. */
    BACKUP_IS_NEWER,
    /** Its cluster has a majority without this member, which would lose nothing if it followed. */
    CAN_FOLLOW,
    /** The rescue names a time that has not come. */
    TOO_EARLY,
    /** A member that the rescue needs, or a majority, still runs. */
    OTHERS_RUN,
    /** A member has writes that the survivor lacks. */
    SURVIVOR_OUTDATED,
    /** The survivor has no data. */
    SURVIVOR_EMPTY,
    /** A member of its list does not wait for the same rescue. */
    PARTICIPANT_MISSING,
    /** Another member has to set its data aside before this one. */
    OTHER_SETS_ASIDE_FIRST,

    // ---- after a loss or a removal

    /** No member could send the data again. */
    NO_SOURCE,
    /** No member that has shown the loss still runs. */
    WITNESSES_SILENT,
    /** The member that has shown the loss no longer does. */
    WITNESS_RETRACTED,
    /** The cluster that has removed this member has added its URLs again. */
    ADDED_AGAIN,

    /** Always holds, and so ends each list of rules. */
    OTHERWISE
}
