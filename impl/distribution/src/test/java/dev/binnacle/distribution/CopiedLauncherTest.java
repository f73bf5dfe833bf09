package dev.binnacle.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Guides for etcd copy its one program into /usr/local/bin. */
@EnabledOnOs(OS.LINUX)
class CopiedLauncherTest {
    @TempDir
    Path folder = Path.of("set by JUnit");

    private void copy(String launcher) throws IOException {
        ApplicationFolder.copy(Path.of("src/main/package/bin", launcher), folder.resolve(launcher), true);
    }

    /** The PATH has only the folder tools, so that no installed Binnacle is found. */
    private List<String> runEtcd(int exitCode) throws IOException, InterruptedException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Files.createSymbolicLink(tools.resolve("readlink"), Path.of("/bin/readlink"));
        var start = new ProcessBuilder("/bin/sh", folder.resolve("etcd").toString(), "--name", "a");
        start.environment().put("PATH", tools.toString());
        Process process = start.redirectErrorStream(true).start();
        List<String> output = process.inputReader().readAllLines();
        assertThat(process.waitFor()).as(output.toString()).isEqualTo(exitCode);
        return output;
    }

    @Test
    void a_copy_of_etcd_names_the_link_that_works() throws Exception {
        copy("etcd");

        assertThat(runEtcd(125)).endsWith("  ln -sf /opt/binnacle/bin/etcd " + folder.toRealPath() + "/etcd");
    }

    @Test
    void copies_of_both_launchers_name_both_links() throws Exception {
        copy("etcd");
        copy("binnacle");

        assertThat(runEtcd(125))
                .endsWith("  ln -sf /opt/binnacle/bin/binnacle /opt/binnacle/bin/etcd " + folder.toRealPath());
    }

    @Test
    void a_copy_of_etcd_still_starts_a_binnacle_on_the_path() throws Exception {
        copy("etcd");
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Files.createSymbolicLink(tools.resolve("binnacle"), Path.of("/bin/echo"));

        assertThat(runEtcd(0)).containsExactly("server --name a");
    }
}
