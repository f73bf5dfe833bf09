package dev.binnacle.faults.client;

import io.grpc.Status;
import java.net.ConnectException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Classifies errors by whether they prove that a request had no effect. Errors without a rule are {@link
 * CallResult.OutcomeKind#INFO}. A wrong {@code FAIL} would make a correct member look faulty, or hide a violation.
 */
public final class ErrorClassifier {

    /**
     * A rule.
     *
     * @param text a part of the message; empty for any message with this code
     * @param reason why the request certainly had no effect
     */
    record ErrorRule(Status.Code code, String text, CallResult.OutcomeKind kind, String reason) {}

    /** The first matching rule applies. */
    static final List<ErrorRule> RULES = List.of(
            new ErrorRule(
                    Status.Code.OUT_OF_RANGE,
                    "",
                    CallResult.OutcomeKind.FAIL,
                    "revisions are checked before any change"),
            new ErrorRule(
                    Status.Code.INVALID_ARGUMENT,
                    "",
                    CallResult.OutcomeKind.FAIL,
                    "the member rejected the request as malformed"),
            new ErrorRule(Status.Code.UNIMPLEMENTED, "", CallResult.OutcomeKind.FAIL, "no such method"),
            new ErrorRule(
                    Status.Code.UNAUTHENTICATED,
                    "invalid auth token",
                    CallResult.OutcomeKind.FAIL,
                    "rejected on receipt"),
            new ErrorRule(
                    Status.Code.PERMISSION_DENIED,
                    "permission denied",
                    CallResult.OutcomeKind.FAIL,
                    "rejected on receipt or when applied"),
            new ErrorRule(
                    Status.Code.NOT_FOUND,
                    "lease not found",
                    CallResult.OutcomeKind.FAIL,
                    "rejected as a whole when applied"),
            new ErrorRule(
                    Status.Code.FAILED_PRECONDITION,
                    "lease already exists",
                    CallResult.OutcomeKind.FAIL,
                    "rejected when applied"),
            new ErrorRule(
                    Status.Code.RESOURCE_EXHAUSTED,
                    "too many requests",
                    CallResult.OutcomeKind.FAIL,
                    "rejected before it was proposed"),
            new ErrorRule(
                    Status.Code.RESOURCE_EXHAUSTED,
                    "database space exceeded",
                    CallResult.OutcomeKind.FAIL,
                    "rejected on receipt or when applied"),
            new ErrorRule(
                    Status.Code.UNAVAILABLE,
                    "etcdserver: no leader",
                    CallResult.OutcomeKind.FAIL,
                    "rejected by the receiving member"),
            new ErrorRule(
                    Status.Code.UNAVAILABLE,
                    "rpc not supported for learner",
                    CallResult.OutcomeKind.FAIL,
                    "rejected on receipt"));

    private ErrorClassifier() {}

    /** Returns the outcome of a request that may have had an effect. */
    public static CallResult.OutcomeKind classify(Status status) {
        if (neverConnected(status.getCause())) {
            return CallResult.OutcomeKind.FAIL;
        }
        String message = status.getDescription() == null ? "" : status.getDescription();
        for (ErrorRule row : RULES) {
            if (row.code() == status.getCode() && message.contains(row.text())) {
                return row.kind();
            }
        }
        return CallResult.OutcomeKind.INFO;
    }

    /** Returns code and message in one line, without the local cause. */
    public static String describe(Status status) {
        return status.getCode() + (status.getDescription() == null ? "" : ": " + status.getDescription());
    }

    /** Whether the connection was refused, so that nothing was sent. */
    private static boolean neverConnected(@Nullable Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof ConnectException) {
                return true;
            }
        }
        return false;
    }
}
