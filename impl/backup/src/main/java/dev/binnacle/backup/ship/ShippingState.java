package dev.binnacle.backup.ship;

/** What a {@link Shipper} does in a round. */
enum ShippingState {
    /** It has no timeline, and looks for one. The leader begins one if there is none. */
    SEARCHING,
    /** The target has the backup of another cluster, has lost this one, or needs a key. It looks again later. */
    REFUSED,
    /** It has a timeline, but must read the target to know its head. */
    CHECKING,
    /** The target has changes that this member has still to apply. */
    BEHIND,
    /** Another member writes. It reads the target only if that one reports no progress. */
    FOLLOWING,
    /** It leads and knows the head, so it writes without reading. */
    WRITING,
    /** It leads, but lacks the changes after the head. Unless another member writes them, it leaves a gap. */
    WITHOUT_CHANGES,
    /** It writes in the place of the leader, and looks before each file whether another member has written. */
    STANDING_IN;

    boolean hasTimeline() {
        return this != SEARCHING && this != REFUSED;
    }

    boolean mayBecome(ShippingState next) {
        return switch (next) {
            case SEARCHING, REFUSED -> true;
            case CHECKING -> this == SEARCHING || this == FOLLOWING || this == STANDING_IN || this == WRITING;
            case WITHOUT_CHANGES -> this == WRITING;
            case BEHIND, FOLLOWING, WRITING, STANDING_IN -> hasTimeline();
        };
    }
}
