package dev.binnacle.harness;

import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.host.NetworkReservation;
import dev.binnacle.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The directory for the data of the nodes, which is removed with all that depends on it. */
final class Workspace implements AutoCloseable {
    private static final long EXIT_WAIT_SECONDS_MAX = 60;

    private final Path directory;
    private final @Nullable ClusterReservation reservation;
    private final CompletableFuture<List<String>> closed = new CompletableFuture<>();

    /**
     * Processes and mounts would outlast a JVM that is killed, so they get a reservation, under which the next run
     * finds them. All other tests also work on systems other than Linux.
     */
    Workspace(Plan<?> plan) throws IOException {
        if (plan.nodes.kind() == Nodes.Kind.COMMAND || plan.needsDisks()) {
            ClusterReservation.cleanAbandoned();
            reservation = ClusterReservation.acquire();
            directory = reservation.directory();
            // When the JVM ends, the reservation cleans too, and would kill the commands with which the run does so.
            reservation.setBackendCleaner(
                    same -> closed.completeOnTimeout(List.of(), EXIT_WAIT_SECONDS_MAX, TimeUnit.SECONDS)
                            .join());
        } else {
            reservation = null;
            directory = Files.createTempDirectory("binnacle-nodes");
        }
    }

    Path directory() {
        return directory;
    }

    /** Only for commands. */
    NetworkReservation network() throws IOException {
        return Objects.requireNonNull(reservation).network();
    }

    @Override
    public void close() throws IOException {
        if (reservation == null) {
            Directories.delete(directory);
            return;
        }
        try (reservation) {
            reservation.setBackendCleaner(same -> List.of());
            reservation.clean();
        } finally {
            closed.complete(List.of());
        }
    }
}
