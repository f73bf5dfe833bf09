package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.server.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
@EnabledOnOs(OS.LINUX)
class ConnectionLimitSystemTest {
    private static final int OPEN_FILES_MAX = 1024;

    private final int clientPort;
    private final int peerPort;
    private final int metricsPort;
    private final List<Socket> leaked = new ArrayList<>();

    @TempDir
    Path directory = Path.of("set by JUnit");

    ConnectionLimitSystemTest() throws IOException {
        clientPort = FreePort.next();
        peerPort = FreePort.next();
        metricsPort = FreePort.next();
    }

    @Test
    void leaked_connections_leave_files_for_the_log_and_for_health_checks() throws IOException {
        try (RunningServer member = launch();
                EtcdClient etcd = new EtcdClient(clientPort)) {
            member.awaitReady();
            etcd.put("k", "connected");

            leakConnections(member, clientPort, "client port: the limit is 512 connections");
            leakConnections(member, peerPort, "peer port: the limit is 128 connections");
            assertThat(Http.get(url(metricsPort) + "/health")).startsWith("200");
            leakConnections(member, metricsPort, "metrics port: the limit is 64 connections");
            for (int i = 0; i < 40; i++) { // needs new segments
                etcd.put("k", "x".repeat(1_000_000));
            }

            closeConnections();
            Poll.until(
                    "a new connection",
                    () -> Http.get(url(clientPort) + "/health").startsWith("200"));
            assertThat(member.log()).doesNotContain("Too many open files");
        }
    }

    /** That class reads files once, and stays unusable if the process has no descriptor left in that moment. */
    @Test
    void a_member_has_read_the_policy_of_the_ciphers_when_it_serves() {
        Path loaded = directory.resolve("classes.txt");
        try (RunningServer member = launch("-Xlog:class+load:file=" + loaded)) {
            member.awaitReady();

            assertThat(loaded).content().contains(" javax.crypto.JceSecurity ");
        }
    }

    private RunningServer launch(String... jvmOptions) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "ulimit -n " + OPEN_FILES_MAX + " && exec \"$@\"", "sh"));
        command.addAll(new JvmLauncher(jvmOptions).command());
        return new ServerProcess(
                command,
                List.of(
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + url(clientPort),
                        "--advertise-client-urls=" + url(clientPort),
                        "--listen-peer-urls=" + url(peerPort),
                        "--listen-metrics-urls=" + url(metricsPort)));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private void leakConnections(RunningServer member, int port, String warning) throws IOException {
        for (int i = 0; i < OPEN_FILES_MAX; i++) {
            leaked.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
        Poll.until(warning, () -> member.log().contains(warning));
    }

    @AfterEach
    void closeConnections() throws IOException {
        for (Socket socket : leaked) {
            socket.close();
        }
    }
}
