package dev.binnacle.transport;

/** The reason why a member refuses the connection of another one. */
public enum HandshakeRefusal {
    /** The members use different versions of the protocol. */
    PROTOCOL_VERSION("protocol version mismatch"),
    /** The members belong to different clusters. */
    CLUSTER_ID("cluster ID mismatch"),
    /** The URL belongs to a different member than expected. */
    MEMBER_ID("member ID mismatch"),
    /** The member that opened the connection was removed from the cluster. */
    REMOVED("the member has been permanently removed from the cluster"),
    /** One of the two members does not have the data dir with which the other one knows it. */
    DATA_DIR("data dir mismatch");

    private final String description;

    HandshakeRefusal(String text) {
        this.description = text;
    }

    /** Returns the text for log lines. */
    public String description() {
        return description;
    }
}
