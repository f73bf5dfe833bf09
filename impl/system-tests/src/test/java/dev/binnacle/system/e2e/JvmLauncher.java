package dev.binnacle.system.e2e;

import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs each member in its own JVM, with the class path of this test. */
record JvmLauncher(List<String> jvmOptions) implements Launcher {
    private static final Path OPTION_FILES = Path.of("../../.mvn").toAbsolutePath();

    JvmLauncher(String... jvmOptions) {
        this(List.of(jvmOptions));
    }

    @Override
    public RunningServer launch(List<String> flags) {
        return new ServerProcess(command(), flags);
    }

    List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + OPTION_FILES.resolve("member.args"));
        command.addAll(List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.binnacle.cli.Main", "server"));
        return command;
    }

    @Override
    public void restore(Path snapshot, List<String> flags) throws IOException {
        new EmbeddedLauncher().restore(snapshot, flags);
    }
}
