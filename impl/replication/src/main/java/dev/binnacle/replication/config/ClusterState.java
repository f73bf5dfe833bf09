package dev.binnacle.replication.config;

/** The values of {@code --initial-cluster-state}, which says what a member without data may do. */
public enum ClusterState {
    /** It founds a cluster unless an answer of a peer speaks against that. */
    NEW,
    /** It never founds a cluster. */
    EXISTING,
    /** It founds a cluster only if all initial members have answered that they are empty. */
    AUTO
}
