package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators see of a member: ports, health checks and log lines. */
@Tag("full")
class OperationSystemTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private TestCluster cluster;
    private int clientPort;
    private int peerPort;

    @BeforeEach
    void choosePorts() throws IOException {
        cluster = new TestCluster(directory, 1);
        clientPort = cluster.clientPort(0);
        peerPort = cluster.peerPort(0);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Map<String, String> fieldsOf(String message) {
        String line = Poll.await(
                "the line " + message,
                () -> cluster.server(0)
                        .log()
                        .lines()
                        .filter(each -> each.contains("\"msg\":\"" + message + "\""))
                        .findFirst()
                        .orElse(null));
        return JsonParser.parseString(line).getAsJsonObject().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().getAsString()));
    }

    @Test
    void both_ports_are_open_without_a_quorum() throws IOException {
        cluster.reserveMember();
        cluster.reserveMember();
        int metricsPort = FreePort.next();
        cluster.launch(0, "--listen-metrics-urls=http://127.0.0.1:" + metricsPort);
        Poll.until(
                "the last port",
                () -> Http.get("http://127.0.0.1:" + metricsPort + "/livez").startsWith("200"));
        for (int port : List.of(clientPort, metricsPort)) {
            String address = "http://127.0.0.1:" + port;
            assertThat(Http.get(address + "/livez")).isEqualTo("200 ok\n");
            assertThat(Http.get(address + "/health?serializable=true")).startsWith("200 {\"health\":\"true\"");
            assertThat(Http.get(address + "/health")).startsWith("503 {\"health\":\"false\"");
            assertThat(Http.get(address + "/metrics"))
                    .contains(
                            "\netcd_server_has_leader 0.0\n",
                            "\nprocess_cpu_seconds_total ",
                            "\njvm_memory_used_bytes{");
        }
        assertThat(Http.get("http://127.0.0.1:" + clientPort + "/version")).contains("\"etcdcluster\":\"not_decided\"");
        assertThat(Http.get("http://127.0.0.1:" + peerPort + "/version")).contains("\"etcdcluster\":\"not_decided\"");
    }

    @Test
    void a_member_without_others_serves_at_once_whatever_its_election_timeout() {
        cluster.start("--heartbeat-interval=5000", "--election-timeout=50000");
        try (EtcdClient client = new EtcdClient(clientPort)) {
            assertThat(client.put("k", "v")).isEqualTo(2);
            assertThat(cluster.server(0).log()).doesNotContain("timed out waiting for the cluster");
        }
    }

    @Test
    void the_peer_port_answers_probes_and_whether_a_downgrade_is_enabled() {
        cluster.start();
        String address = "http://127.0.0.1:" + peerPort;

        assertThat(Http.get(address + "/raft/probing")).matches("200 \\{\"OK\":true,\"Now\":\"[^\"]+Z\"}\n");
        assertThat(Poll.await("a leader", () -> {
                    String enabled = Http.get(address + "/downgrade/enabled");
                    return enabled.startsWith("200") ? enabled : null;
                }))
                .isEqualTo("200 false");
    }

    @Test
    void a_slow_request_is_logged_without_values() {
        cluster.startWithoutRead("--warning-unary-request-duration=1ns");
        try (EtcdClient client = new EtcdClient(clientPort)) {
            RequestOp put = RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key"))
                            .setValue(ByteString.copyFromUtf8("secret")))
                    .build();
            Poll.await(
                    "a transaction",
                    () -> client.kv()
                            .txn(TxnRequest.newBuilder().addSuccess(put).build()));

            Map<String, String> fields = fieldsOf("request stats");

            assertThat(fields)
                    .containsEntry("response type", "/etcdserverpb.KV/Txn")
                    .containsEntry("request count", "1")
                    .containsKeys("start time", "time spent", "remote", "request size", "response size");
            assertThat(fields.get("request content")).contains("key: \"key\"").doesNotContain("secret");
        }
    }

    @Test
    void a_client_without_a_certificate_is_logged() throws IOException {
        PemFiles files = PemFiles.make(directory.resolve("pki"));
        int securePort = FreePort.next();
        List<String> flags = new ArrayList<>(files.flags());
        flags.removeIf(flag -> flag.startsWith("--peer-"));
        flags.add("--listen-client-urls=https://127.0.0.1:" + securePort);
        cluster.startWithoutRead(flags.toArray(String[]::new));
        try (EtcdClient stranger = new EtcdClient(securePort, files.clientContext(null))) {
            assertThatThrownBy(() -> stranger.put("a", "1")).hasMessageContaining("UNAVAILABLE");

            Map<String, String> fields = fieldsOf("rejected connection on client endpoint");
            assertThat(fields.get("remote-addr")).contains("127.0.0.1");
            assertThat(fields.get("error")).containsIgnoringCase("certificate");
        }
    }

    @Test
    void a_port_in_use_is_reported_before_the_member_has_data() throws IOException {
        try (ServerSocket taken = new ServerSocket(clientPort, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(taken.getInetAddress(), clientPort)) {
            assertThat(client.isConnected()).isTrue();

            assertThat(cluster.launch(0).awaitExit()).isOne();
            assertThat(cluster.server(0).log()).contains("cannot listen on http://127.0.0.1:" + clientPort);
        }
        assertThat(Files.exists(cluster.dataDir(0))).isFalse();
    }
}
