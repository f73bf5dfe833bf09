package dev.binnacle.replication;

/** The states in the life of a {@link Member}. */
enum State {
    /** Opens its files, or finds its cluster and creates them. */
    OPENING,
    /** Has a {@link MemberRun}. */
    RUNNING,
    /** Has lost data or was removed. Asks the others for a new generation or id, and changes no file. */
    WAITING,
    /** Has got a new generation or id, and sets its files aside. */
    REPLACING,
    ENDED;

    boolean mayFollow(State previous) {
        return switch (this) {
            case OPENING, WAITING, ENDED -> previous != this && previous != ENDED;
            case RUNNING -> previous == OPENING || previous == REPLACING;
            case REPLACING -> previous == WAITING;
        };
    }
}
