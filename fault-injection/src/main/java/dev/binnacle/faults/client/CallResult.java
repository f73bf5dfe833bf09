package dev.binnacle.faults.client;

import dev.binnacle.checker.etcd.EtcdResponse;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param outcome see {@link OutcomeKind}
 * @param response the member's response; {@code null} unless the outcome is {@link OutcomeKind#OK}
 * @param term the Raft term in the response header, 0 if unknown
 * @param error the error, or an empty string
 */
public record CallResult(OutcomeKind outcome, @Nullable EtcdResponse response, long term, String error) {

    /** The outcomes of an operation, named as in Jepsen. */
    public enum OutcomeKind {
        /**
         * The member responded. An error that reveals the state of the store, such as a missing lease, counts as a
         * response.
         */
        OK,
        /** The request certainly had no effect. */
        FAIL,
        /** The outcome is unknown: the request may have taken effect, or may still do so. */
        INFO;

        /** The name in the history. */
        public String jsonName() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    static CallResult ok(EtcdResponse response, long term) {
        return new CallResult(OutcomeKind.OK, response, term, response.error());
    }

    static CallResult withoutResponse(OutcomeKind kind, String error) {
        return new CallResult(kind, null, 0, error);
    }

    public boolean isOk() {
        return outcome == OutcomeKind.OK && response != null && response.error().isEmpty();
    }
}
