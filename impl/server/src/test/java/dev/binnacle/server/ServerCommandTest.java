package dev.binnacle.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import dev.binnacle.replication.config.Release;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command does before it starts a member. */
class ServerCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... flags) {
        List<String> args = new ArrayList<>(List.of("server"));
        args.addAll(List.of(flags));
        return Main.run(
                args.toArray(String[]::new), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    private void assertRejected(int exitCode, String reason, String... flags) {
        assertThat(run(flags)).isEqualTo(exitCode);
        assertThat(err.toString(UTF_8).lines()).singleElement().asString().contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help"})
    void the_help_has_flags_in_groups_and_examples(String flag) {
        assertThat(run(flag)).isZero();
        assertThat(out.toString(UTF_8))
                .contains("Usage: binnacle server", "--dry-run", "Clustering:", "--initial-cluster=<text>", "Examples:")
                .doesNotContain("--memory-mlock", "--experimental");
    }

    @Test
    void the_help_begins_a_line_with_each_flag_as_envtest_expects() {
        run("--help");

        assertThat(out.toString(UTF_8))
                .containsPattern("(?m)^\\s*--unsafe-no-fsync\\b")
                .containsPattern("(?m)^\\s*--initial-advertise-peer-urls\\b");
    }

    @Test
    void the_version_begins_as_that_of_etcd_and_ends_with_the_release() {
        assertThat(run("--version")).isZero();
        assertThat(out.toString(UTF_8))
                .startsWith("etcd Version: 3.")
                .endsWith("\nBinnacle Version: " + Release.CURRENT + "\n");
    }

    @Test
    void the_message_names_an_unknown_flag() {
        assertRejected(2, "flag provided but not defined: --no-such-flag", "--no-such-flag=1");
    }

    @Test
    void the_message_names_a_malformed_url() {
        assertRejected(2, "--listen-peer-urls", "--listen-peer-urls=127.0.0.1");
    }

    @Test
    void a_listen_url_with_a_host_name_is_rejected() {
        assertRejected(
                1,
                "expected IP in URL for binding (http://example.com:2380)",
                "--listen-peer-urls=http://example.com:2380");
    }

    @Test
    void a_dry_run_names_every_problem_and_creates_no_file(@TempDir Path folder) {
        int exitCode = run(
                "--dry-run",
                "--data-dir=" + folder.resolve("data"),
                "--log-outputs=" + folder.resolve("log"),
                "--auto-tls",
                "--listen-peer-urls=https://127.0.0.1:2380",
                "--enable-v2");

        assertThat(exitCode).isEqualTo(1);
        assertThat(out.toString(UTF_8))
                .contains(
                        "flags: --enable-v2 has no effect",
                        "problem: there is no data of etcd",
                        "problem: peer port: ",
                        "will not work");
        assertThat(folder).isEmptyDirectory();
    }
}
