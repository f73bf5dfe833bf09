package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that cannot start logs the reason in one line. A running member survives invalid input. */
@Tag("full")
class BadInputSystemTest {
    private static final int EXIT_CANNOT_START = 1;

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void the_message_names_a_port_in_use() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestCluster cluster = new TestCluster(directory, 1)) {
            String url = "http://127.0.0.1:" + taken.getLocalPort();
            String port = String.valueOf(taken.getLocalPort());

            assertRefused(TestCluster.LAUNCHER, port, with(cluster, "--listen-peer-urls=" + url));
            assertRefused(TestCluster.LAUNCHER, port, with(cluster, "--listen-client-urls=" + url));
        }
    }

    @Test
    void the_message_names_a_missing_or_mismatched_certificate() throws IOException {
        Path notPem = Files.writeString(directory.resolve("not.pem"), "not a certificate\n");
        Path missing = directory.resolve("missing.pem");
        PemFiles one = PemFiles.make(directory.resolve("one"));
        PemFiles other = PemFiles.make(directory.resolve("other"));
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            String url = "--listen-peer-urls=" + cluster.peerUrl(0).replace("http:", "https:");
            for (List<Path> wrong : List.of(
                    List.of(missing, missing), List.of(notPem, notPem), List.of(one.certificate(), other.key()))) {
                assertRefused(
                        TestCluster.LAUNCHER,
                        wrong.get(0).toString(),
                        with(cluster, url, "--peer-cert-file=" + wrong.get(0), "--peer-key-file=" + wrong.get(1)));
            }
        }
    }

    @Test
    void a_data_dir_in_use_and_the_log_of_another_cluster_are_rejected() throws IOException {
        try (TestCluster cluster = new TestCluster(directory.resolve("one"), 1);
                TestCluster other = new TestCluster(directory.resolve("other"), 1);
                TestCluster second = new TestCluster(directory.resolve("second"), 1)) {
            cluster.start();
            other.start();
            List<String> secondProcess = with(second, "--data-dir=" + cluster.dataDir(0));
            assertRefused(new JvmLauncher(), cluster.dataDir(0).toString(), secondProcess);
            cluster.client(0).put("a", "the first continues");

            cluster.kill(0);
            other.kill(0);
            // As in etcd, a member with data ignores the flags for a new cluster.
            cluster.launch(0, "--initial-cluster-token=another", "--initial-cluster-state=existing")
                    .awaitReady();
            assertThat(cluster.client(0).getPrefix("a").getKvsCount()).isOne();
            cluster.kill(0);

            Path wal = cluster.dataDir(0).resolve("member/wal");
            try (Stream<Path> files = Files.list(wal)) {
                for (Path file :
                        files.filter(each -> each.toString().contains(".cq4")).toList()) {
                    Files.delete(file);
                }
            }
            copySegments(other.dataDir(0).resolve("member/wal"), wal);
            assertRefused(TestCluster.LAUNCHER, wal.toString(), cluster.flags(0));
        }
    }

    private static void copySegments(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file :
                    files.filter(each -> each.toString().contains("W.cq4")).toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void a_running_member_survives_invalid_input_and_stops_gracefully() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, new JvmLauncher()).start()) {
            EtcdClient client = cluster.client(0);
            for (int port : List.of(cluster.clientPort(0), cluster.peerPort(0))) {
                sendGarbage(port);
            }
            client.put("a", "after garbage");
            assertThatThrownBy(() -> client.put("big", "x".repeat(1_600_000)))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            refused -> assertThat(refused.getStatus())
                                    .extracting(Status::getCode, Status::getDescription)
                                    .containsExactly(Status.Code.INVALID_ARGUMENT, "etcdserver: request is too large"));
            assertThatThrownBy(() -> client.put("bigger", "x".repeat(2_200_000)))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            refused -> assertThat(refused.getStatus().getCode())
                                    .isEqualTo(Status.Code.RESOURCE_EXHAUSTED));
            client.put("b", "after requests that are too large");

            RunningServer member = cluster.server(0);
            assertThat(member.terminate()).isEqualTo(143);
            assertThat(member.log()).doesNotContain("\"level\":\"error\"", "\\tat ", "\tat ");
            cluster.launch(0, TestCluster.LAUNCHER).awaitReady();
            assertThat(cluster.client(0).getPrefix("b").getKvsCount()).isOne();
        }
    }

    private static void sendGarbage(int port) throws IOException {
        Random random = new Random(Seeds.of(1));
        byte[] randomBytes = new byte[4096];
        random.nextBytes(randomBytes);
        List<byte[]> openings = List.of(
                randomBytes,
                new byte[4096],
                "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\nnot a frame of any kind at all".getBytes(StandardCharsets.US_ASCII),
                new byte[0]);
        for (byte[] opening : openings) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(opening);
                socket.getOutputStream().flush();
            } catch (IOException closed) {
                assertThat(closed).hasMessageMatching(".*(reset|Broken pipe|closed).*");
            }
        }
    }

    /** The cluster's flags for its first member, with these in place of or beside its own. */
    private static List<String> with(TestCluster cluster, String... changes) {
        List<String> flags = new ArrayList<>(cluster.flags(0));
        for (String change : changes) {
            String name = change.substring(0, change.indexOf('=') + 1);
            flags.removeIf(flag -> flag.startsWith(name));
            flags.add(change);
            if (name.equals("--listen-peer-urls=")) {
                String url = change.substring(name.length());
                flags.removeIf(flag -> flag.startsWith("--initial-"));
                flags.addAll(List.of("--initial-advertise-peer-urls=" + url, "--initial-cluster=n0=" + url));
            }
        }
        return flags;
    }

    private void assertRefused(Launcher launcher, String expectedText, List<String> flags) {
        List<String> all = new ArrayList<>(flags);
        if (flags.stream().noneMatch(flag -> flag.startsWith("--data-dir="))) {
            all.add("--data-dir=" + directory.resolve("refused"));
        }
        RunningServer member = launcher.launch(all);
        assertThat(member.awaitExit()).as(member.log()).isEqualTo(EXIT_CANNOT_START);
        assertThat(warningsAndErrors(member.log())).singleElement().asString().contains(expectedText);
        assertThat(member.log()).doesNotContain("\tat ", "\\tat ", "Exception in thread");
    }

    /** The lines above level info. */
    private static List<String> warningsAndErrors(String log) {
        return log.lines().filter(line -> !line.contains("\"level\":\"info\"")).toList();
    }
}
