package dev.binnacle.harness.zoo;

import java.util.EnumSet;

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
    RESTART_HANGS,

    // With each of the following, a node misreads a situation that only one fault brings about, and erases all values.

    /** It hears both peers, and neither hears it. */
    ERASES_IF_UNHEARD,
    /** It hears a peer that hears nobody. */
    ERASES_BESIDE_A_DEAF_PEER,
    /** It does not hear a node that its other peer hears. */
    ERASES_BEHIND_A_BRIDGE,
    /** It hears only one peer, which hears only the third node. */
    ERASES_IN_A_RING,
    /** One peer refuses its connections, while the other is silent. */
    ERASES_AFTER_TWO_FAILURES,
    ERASES_IF_ANSWERS_STALL,
    ERASES_IF_LARGE_REQUESTS_ARE_SLOW,
    ERASES_WITHOUT_ITS_FILE,
    ERASES_ON_A_WRONG_CHECKSUM,
    ERASES_ON_A_SHORT_FILE,
    ERASES_ON_A_FULL_DISK,
    ERASES_IF_A_WRITE_HANGS,
    ERASES_IF_WRITES_STALL,
    ERASES_IF_THE_CLOCK_JUMPS,
    ERASES_IF_THE_CLOCK_RUNS_FAST,

    // With these, the driver acknowledges an addition that it has not sent.

    DRIVER_DROPS_IF_ANSWERS_STALL,
    DRIVER_DROPS_IF_LARGE_REQUESTS_ARE_SLOW;

    /** Whether kills and partitions, one at a time, leave it hidden. */
    boolean needsItsOwnFault() {
        return compareTo(ERASES_IF_UNHEARD) >= 0;
    }

    /** Otherwise a primary that wakes from a pause could still pass on what it has held back, and lose nothing. */
    boolean dropsWhatADeposedPrimaryHas() {
        return this == ACK_BEFORE_REPLICATION || this == TWO_PRIMARIES;
    }

    boolean needsBeacons() {
        return EnumSet.range(ERASES_IF_UNHEARD, ERASES_IN_A_RING).contains(this);
    }

    /** Otherwise only the state of the nodes shows it, and the run is undecided. */
    boolean showsInAHistory() {
        return this != NO_STEP_DOWN && this != RESTART_HANGS;
    }
}
