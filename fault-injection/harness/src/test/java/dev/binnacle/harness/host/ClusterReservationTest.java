package dev.binnacle.harness.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ClusterReservationTest {
    /** Without the lock, a campaign in another process would take the first cluster for a leftover, and remove it. */
    @Test
    void a_second_reservation_of_a_process_leaves_the_first_one_locked() throws IOException {
        try (ClusterReservation first = ClusterReservation.acquire();
                ClusterReservation second = ClusterReservation.acquire()) {
            Path lockFile = first.directory().resolveSibling("slot-" + first.number() + ".lock");

            assertThat(second.number()).isNotEqualTo(first.number());
            assertThat(Files.readString(Path.of("/proc/locks")))
                    .contains(":" + Files.getAttribute(lockFile, "unix:ino") + " ");
            first.clean();
            second.clean();
        }
    }
}
