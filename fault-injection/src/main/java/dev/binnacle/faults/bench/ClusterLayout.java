package dev.binnacle.faults.bench;

/**
 * The size of the clusters, and the member that gets the load of a case that uses only one.
 *
 * @param memberCount unless an experiment asks for one member
 */
record ClusterLayout(int memberCount, boolean loadsFollower) {
    static final ClusterLayout USUAL = new ClusterLayout(BenchPlan.MEMBER_COUNT, false);

    /** The key of {@link #text} in the environment of a run. A run with the usual layout lacks it. */
    static final String PROPERTY = "layout";

    static final int MEMBER_COUNT_MAX = 9;

    ClusterLayout {
        if (loadsFollower && memberCount == 1) {
            throw new IllegalArgumentException("--follower needs a store with several nodes");
        }
    }

    String text() {
        return "--members " + memberCount + (loadsFollower ? " --follower" : "");
    }
}
