package dev.binnacle.harness.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCapabilitiesTest {
    /**
     * With libfaketime's own implementation, every timed wait of a Java process returns at once, and three members use
     * two processors completely.
     */
    @Test
    void a_fake_wall_clock_does_not_affect_waits_or_the_monotonic_clock() {
        var environment = HostCapabilities.fakeTimeEnvironment(Path.of("/lib/clock.so"), Path.of("/run/clock"));

        assertThat(environment)
                .containsEntry("FAKETIME_FORCE_MONOTONIC_FIX", "0")
                .containsEntry("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                .containsEntry("FAKETIME_TIMESTAMP_FILE", "/run/clock");
    }

    @Test
    void reading_the_clock_does_not_read_a_file() {
        var environment = HostCapabilities.fakeTimeEnvironment(Path.of("/lib/clock.so"), Path.of("/run/clock"));

        assertThat(environment).containsEntry("FAKETIME_CACHE_DURATION", "1").doesNotContainKey("FAKETIME_NO_CACHE");
    }

    @Test
    void a_missing_docker_socket_is_named(@TempDir Path directory) {
        Path socket = directory.resolve("docker.sock");

        assertThat(HostCapabilities.containersUnavailableReason("unix://" + socket))
                .contains("no Docker engine responds (" + socket + " does not exist)");
    }

    /** The socket file of a killed daemon remains. */
    @Test
    void a_socket_without_a_listener_is_no_docker_engine(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("docker.sock");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(socket));
        }

        assertThat(HostCapabilities.containersUnavailableReason("unix://" + socket))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("no Docker engine responds"));
    }

    @Test
    void a_remote_docker_engine_is_not_supported() {
        assertThat(HostCapabilities.containersUnavailableReason("tcp://127.0.0.1:2375"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("DOCKER_HOST is tcp://127.0.0.1:2375"));
    }
}
