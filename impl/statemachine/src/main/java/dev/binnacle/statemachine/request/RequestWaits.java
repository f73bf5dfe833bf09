package dev.binnacle.statemachine.request;

/**
 * What a member has waited for while a request was open. The rest of the request's time went into its own work, such as
 * reading keys, or into the connection of its client.
 *
 * @param diskMs for a sync of the member's own log
 * @param peersMs for a leader, or for the answers of other members
 * @param storeMs for the store to apply committed entries
 * @param pausedMs in which the member did not run
 */
public record RequestWaits(long diskMs, long peersMs, long storeMs, long pausedMs) {
    public static final RequestWaits NONE = new RequestWaits(0, 0, 0, 0);
}
