package dev.binnacle.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.faults.host.FreePort;
import dev.binnacle.testing.cluster.EtcdClient;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryScenarios {
    private static final int EXIT_OUT_OF_MEMORY = 3; // of the JVM
    private static final int VALUE_COUNT = 80;

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** If it did not end, it would run on without the threads that failed. */
    @Test
    void a_member_refuses_a_range_larger_than_its_heap_and_ends_with_one_line_when_keys_fill_it() throws IOException {
        int port = FreePort.next();
        String client = "http://127.0.0.1:" + port;
        String peer = "http://127.0.0.1:" + FreePort.next();
        List<String> options = new ArrayList<>(
                MemoryOptionsTest.options(directory, Map.of("BINNACLE_JAVA_OPTS", "-Xmx64m"), "server"));
        options.add("-Xmx64m");
        RunningServer member = new JvmLauncher(options)
                .launch(List.of(
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer));
        member.awaitReady();

        try (EtcdClient etcd = new EtcdClient(port)) {
            for (int i = 0; i < VALUE_COUNT; i++) {
                etcd.put("k" + i, "x".repeat(1_000_000));
            }
            assertThatThrownBy(() -> etcd.getPrefix("k")).hasMessageContaining("too large for the member's heap");
            assertThat(etcd.getPrefix("k79").getCount()).isOne();

            assertThatThrownBy(() ->
                            IntStream.range(0, VALUE_COUNT).forEach(i -> etcd.put(i + "k".repeat(1_000_000), "")))
                    .isInstanceOf(StatusRuntimeException.class);
        }

        assertThat(member.awaitExit()).isEqualTo(EXIT_OUT_OF_MEMORY);
        assertThat(member.log().lines().filter(line -> line.contains("OutOfMemoryError")))
                .containsExactly("Terminating due to java.lang.OutOfMemoryError: Java heap space");
    }
}
