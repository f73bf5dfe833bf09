package dev.binnacle.backup.location;

import java.io.IOException;

/** Decides whether a request is repeated after a {@link TransientTargetException}. Thread-safe. */
public interface Retries {
    /** For a shipper, whose next round is its retry. */
    Retries NONE = Attempt::run;

    /** A request that does no harm if it takes effect twice. */
    interface Attempt<T> {
        T run() throws IOException;
    }

    <T> T run(Attempt<T> attempt) throws IOException;
}
