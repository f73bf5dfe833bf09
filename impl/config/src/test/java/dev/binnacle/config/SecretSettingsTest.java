package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigLoader.LoadedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No message has a secret, and no source of settings drops a protection. */
class SecretSettingsTest {
    private static final String MARKER = "m4rker";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private LoadedConfig load(String yaml, Map<String, String> variables) throws IOException, ConfigException {
        return TestConfig.load(variables, "--config-file=" + Files.writeString(directory.resolve("a.yaml"), yaml));
    }

    private static String outputOf(String... args) {
        try {
            LoadedConfig loaded = TestConfig.load(Map.of(), args);
            return loaded.warnings() + " " + loaded.config().monitoring().commandLine();
        } catch (ConfigException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void free_text_is_secret_unless_the_table_shows_it() {
        assertThat(Flag.parse("new | text | | Member | Help.").shown(MARKER)).isEqualTo("...");
        assertThat(Flag.parse("new | list | | Member | Help.").shown(MARKER)).isEqualTo("...");
        assertThat(outputOf("--root-password", MARKER, "--name=a", "--max-txn-ops=7"))
                .isEqualTo("[] [binnacle, server, --name=a, --max-txn-ops=7, --root-password=...]");
    }

    @Test
    void no_output_has_the_value_of_a_flag_that_is_not_shown() {
        assertThat(FlagTable.FLAGS.all().stream()
                        .filter(flag -> !flag.isShown())
                        .map(Flag::name))
                .contains("root-password", "discovery-password", "discovery-user", "discovery-token", "auth-token")
                .allSatisfy(
                        name -> assertThat(outputOf("--" + name + "=" + MARKER)).doesNotContain(MARKER));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--root-password|two|m4rker",
                "--root-password=two|-m4rker",
                "--root-password m4rker",
                "--root-password:m4rker",
                "--root-pasword|m4rker",
                "--root-pasword=m4rker",
                "--auth-token=jwt,sign-method=HS256,m4rker",
                "--advertise-client-urls=http://me:m4rker@a:1",
                "--initial-cluster=http://me:m4rker@a:1",
                "--discovery-token=t|--discovery-endpoints=me:m4rker@a:1",
                "--backup-url=s3://me:m4rker@bucket",
                "--initial-restore=s3://me:m4rker@bucket@7"
            })
    void a_mistake_on_the_command_line_is_refused_without_the_secret(String arguments) {
        assertThatThrownBy(() -> TestConfig.load(arguments.split("\\|", -1)))
                .isInstanceOf(ConfigException.class)
                .hasMessageNotContaining(MARKER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "root-password: *m4rker",
                "root-password: !m4rker word",
                "discovery-config: {client: {auth: {password: *m4rker}}}",
                "root_password: m4rker",
                "rootPassword: m4rker",
                "client_cert_auth: true",
                "client-transport-security: {client-cert-auht: true}",
                "peer-transport-security: {ca-file: ca.crt}",
                "peer-transport-security: {peer-client-cert-auth: true}"
            })
    void a_mistake_in_a_file_that_would_drop_a_protection_is_refused_without_the_secret(String yaml) {
        assertThatThrownBy(() -> load(yaml, Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageNotContaining(MARKER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peer-transport-security: {client-cert-auth: true, peer-client-cert-auth: true}",
                "peer-transport-security: {trusted-ca-file: ca.crt, peer-client-cert-auth: true}",
                "peer-transport-security: {ca-file: ca.crt, trusted-ca-file: ca.crt}",
                "client-transport-security: {ca-file: ca.crt, trusted-ca-file: ca.crt}",
                "client-transport-security: {peer-auto-tls: false, ca-file: }"
            })
    void an_unknown_key_that_drops_no_protection_is_only_a_warning(String yaml) throws IOException, ConfigException {
        assertThat(load(yaml, Map.of()).warnings()).singleElement().asString().startsWith("unknown key");
    }

    @Test
    void beside_a_file_a_protection_beats_a_default_in_either_place() throws IOException, ConfigException {
        String variable = "ETCD_CLIENT_CERT_AUTH";
        for (boolean isInFile : new boolean[] {true, false}) {
            LoadedConfig loaded = load("client-cert-auth: " + isInFile, Map.of(variable, String.valueOf(!isInFile)));

            assertThat(loaded.config().clientTls().trust().requiresClientCert()).isTrue();
        }
    }

    @Test
    void beside_a_file_a_variable_cannot_weaken_a_protection() throws IOException, ConfigException {
        assertThat(load("name: a", Map.of("ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION", "true"))
                        .config()
                        .peerTls()
                        .checksAddress())
                .isTrue();
    }

    @Test
    void a_protection_that_contradicts_the_file_is_refused() {
        assertThatThrownBy(() -> load("backup-key-file: one", Map.of("ETCD_BACKUP_KEY_FILE", "other")))
                .hasMessageStartingWith("ETCD_BACKUP_KEY_FILE contradicts another setting of backup-key-file");
    }

    @Test
    void a_blank_password_is_no_mistake_if_another_source_has_one() throws IOException, ConfigException {
        Path file = Files.writeString(directory.resolve("password"), MARKER);

        assertThat(load("root-password:\nroot-password-file: " + file, Map.of())
                        .config()
                        .auth()
                        .rootPassword())
                .isEqualTo(MARKER);
        assertThat(load("root-password:", Map.of("ETCD_ROOT_PASSWORD", MARKER))
                        .config()
                        .auth()
                        .rootPassword())
                .isEqualTo(MARKER);
    }
}
