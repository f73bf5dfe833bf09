package dev.binnacle.transport;

/** The reason why a member refuses the connection of another one. */
public enum HandshakeRefusal {
    /** The members use different versions of the protocol. */
    PROTOCOL_VERSION("protocol version mismatch", "Run the same release on both members"),
    /** The members belong to different clusters. */
    CLUSTER_ID(
            "cluster ID mismatch",
            "Check --initial-cluster and --initial-cluster-token, and stop the member that belongs to another cluster."
                    + " To let it join, start it with an empty data dir and --initial-cluster-state existing"),
    /** The URL belongs to a different member than expected. */
    MEMBER_ID(
            "member ID mismatch",
            "Compare the peer URLs of etcdctl member list with the machines, and correct them with etcdctl member update"),
    /** The member that opened the connection was removed from the cluster. */
    REMOVED(
            "the member has been permanently removed from the cluster",
            "Stop it, or add it again with etcdctl member add and an empty data dir"),
    /** One of the two members does not have the data dir with which the other one knows it. */
    DATA_DIR(
            "data dir mismatch",
            "A member that has lost its data heals by itself; after a restore, restore the same backup on every member");

    private final String description;
    private final String remedy;

    HandshakeRefusal(String text, String remedy) {
        this.remedy = remedy;
        this.description = text;
    }

    /** Returns the text for log lines. */
    public String description() {
        return description;
    }

    /** Returns what an operator can do, as a sentence without its full stop. */
    public String remedy() {
        return remedy;
    }
}
