package dev.binnacle.testing.server;

import dev.binnacle.cli.Main;
import dev.binnacle.node.config.ConfigException;
import dev.binnacle.node.config.ConfigLoader;
import dev.binnacle.node.config.FlagOptions;
import dev.binnacle.node.config.MemberConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Runs members of Binnacle in this JVM. */
public final class EmbeddedLauncher implements Launcher {
    private final AtomicLong clockOffsetNs = new AtomicLong();

    public EmbeddedLauncher() {
        JdkInternals.open();
    }

    @Override
    public RunningServer launch(List<String> flags) {
        try {
            return launch(ConfigLoader.load(FlagOptions.parse(flags.toArray(String[]::new)), Map.of())
                    .config());
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    public RunningServer launch(MemberConfig config) {
        return EmbeddedServer.start(config, () -> System.nanoTime() + clockOffsetNs.get());
    }

    @Override
    public void restore(Path snapshot, List<String> flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("restore", snapshot.toString()));
        arguments.addAll(flags);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        if (Main.run(arguments.toArray(String[]::new), out, out) != 0) {
            throw new IOException(output.toString(StandardCharsets.UTF_8).strip());
        }
    }

    @Override
    public boolean advanceClock(Duration duration) {
        clockOffsetNs.addAndGet(duration.toNanos());
        return true;
    }
}
