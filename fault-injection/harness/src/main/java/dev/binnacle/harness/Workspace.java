package dev.binnacle.harness;

import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The directory for the data of the nodes, which is removed with all that depends on it. */
record Workspace(Path directory, @Nullable ClusterReservation reservation) implements AutoCloseable {
    /**
     * Processes and mounts would outlast a JVM that is killed, so they get a reservation, under which the next run
     * finds them. All other tests also work on systems other than Linux.
     */
    static Workspace open(Plan<?> plan) throws IOException {
        if (plan.nodes.kind() == Nodes.Kind.COMMAND || plan.hasPowerCuts()) {
            ClusterReservation reservation = ClusterReservation.acquire();
            return new Workspace(reservation.directory(), reservation);
        }
        return new Workspace(Files.createTempDirectory("binnacle-nodes"), null);
    }

    @Override
    public void close() throws IOException {
        if (reservation == null) {
            Directories.delete(directory);
            return;
        }
        try (reservation) {
            reservation.clean();
        }
    }
}
