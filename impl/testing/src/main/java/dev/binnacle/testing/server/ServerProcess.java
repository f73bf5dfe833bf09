package dev.binnacle.testing.server;

import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.ProcessExit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;

/** A member in its own process. */
public class ServerProcess extends RunningServer {
    /** Binnacle's launchers read it, and etcd ignores it. */
    static final String OPTIONS_VARIABLE = "BINNACLE_JAVA_OPTS";

    /** A member of a test ends before the C2 compiler has saved as much time as it takes. */
    static final String SHORT_LIFE_OPTIONS = "-XX:TieredStopAtLevel=1";

    private final Process process;

    /** Starts the command with the flags, and without the {@code ETCD_} variables of this process. */
    @SuppressWarnings("this-escape") // the reader uses no field of a subclass
    public ServerProcess(List<String> command, List<String> flags) {
        ProcessBuilder builder = ManagedProcess.builderOf(command);
        builder.command().addAll(flags);
        builder.environment().merge(OPTIONS_VARIABLE, SHORT_LIFE_OPTIONS, (given, own) -> own + " " + given);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        Thread.ofPlatform().daemon().name("output of " + process.pid()).start(this::readOutput);
    }

    private void readOutput() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(this::onLogLine);
        } catch (IOException | UncheckedIOException e) {
            onLogLine("cannot read the rest of the output: " + e.getMessage());
        }
        onExit(ProcessExit.await(process));
    }

    @Override
    void signalEnd(boolean isGraceful) {
        ProcessHandle handle = process.toHandle(); // Process.destroy would lose the end of the output
        if (isGraceful) {
            handle.destroy();
        } else {
            handle.descendants().forEach(ProcessHandle::destroyForcibly);
            handle.destroyForcibly();
        }
    }

    @Override
    public OptionalLong pid() {
        return OptionalLong.of(process.pid());
    }
}
