package dev.binnacle.replication;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.wal.format.WalException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Why a member has stopped.
 *
 * @param cause null if nothing has failed
 */
public record Termination(
        Kind kind, String reason, @Nullable Throwable cause) {
    public static final Termination ASKED_TO_STOP = new Termination(Kind.ORDERLY, "asked to stop", null);
    public static final Termination REMOVED =
            new Termination(Kind.ORDERLY, "this member was removed from the cluster", null);

    public enum Kind {
        ORDERLY,
        FAILED_START,
        /** The member had started, and its disk has failed or it has met a bug. */
        FAILED_RUN
    }

    static Termination ofStart(Throwable failure) {
        return new Termination(Kind.FAILED_START, messageOf(failure), failure);
    }

    public static Termination ofFailure(Throwable failure) {
        return new Termination(Kind.FAILED_RUN, messageOf(failure), failure);
    }

    /** For the process of the member, as in etcd. */
    public int exitCode() {
        return switch (kind) {
            case ORDERLY -> 0;
            case FAILED_START -> 1;
            case FAILED_RUN -> 2;
        };
    }

    public boolean isRemoval() {
        return equals(REMOVED);
    }

    /** Whether the cause is a mistake in the program. Only that needs a stack trace. */
    public boolean isBug() {
        return cause != null
                && !(cause instanceof StartException
                        || cause instanceof WalException
                        || cause instanceof BackendException
                        || cause instanceof DataLostException);
    }

    void logTo(Logger log) {
        (kind == Kind.ORDERLY ? log.atInfo() : log.atError())
                .setCause(isBug() ? cause : null)
                .log(kind == Kind.FAILED_START ? "cannot start: {}" : "stopping: {}", reason);
        if (cause != null && !isBug()) {
            log.debug("the cause", cause);
        }
    }

    private static String messageOf(Throwable failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
