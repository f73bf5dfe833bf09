package dev.binnacle.harness.zoo;

/** What is wrong with a system of the zoo. Each defect does harm only after a fault. */
enum Defect {
    NONE,
    /** The primary acknowledges its newest additions before it replicates them. */
    ACK_BEFORE_REPLICATION,
    /** The newest additions are on no disk. */
    ACK_BEFORE_SYNC,
    /** The primary answers reads without asking whether it still is the primary. */
    STALE_READS,
    /** A primary that is cut off goes on alone, and drops what it has when it learns of its successor. */
    TWO_PRIMARIES,
    /** A primary never steps down. Clients that stay with it notice nothing. */
    NO_STEP_DOWN,
    /** A node restarts without its data, and takes none from its peers if it still is the primary. */
    EMPTY_RESTART,
    /** A request that a client repeats counts as a new one. */
    RETRY_RUNS_TWICE,
    /** After a restart, a node talks to its peers and never opens its port for clients. */
    RESTART_HANGS;

    /** Otherwise only the state of the nodes shows it, and the run is undecided. */
    boolean showsInAHistory() {
        return this != NO_STEP_DOWN && this != RESTART_HANGS;
    }
}
