package dev.binnacle.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A small project with the real functions of {@code .ci}. Of its modules, server uses raft, and tool stands alone. */
record Checkout(Path root) {
    static final Path REAL = Path.of("../..");

    record Run(int exitCode, String output) {
        String lastLine() {
            return output.lines().toList().getLast();
        }
    }

    static Checkout create(Path root, String table) throws IOException {
        Checkout checkout = new Checkout(root);
        checkout.write(".ci/checks", table);
        checkout.write(".ci/functions.sh", Files.readString(REAL.resolve(".ci/functions.sh")));
        checkout.write(".gitignore", "target/\n");
        checkout.write("pom.xml", "<module>raft</module>\n<module>server</module>\n<module>tool</module>\n");
        checkout.write("raft/pom.xml", "");
        checkout.write("server/pom.xml", "<artifactId>binnacle-raft</artifactId>");
        checkout.write("tool/pom.xml", "");
        return checkout;
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    void commit() throws IOException, InterruptedException {
        bash("git init -q && git add . && git -c user.name=a -c user.email=a@localhost commit -q --no-gpg-sign -m all");
    }

    void bash(String script) throws IOException, InterruptedException {
        Process bash = new ProcessBuilder("bash", "-c", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
    }

    Run run(String... arguments) throws IOException, InterruptedException {
        return runWithSeed("1", arguments);
    }

    Run runWithSeed(String seed, String... arguments) throws IOException, InterruptedException {
        var output = new ByteArrayOutputStream();
        int exitCode = Main.run(root, List.of(arguments), seed, new PrintStream(output, true, UTF_8));
        return new Run(exitCode, output.toString(UTF_8));
    }
}
