package dev.binnacle.datadir.migration;

import java.io.IOException;

/** Receives the entries of a log one at a time, so that the log need not fit into memory. */
interface EntryConsumer<E> {
    void accept(E entry) throws IOException;
}
