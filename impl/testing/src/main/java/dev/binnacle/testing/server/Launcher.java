package dev.binnacle.testing.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the members of one implementation of etcd. */
public interface Launcher {
    /** Starts a member without waiting for it. */
    RunningServer launch(List<String> flags);

    /** Creates the data dir of a member from a snapshot, given the flags of {@code etcdutl snapshot restore}. */
    void restore(Path snapshot, List<String> flags) throws IOException;

    /** Moves the clock by which the leases of all its members expire. Returns false if that is not possible. */
    default boolean advanceClock(Duration duration) {
        return false;
    }
}
