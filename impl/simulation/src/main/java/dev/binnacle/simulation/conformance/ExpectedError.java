package dev.binnacle.simulation.conformance;

import java.util.Optional;

/** The model refuses a request. The message is a part of etcd's text for that error. */
final class ExpectedError extends RuntimeException {
    ExpectedError(String text) {
        super(text, null, false, false);
    }

    static void throwIf(boolean isRefused, String text) {
        if (isRefused) {
            throw new ExpectedError(text);
        }
    }

    /** The text of the error that {@code check} throws; empty if it throws none. */
    static Optional<String> of(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (ExpectedError e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
