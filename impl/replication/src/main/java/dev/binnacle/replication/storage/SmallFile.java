package dev.binnacle.replication.storage;

import java.io.IOException;
import java.util.Optional;

/** A file that is read and replaced as a whole. */
public interface SmallFile {
    /** Returns nothing if there is no such file. */
    Optional<byte[]> read() throws IOException;

    /** Replaces it atomically and durably. */
    void write(byte[] bytes) throws IOException;
}
