package dev.binnacle.faults.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.harness.host.Capability;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreFileTest {
    @TempDir
    private Path folder;

    private StoreFile read(String... lines) throws IOException {
        return StoreFile.read(Files.write(folder.resolve("my.store"), List.of(lines)));
    }

    private String outputOfStart(StoreFile store, Path data) throws IOException {
        MemberSpec member =
                new MemberSpec("n1", data, "http://127.0.0.1:1", "http://127.0.0.1:2", "http://127.0.0.1:3");
        return Shell.run(store.prepareStart(member, List.of(member), "new", folder, List.of("--a", "b c")));
    }

    @Test
    void placeholders_become_words_whatever_they_contain() throws IOException {
        Path data = folder.resolve("it's $HOME {name}");
        StoreFile store = read(
                "name mine # a comment", "start v=1; printf '%s|' ${v} {client} \\", "  x:{data}/db {flags} # too");

        assertThat(outputOfStart(store, data)).isEqualTo("1|127.0.0.1:1|x:" + data + "/db|--a|b c|");
        assertThat(data).isDirectory();
    }

    @Test
    void links_have_faults_only_if_they_pass_the_proxies() throws IOException {
        StoreFile direct = read("name a", "start : {client} {peer}; echo {peers}");
        StoreFile proxied = read("name a", "start : {client} {peer} {advertised-peer}; echo {peers}");

        assertThat(outputOfStart(direct, folder)).isEqualTo("n1=http://127.0.0.1:3");
        assertThat(direct.missingCapabilities(true)).containsKey(Capability.LINKS);
        assertThat(direct.missingCapabilities(false)).doesNotContainKey(Capability.LINKS);
        assertThat(outputOfStart(proxied, folder)).isEqualTo("n1=http://127.0.0.1:2");
        assertThat(proxied.missingCapabilities(true)).doesNotContainKey(Capability.LINKS);
    }

    @Test
    void before_runs_beside_the_file_and_its_failure_is_reported() throws IOException {
        StoreFile store = read("name a", "start x {client}", "before ls *.store; exit 4");

        assertThatThrownBy(() -> store.prepare(folder)).hasMessageEndingWith("ended with 4: my.store");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes 1                 | has no line 'start COMMAND'
            start kine              | line 2: the command needs {client}
            start k {client} {dat}  | unknown placeholder {dat}
            name other              | line 2: 'name' occurs twice
            nodes 0                 | a number from 1 to 7
            api k8s                 | expected etcd or kubernetes
            accept lost-writes      | unknown deviation 'lost-writes'
            accept                  | expected a value
            stop now                | unknown keyword 'stop'
            """)
    void a_malformed_file_is_refused_with_the_reason(String line, String message) {
        assertThatThrownBy(() -> read("name a", line)).hasMessageContaining(message);
    }
}
