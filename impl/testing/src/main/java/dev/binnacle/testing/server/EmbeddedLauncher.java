package dev.binnacle.testing.server;

import dev.binnacle.backupcommands.RestoreCommand;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.FlagOptions;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Runs members of Binnacle in this JVM. */
public final class EmbeddedLauncher implements Launcher {
    private final AtomicLong clockOffsetNs = new AtomicLong();

    public EmbeddedLauncher() {
        JdkInternals.open();
    }

    private static MemberConfig config(List<String> flags) {
        try {
            return ConfigLoader.load(FlagOptions.parse(flags.toArray(String[]::new)), Map.of())
                    .config();
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public RunningServer launch(List<String> flags) {
        return launch(config(flags));
    }

    public RunningServer launch(MemberConfig config) {
        return EmbeddedServer.start(config, () -> System.nanoTime() + clockOffsetNs.get());
    }

    @Override
    public void restore(Path snapshot, List<String> flags) throws IOException {
        try {
            RestoreCommand.restoreFile(snapshot, config(flags));
        } catch (StartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean advanceClock(Duration duration) {
        clockOffsetNs.addAndGet(duration.toNanos());
        return true;
    }
}
