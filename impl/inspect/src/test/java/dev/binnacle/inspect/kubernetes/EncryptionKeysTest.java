package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.inspect.kubernetes.StoredValue.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code encrypted.txt} has the same object as Kubernetes' own code encrypts it with each provider. */
class EncryptionKeysTest {
    private static final byte[] KEY = "/registry/secrets/default/token".getBytes(UTF_8);
    private static final String SECRET =
            Base64.getEncoder().encodeToString("0123456789abcdefghijklmnopqrstuv".getBytes(UTF_8));

    @TempDir
    Path directory;

    private static List<byte[]> encrypted() throws IOException {
        try (var in = Objects.requireNonNull(EncryptionKeysTest.class.getResourceAsStream("encrypted.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(Base64.getDecoder()::decode)
                    .toList();
        }
    }

    private EncryptionKeys keys(String secret) throws IOException {
        Path file = directory.resolve("encryption.yaml");
        Files.writeString(file, """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers:
                  - aescbc: {keys: [{name: cbc, secret: %1$s}]}
                  - aesgcm: {keys: [{name: gcm, secret: %1$s}]}
                  - secretbox: {keys: [{name: box, secret: %1$s}]}
                  - identity: {}
                """.formatted(secret));
        return EncryptionKeys.read(file);
    }

    @Test
    void values_of_each_provider_open_with_the_configuration_of_the_api_server() throws IOException {
        for (byte[] value : encrypted()) {
            StoredValue opened = StoredValue.of(KEY, value, keys(SECRET));

            assertThat(opened.format()).isEqualTo(Format.JSON);
            assertThat(opened.content()).hasToString("{\"kind\":\"Secret\",\"apiVersion\":\"v1\"}");
        }
    }

    @Test
    void without_the_key_a_value_says_with_which_provider_and_key_it_is_encrypted() throws IOException {
        assertThat(encrypted())
                .extracting(value -> StoredValue.of(KEY, value, EncryptionKeys.NONE)
                        .content()
                        .getAsString())
                .containsExactly(
                        "encrypted with aescbc, key 'cbc': --encryption-provider-config opens it",
                        "encrypted with aesgcm, key 'gcm': --encryption-provider-config opens it",
                        "encrypted with secretbox, key 'box': --encryption-provider-config opens it");
    }

    @Test
    void a_wrong_key_is_reported() throws IOException {
        EncryptionKeys wrong = keys(SECRET.replace('M', 'N'));

        assertThat(encrypted())
                .allSatisfy(value -> assertThat(
                                StoredValue.of(KEY, value, wrong).content().getAsString())
                        .endsWith("the key of that name in the encryption configuration does not open it"));
    }

    @Test
    void values_of_a_kms_plugin_say_that_only_the_api_server_opens_them() {
        byte[] value = "k8s:enc:kms:v2:vault:\u0001\u0002".getBytes(UTF_8);

        assertThat(StoredValue.of(KEY, value, EncryptionKeys.NONE).content().getAsString())
                .isEqualTo(
                        "encrypted by the KMS v2 plugin 'vault': only the API server can open it, through the plugin");
    }

    @Test
    void another_file_is_no_configuration() throws IOException {
        Path file = Files.writeString(directory.resolve("other.yaml"), "kind: ConfigMap");

        assertThatThrownBy(() -> EncryptionKeys.read(file)).hasMessageContaining("other.yaml has no keys");
    }

    @Test
    void the_name_of_a_key_counts_as_typed_and_the_file_may_end_with_a_separator() throws IOException {
        Path file = Files.writeString(directory.resolve("dated.yaml"), """
                resources:
                - providers:
                  - aescbc: {keys: [{name: 2027-01-03, secret: %s}]}
                ---
                """.formatted(SECRET));

        assertThat(EncryptionKeys.read(file).has("aescbc", "2027-01-03")).isTrue();
    }

    @Test
    void the_message_for_a_broken_configuration_has_no_key(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("broken.yaml"), "resources:\n- secret: m4rker: x\n");

        assertThatThrownBy(() -> EncryptionKeys.read(file))
                .hasMessageEndingWith("line 2 is not valid YAML")
                .hasMessageNotContaining("m4rker");
    }
}
