package dev.binnacle.store;

/** The database has been closed. A member that stops after a failure closes it while requests are in progress. */
public final class BackendClosedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public BackendClosedException() {
        super("the backend is closed");
    }
}
