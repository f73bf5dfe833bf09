package dev.binnacle.backend.snapshot;

import java.io.IOException;

/** Receives the {@link Trees} of a database, and the key-value pairs of each tree in ascending order. */
public interface KeyValueConsumer {
    /** Starts a tree: the following pairs belong to it. */
    void startTree(String name) throws IOException;

    void accept(byte[] key, byte[] value) throws IOException;
}
