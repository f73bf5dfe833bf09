package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigLoader.LoadedConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A config file as people write it. */
class TypedTextTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private LoadedConfig load(String yaml) throws IOException, ConfigException {
        return load(Files.writeString(directory.resolve("member.yaml"), yaml));
    }

    private static LoadedConfig load(Path file) throws ConfigException {
        return ConfigLoader.load(Map.of("config-file", file.toString()), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01234567",
                "0x1F",
                "0x_",
                "1_000",
                "+1",
                "1.10",
                "1e3",
                "12e45678",
                ".inf",
                "1:30",
                "no",
                "On",
                "TRUE",
                "2027-01-03",
                "2027-01-03T10:00:00Z",
                "2027-13-45",
                "123456789012345678901234567890",
                "{a}"
            })
    void text_counts_as_it_was_typed(String text) throws IOException, ConfigException {
        MemberConfig config = load("""
                        name: TEXT
                        initial-cluster-token: TEXT
                        root-password: TEXT
                        peer-transport-security:
                          allowed-cn:
                          - TEXT
                        """.replace("- TEXT", text.startsWith("{") ? "- '{a}'" : "- TEXT")
                        .replace("TEXT", text))
                .config();

        assertThat(config.cluster().memberName()).isEqualTo(text);
        assertThat(config.directories().dataDir()).hasToString(text + ".etcd");
        assertThat(config.cluster().token()).isEqualTo(text);
        assertThat(config.auth().rootPassword()).isEqualTo(text);
        assertThat(config.peerTls().trust().allowedCommonNames()).containsExactly(text);
    }

    @Test
    void a_password_keeps_its_brackets_and_is_in_no_warning() throws IOException, ConfigException {
        assertThat(load("root-password: [a, b]").config().auth().rootPassword()).isEqualTo("[a, b]");
        assertThat(load("root-password: 01234567").warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#secret", "&secret", "!secret", "~", ""})
    void a_password_that_yaml_drops_is_refused(String text) {
        assertThatThrownBy(() -> load("root-password: " + text))
                .isInstanceOf(ConfigException.class)
                .hasMessageMatching(".*needs? (single )?quotes.*");
    }

    @Test
    void numbers_and_booleans_keep_the_notations_of_yaml() throws IOException, ConfigException {
        LoadedConfig loaded = load("""
                <<: {heartbeat-interval: 0x10, election-timeout: 2_000}
                pre-vote: no
                auto-compaction-mode: revision
                auto-compaction-retention: 1e+06
                """);

        assertThat(loaded.config().timing().heartbeatMs()).isEqualTo(16);
        assertThat(loaded.config().timing().electionMs()).isEqualTo(2_000);
        assertThat(loaded.config().timing().usesPreVote()).isFalse();
        assertThat(loaded.config().autoCompaction())
                .isEqualTo(new MemberConfig.AutoCompactionSettings(false, 0, 1_000_000));
        assertThat(loaded.warnings()).isEmpty();
    }

    /** Only a relative path can look like a number, so this test needs a folder in the working directory. */
    @ParameterizedTest
    @CsvSource({"name, 01777, 1023.etcd", "data-dir, 01776, 1022", "wal-dir, 01775, 1021"})
    void a_member_does_not_begin_anew_beside_the_files_of_another_reading(String flag, String typed, Path other)
            throws IOException, ConfigException {
        Path files = Files.createDirectories(other.resolve("member"));
        try {
            assertThatThrownBy(() -> load(flag + ": " + typed))
                    .hasMessageContaining("the directory " + other + " has files")
                    .hasMessageContaining(flag + ": \"" + typed + "\"");
            assertThat(load(flag + ": \"" + typed + "\"").warnings()).isEmpty();
        } finally {
            Files.delete(files);
            Files.delete(other);
        }
        assertThat(load(flag + ": " + typed).warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"name: a\n---", "---\nname: a\n---\n# end\n", "---\n---\nname: a\n...\n", "name: a\r\n---\r\n"})
    void empty_documents_around_the_settings_are_ignored(String yaml) throws IOException, ConfigException {
        assertThat(load(yaml).config().cluster().memberName()).isEqualTo("a");
    }

    @Test
    void a_second_document_with_settings_is_refused() {
        assertThatThrownBy(() -> load("name: a\n---\nname: b\n"))
                .hasMessageContaining("a second document begins in line 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name:\u00a0a",
                "name:\u00a0a\ndata-dir: b",
                "data-dir: b\nname:\u00a0a\nwal-dir: c",
                "snapshot-count: 10\u00a0000",
                "pre-vote: true\u202f",
                "listen-peer-urls: \u00a0http://127.0.0.1:2380"
            })
    void a_refusal_names_a_non_breaking_space(String yaml) {
        assertThatThrownBy(() -> load(yaml)).hasMessageContaining("a non-breaking space (U+");
    }

    @Test
    void so_does_the_warning_of_an_unknown_key() throws IOException, ConfigException {
        assertThat(load("socket-options:\n\u00a0\u00a0reuse-port: true").warnings())
                .singleElement()
                .asString()
                .contains("unknown key", "a non-breaking space (U+00A0)");
    }

    @Test
    void a_refusal_names_the_encoding() throws IOException {
        Path file = Files.writeString(directory.resolve("latin"), "name: späti", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> load(file)).hasMessageContaining("not text in UTF-8");
    }

    @Test
    void a_refusal_of_a_huge_file_names_the_limit() throws IOException {
        assertThatThrownBy(() -> load("#".repeat(ConfigDocument.SIZE_BYTES_MAX + 1)))
                .hasMessageContaining("the limit of 16 MiB");
        assertThatThrownBy(() -> load("name: " + "a".repeat(ConfigDocument.CHARACTERS_MAX)))
                .hasMessageContaining("the limit of 3145728 characters");
        Path password = Files.write(directory.resolve("password"), new byte[2 << 20]);
        assertThatThrownBy(() -> load("root-password-file: " + password)).hasMessageContaining("the limit of 1 MiB");
    }
}
