package dev.binnacle.diagnosis;

import java.util.Objects;

/**
 * How an endpoint has treated a client that connects, reads and opens a watch.
 *
 * @param step the one that has failed, or else the slowest; it completes "a client tries to"
 * @param seconds that this step took
 * @param failure empty if the client was served
 */
public record ClientTrial(TrialOutcome outcome, String step, double seconds, String failure) {
    /** For a port that serves only metrics, and for one that has not answered. */
    public static final ClientTrial NONE = new ClientTrial(TrialOutcome.NOT_TRIED, "", 0, "");

    /** Among the trials at several endpoints of a member, the one with the earliest of these outcomes counts. */
    public enum TrialOutcome {
        SERVED,
        FAILED,
        /** The member has answered that the user lacks a login or a permission. */
        DENIED,
        NOT_TRIED
    }

    public ClientTrial {
        Objects.requireNonNull(outcome);
        Objects.requireNonNull(step);
        Objects.requireNonNull(failure);
    }
}
