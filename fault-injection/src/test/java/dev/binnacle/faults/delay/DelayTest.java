package dev.binnacle.faults.delay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** A busy machine only makes a delay longer, so these tests have lower bounds only. */
class DelayTest {
    @Test
    @Tag("processes")
    @EnabledOnOs(LINUX)
    void each_sync_of_a_command_and_its_children_is_delayed_and_counted(@TempDir Path directory) throws IOException {
        List<String> command = List.of("sh", "-c", "echo >file && sync file && sync -d file && echo $$ && read line");
        Process process = new ProcessBuilder(SyncDelay.around(command, 2_500))
                .directory(directory.toFile())
                .start();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo(Long.toString(process.pid()));

            AddedTime added = SyncDelay.addedTo(process.pid());

            assertThat(added.count()).isEqualTo(2);
            assertThat(added.meanUs()).isGreaterThanOrEqualTo(2_500);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void each_direction_of_a_link_gets_half_of_the_round_trip() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, host);
                LinkDelay links = new LinkDelay(4_000);
                Socket caller = new Socket(host, links.before(server.getLocalPort()));
                Socket callee = server.accept()) {
            caller.getOutputStream().write(7);
            callee.getOutputStream().write(callee.getInputStream().read());

            assertThat(caller.getInputStream().read()).isEqualTo(7);
            assertThat(links.added().count()).isEqualTo(2);
            assertThat(links.added().meanUs()).isGreaterThanOrEqualTo(2_000);
        }
    }
}
