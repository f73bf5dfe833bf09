package dev.binnacle.checker.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The program of the manual compiles against the public types, and judges an etcd history and a list-append history.
 */
class MavenExampleTest {
    private static final Path EXAMPLE = Path.of("../docs/examples/check-histories");
    private static final int LINES_MAX = 30;

    @TempDir
    Path directory;

    @Test
    void it_writes_the_pages_of_both_histories_in_fewer_than_30_lines() throws Exception {
        Path source = EXAMPLE.resolve("src/main/java/CheckHistories.java");
        assertThat(Files.readAllLines(source)).hasSizeLessThan(LINES_MAX);
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", directory.toString(), source.toString());
        assertThat(exitCode).isZero();
        String etcd = copy("etcd.jsonl");
        String transactions = copy("list-append.edn");

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("CheckHistories").getMethod("main", String[].class).invoke(null, (Object)
                    new String[] {etcd, transactions});
        }

        assertThat(Path.of(etcd + ".html")).content().contains("\"verdict\":\"LINEARIZABLE\"");
        assertThat(Path.of(transactions + ".html")).content().contains("\"verdict\":\"VIOLATION\"", "G2-item");
        assertThat(Path.of(transactions + ".json")).content().contains("G2-item");
    }

    private String copy(String history) throws Exception {
        return Files.copy(EXAMPLE.resolve("histories").resolve(history), directory.resolve(history))
                .toString();
    }
}
