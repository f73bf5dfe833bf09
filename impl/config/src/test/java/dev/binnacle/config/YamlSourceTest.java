package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigLoader.LoadedConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlSourceTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private LoadedConfig load(String yaml, String... args) throws IOException, ConfigException {
        Path file = Files.writeString(directory.resolve("member.yaml"), yaml);
        return TestConfig.load(Map.of("ETCD_CONFIG_FILE", file.toString()), args);
    }

    @Test
    void a_config_file_replaces_all_flags_and_variables() throws IOException, ConfigException {
        LoadedConfig loaded = load("""
                name: from-file
                listen-client-urls: http://127.0.0.1:4001,http://127.0.0.1:4002
                advertise-client-urls: http://127.0.0.1:4001
                watch-progress-notify-interval: 2000000000
                peer-transport-security:
                  cert-file: /pki/peer.crt
                  key-file: /pki/peer.key
                  allowed-cn: [a, b]
                """, "--name=ignored");

        MemberConfig config = loaded.config();
        assertThat(config.cluster().memberName()).isEqualTo("from-file");
        assertThat(config.urls().listenClient()).hasSize(2);
        assertThat(config.timing().watchProgressMs()).isEqualTo(2_000);
        assertThat(config.peerTls().trust().allowedCommonNames()).containsExactly("a", "b");
        assertThat(loaded.warnings()).singleElement().asString().contains("are ignored");
    }

    @Test
    void unknown_keys_are_ignored_with_a_warning() throws IOException, ConfigException {
        assertThat(load("experimental-magic: true\nsocket-options:\n  pin: 1\n").warnings())
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).startsWith("unknown key experimental-magic in "),
                        warning -> assertThat(warning).startsWith("unknown key socket-options.pin in "));
    }

    @Test
    void listen_urls_need_no_advertised_ones_in_a_file() throws IOException, ConfigException {
        MemberConfig config =
                load("listen-client-urls: http://127.0.0.1:4001\n").config();

        assertThat(config.urls().advertiseClient()).containsExactly(URI.create("http://localhost:2379"));
    }

    @Test
    void maps_hold_socket_options_and_discovery() throws IOException, ConfigException {
        MemberConfig config = load("""
                        socket-options:
                          reuse-port: true
                          reuse-address: true
                        discovery-config:
                          token: t
                          client:
                            endpoints: [10.0.0.9:2379]
                            dial-timeout: 3000000000
                            secure:
                              insecure-transport: false
                              cacert: /pki/ca.crt
                            auth: {username: root, password: secret}
                        """).config();

        assertThat(config.clientPort().addresses().sharesPorts()).isTrue();
        assertThat(config.cluster().discovery())
                .contains(new DiscoverySettings.Registry(
                        "t",
                        List.of("10.0.0.9:2379"),
                        new DiscoverySettings.Timeouts(3_000, 5_000, 2_000, 6_000),
                        new DiscoverySettings.RegistryTls(false, false, "", "", "/pki/ca.crt"),
                        "root",
                        "secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_may_start_with_a_byte_order_mark(String charset) throws IOException, ConfigException {
        Path file = directory.resolve("windows.yaml");
        Files.write(file, "\uFEFFname: späti\r\n".getBytes(Charset.forName(charset)));

        assertThat(TestConfig.load("--config-file=" + file).cluster().memberName())
                .isEqualTo("späti");
    }

    @Test
    void a_key_without_effect_gives_a_warning_with_the_reason() throws IOException, ConfigException {
        assertThat(load("grpc-additional-server-options: x").warnings())
                .containsExactly(
                        "the key grpc-additional-server-options has no effect: It is for Go programs that embed etcd.");
    }

    @Test
    void a_whole_number_may_have_an_exponent() throws IOException, ConfigException {
        assertThat(load("quota-backend-bytes: 8.589934592e+09")
                        .config()
                        .storage()
                        .quotaBytes())
                .isEqualTo(8L << 30);
    }

    @Test
    void clients_can_be_limited_to_common_names() throws IOException, ConfigException {
        MemberConfig config =
                load("client-transport-security: {allowed-cn: [api]}").config();

        assertThat(config.clientTls().trust().allowedCommonNames()).containsExactly("api");
    }

    @Test
    void json_is_yaml() throws IOException, ConfigException {
        assertThat(load("{\"name\": \"n1\", \"pre-vote\": false}")
                        .config()
                        .timing()
                        .usesPreVote())
                .isFalse();
    }

    @Test
    void the_message_names_the_file_and_what_is_wrong() throws IOException {
        assertThatThrownBy(() -> load("name: n1\nlog-outputs: [unclosed"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("member.yaml: not YAML: ")
                .hasMessageContaining(" in line 2");
        assertThatThrownBy(() -> load("just a text")).hasMessageContaining("it is not a map of settings");
        assertThatThrownBy(() -> load("peer-transport-security: peer.crt"))
                .hasMessageContaining("peer-transport-security has no keys of its own");
        assertThatThrownBy(() -> TestConfig.load("--config-file=" + directory.resolve("none.yaml")))
                .hasMessageContaining("none.yaml: there is no such file");
        Path binary = Files.write(directory.resolve("binary"), "\0\1".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> TestConfig.load("--config-file=" + binary)).hasMessageContaining("not YAML");
    }
}
