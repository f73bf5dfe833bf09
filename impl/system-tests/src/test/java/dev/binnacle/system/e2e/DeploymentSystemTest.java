package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.FlagOptions;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts members as others start etcd: with the command line of kubeadm, the environment of Bitnami's chart, and the
 * files of k3s and RKE2. These inputs are in the resource folder {@code deployments}, written from public
 * documentation; only ports and folders are replaced.
 */
@Tag("full")
class DeploymentSystemTest {
    private static final List<String> CERTIFICATES = List.of("server", "peer", "server-client", "peer-server-client");
    private static final List<String> AUTHORITIES = List.of("ca", "server-ca", "peer-ca");
    private static final Pattern DEFAULT_PORT = Pattern.compile(":(2379|238[012])");
    private static final int PKCS8_HEADER_LENGTH = 26; // of an RSA key with 2048 bits

    @TempDir
    static Path shared = Path.of("set by JUnit");

    private static @Nullable PemFiles made;

    @TempDir
    Path root = Path.of("set by JUnit");

    private final int[] ports = new int[4];

    @BeforeAll
    static void makeCertificates() throws IOException, InterruptedException {
        made = PemFiles.make(shared.resolve("made"));
    }

    @BeforeEach
    void choosePorts() throws IOException {
        for (int i = 0; i < ports.length; i++) {
            ports[i] = FreePort.next();
        }
    }

    /** The text with free ports instead of 2379 to 2382, and with folders below the test's. */
    private String read(String resource) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/deployments/" + resource)) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return withPorts(text, ports).replaceAll("(?<=[=] ?|: )/(?=etc|var|bitnami|opt)", root + "/");
        }
    }

    private static String withPorts(String text, int... ports) {
        return DEFAULT_PORT.matcher(text).replaceAll(port -> ":" + ports[Integer.parseInt(port.group(1)) - 2379]);
    }

    @Test
    void a_free_port_that_starts_with_the_digits_of_a_default_port_is_not_replaced_again() {
        assertThat(withPorts("a:2379,b:2380,c:2381,d:2382", 23802, 23814, 23825, 23790))
                .isEqualTo("a:23802,b:23814,c:23825,d:23790");
    }

    private PemFiles writeCertificates(String folder) throws IOException {
        PemFiles files = Objects.requireNonNull(made);
        Path target = Files.createDirectories(root.resolve(folder));
        for (String name : CERTIFICATES) {
            Files.copy(files.certificate(), target.resolve(name + ".crt"));
            Files.copy(files.key(), target.resolve(name + ".key"));
        }
        for (String name : AUTHORITIES) {
            Files.copy(files.authority(), target.resolve(name + ".crt"));
        }
        return files;
    }

    private void checkThatItServes(PemFiles files) throws IOException {
        Poll.await("readiness", () -> {
            String ready = Http.get("http://127.0.0.1:" + ports[2] + "/readyz");
            return ready.equals("200 ok\n") ? ready : null;
        });
        try (EtcdClient client = new EtcdClient(ports[0], files.clientContext(files))) {
            assertThat(client.put("k", "v")).isGreaterThan(1);
        }
    }

    @Test
    void a_member_starts_with_the_command_line_of_kubeadm() throws IOException, ConfigException {
        PemFiles files = writeCertificates("etc/kubernetes/pki/etcd");
        MemberConfig config = load(Map.of(), read("kubeadm.txt").lines().toArray(String[]::new));
        try (RunningServer member = new EmbeddedLauncher().launch(config)) {
            member.awaitReady();
            assertThat(config.corruptionChecks().atStart()).isTrue();
            checkThatItServes(files);
        }
    }

    @Test
    void a_member_starts_with_the_environment_of_bitnamis_chart()
            throws IOException, GeneralSecurityException, ConfigException {
        writeTokenKey();
        Map<String, String> environment = read("bitnami.txt")
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        MemberConfig config = load(environment);
        try (RunningServer member = new EmbeddedLauncher().launch(config);
                EtcdClient client = new EtcdClient(ports[0])) {
            member.awaitReady();
            assertThat(config.cluster().memberName()).isEqualTo("etcd-0");
            assertThatThrownBy(() -> client.put("k", "v")).hasMessageContaining("user name is empty");
        }
    }

    /** In the format of Helm's function genPrivateKey. */
    private void writeTokenKey() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
        String body = Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(key, PKCS8_HEADER_LENGTH, key.length));
        Path file = root.resolve("opt/bitnami/etcd/certs/token/jwt-token.pem");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "-----BEGIN RSA PRIVATE KEY-----\n" + body + "\n-----END RSA PRIVATE KEY-----\n");
    }

    @Test
    void a_member_starts_with_the_file_of_k3s() throws IOException, ConfigException {
        PemFiles files = writeCertificates("var/lib/rancher/k3s/server/tls/etcd");
        MemberConfig config = load(Map.of(), "--config-file=" + writeConfig("k3s.yaml"));
        try (RunningServer member = new EmbeddedLauncher().launch(config)) {
            member.awaitReady();
            assertThat(config.corruptionChecks().atStart()).isTrue();
            checkThatItServes(files);
        }
    }

    @Test
    void a_member_starts_with_the_file_that_rke2_writes_for_a_restart() throws IOException, ConfigException {
        PemFiles files = writeCertificates("var/lib/rancher/rke2/server/tls/etcd");
        MemberConfig config = load(Map.of(), "--config-file=" + writeConfig("rke2-restart.yaml"));
        try (RunningServer member = new EmbeddedLauncher().launch(config)) {
            member.awaitReady();
            assertThat(config.cluster().memberName()).isEqualTo("node1-0c4be5c9");
            checkThatItServes(files);
        }
    }

    private static MemberConfig load(Map<String, String> variables, String... flags) throws ConfigException {
        return ConfigLoader.load(FlagOptions.parse(flags), variables).config();
    }

    private Path writeConfig(String resource) throws IOException {
        return Files.writeString(root.resolve("config"), read(resource));
    }
}
