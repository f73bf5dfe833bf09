package dev.binnacle.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.host.FreePort;
import dev.binnacle.testing.cluster.EtcdClient;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryScenarios {
    private static final int EXIT_OUT_OF_MEMORY = 3; // of the JVM
    private static final int VALUE_COUNT = 80;

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** Otherwise it runs on without the threads that failed. */
    @Test
    void a_member_that_runs_out_of_memory_ends_with_one_line() throws IOException {
        int port = FreePort.next();
        String client = "http://127.0.0.1:" + port;
        String peer = "http://127.0.0.1:" + FreePort.next();
        List<String> options = new ArrayList<>(MemoryOptionsTest.options(directory, Map.of(), "server"));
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
            assertThat(etcd.getPrefix("k").getCount()).as("more than the heap").isZero();
        } catch (StatusRuntimeException e) {
            // the member has ended
        }

        assertThat(member.awaitExit()).isEqualTo(EXIT_OUT_OF_MEMORY);
        assertThat(member.log().lines().filter(line -> line.contains("OutOfMemoryError")))
                .containsExactly("Terminating due to java.lang.OutOfMemoryError: Java heap space");
    }
}
