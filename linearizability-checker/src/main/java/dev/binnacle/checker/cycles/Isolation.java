package dev.binnacle.checker.cycles;

/** What a consistency model requires of the order of the writes and reads, beyond that of read committed. */
enum Isolation {
    /** Nothing. */
    COMMITTED,
    /** After a transaction has seen a write of another, it sees all of them. */
    MONOTONIC_VIEW,
    /** A transaction sees all writes of another or none. */
    ATOMIC,
    /** No write lies between the version that a transaction read and its own version of that key. */
    CURSOR,
    /** A transaction misses no write of one that it depends on, directly or not. */
    CAUSAL,
    /** A transaction reads at its begin and writes at its commit, and writers of one key do not overlap. */
    SNAPSHOT,
    /** A transaction reads and writes at one point. */
    SERIAL;

    static Isolation of(ConsistencyModel model) {
        return switch (model) {
            case READ_UNCOMMITTED, READ_COMMITTED, STRONG_SESSION_READ_COMMITTED, STRONG_READ_COMMITTED -> COMMITTED;
            case MONOTONIC_ATOMIC_VIEW -> MONOTONIC_VIEW;
            case READ_ATOMIC, STRONG_SESSION_READ_ATOMIC, CAUSAL -> ATOMIC;
            case CURSOR_STABILITY -> CURSOR;
            case CONSISTENT_VIEW, PARALLEL_SNAPSHOT_ISOLATION -> CAUSAL;
            case SNAPSHOT_ISOLATION, STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_SNAPSHOT_ISOLATION -> SNAPSHOT;
            case REPEATABLE_READ, SERIALIZABLE, STRONG_SESSION_SERIALIZABLE, STRICT_SERIALIZABLE -> SERIAL;
        };
    }

    /** Whether known edges cannot express all requirements, so that the order of some writes must be chosen. */
    boolean needsSearch() {
        return compareTo(CURSOR) >= 0;
    }
}
