package dev.binnacle.inspect.diagnose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.binnacle.cli.Main;
import dev.binnacle.etcd.memory.UsualRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command on a bundle of version 1, from three real members of which m3 was killed. */
class DiagnoseCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    private String saved = "";

    @BeforeEach
    void readBundle() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("member-down.json")) {
            saved = new String(in.readAllBytes(), UTF_8);
        }
    }

    private String fileWith(String text) throws IOException {
        return Files.writeString(folder.resolve("bundle.json"), text).toString();
    }

    private int diagnose(String... arguments) {
        String[] all =
                Stream.concat(Stream.of("diagnose"), Stream.of(arguments)).toArray(String[]::new);
        return Main.run(all, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    @Test
    void a_bundle_gives_the_table_and_then_the_findings() throws IOException {
        assertThat(diagnose(fileWith(saved))).isEqualTo(1);

        assertThat(out.toString(UTF_8))
                .containsSubsequence(
                        "MEMBER",
                        "m3",
                        "no answer",
                        "WARNING member-down",
                        "the connection is refused",
                        "$ systemctl status binnacle",
                        "no-failure-tolerated");
    }

    @Test
    void json_has_the_same_findings_and_null_for_what_is_unknown() throws IOException {
        assertThat(diagnose("--json", fileWith(saved))).isEqualTo(1);

        JsonObject json = JsonParser.parseString(out.toString(UTF_8)).getAsJsonObject();
        JsonObject lost = json.getAsJsonArray("members").get(2).getAsJsonObject();
        JsonObject first = json.getAsJsonArray("findings").get(0).getAsJsonObject();
        assertThat(first.get("code").getAsString()).isEqualTo("member-down");
        assertThat(first.getAsJsonArray("members")).containsExactly(lost.get("id"));
        assertThat(lost.get("lastIndex").isJsonNull()).isTrue();
    }

    @Test
    void ignored_findings_do_not_make_a_cluster_with_a_missing_member_healthy() throws IOException {
        assertThat(diagnose("--ignore", "member-down,no-failure-tolerated,member-pauses", fileWith(saved)))
                .isEqualTo(2);
    }

    @Test
    void control_characters_in_a_name_do_not_reach_the_terminal() throws IOException {
        diagnose(fileWith(saved.replace("\"name\": \"m3\"", "\"name\": \"m3\\u001b[2J%s\"")));

        assertThat(out.toString(UTF_8)).contains("no answer from m3\\x1b[2J%s").doesNotContain("\u001b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{", "{\"format\": \"binnacle-diagnose\", \"version\": 1, \"before\": {}}"})
    void another_file_is_refused_in_one_line(String text) throws IOException {
        assertThat(diagnose(fileWith(text))).isEqualTo(3);

        assertThat(err.toString(UTF_8)).contains("is not a bundle").hasLineCount(1);
    }

    @Test
    void a_saved_bundle_is_never_overwritten() throws IOException {
        String file = fileWith(saved);

        assertThat(diagnose("--bundle", file)).isEqualTo(3);

        assertThat(err.toString(UTF_8)).contains("To repeat its diagnosis, run: binnacle diagnose " + file);
        assertThat(Path.of(file)).hasContent(saved);
    }

    @ParameterizedTest
    @CsvSource({
        "m1:2379, http://m1:2379",
        "https://root:secret@m1:2379/, https://m1:2379",
        "http://[::1]:2379, http://[::1]:2379",
        "unix://root:secret@socket, unix://socket"
    })
    void an_endpoint_keeps_no_login(String given, String kept) {
        assertThat(ClientEndpoint.normalize(given)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/pods/default/web, /registry/pods/",
        "locks/a, locks/",
        "session:17, session:",
        "key123, key",
        "42, 42"
    })
    void a_prefix_has_at_most_two_folders_or_one_word(String key, String prefix) {
        assertThat(UsualRequest.prefixOf(ByteString.copyFromUtf8(key))).isEqualTo(prefix);
    }
}
