package dev.binnacle.replication;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.wal.format.WalException;
import org.jspecify.annotations.Nullable;

/**
 * Why a member has stopped.
 *
 * @param exitCode for its process
 * @param cause null if nothing has failed
 */
public record Termination(
        int exitCode, String reason, @Nullable Throwable cause) {
    /** The member had started, and its disk has failed or it has met a bug. */
    private static final int EXIT_FAILED = 2;

    public static final Termination ASKED_TO_STOP = new Termination(ExitCodes.SUCCESS, "asked to stop", null);
    public static final Termination REMOVED =
            new Termination(ExitCodes.SUCCESS, "this member was removed from the cluster", null);

    static Termination ofStart(Throwable failure) {
        return new Termination(ExitCodes.FAILURE, messageOf(failure), failure);
    }

    public static Termination ofFailure(Throwable failure) {
        return new Termination(EXIT_FAILED, messageOf(failure), failure);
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

    private static String messageOf(Throwable failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
