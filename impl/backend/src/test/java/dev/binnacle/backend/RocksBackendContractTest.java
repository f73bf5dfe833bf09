package dev.binnacle.backend;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;

class RocksBackendContractTest extends DurableBackendContract {
    /** The small buffer makes the backend commit large entries in parts. */
    private static final BackendConfig CONFIG = new BackendConfig(0, 100, 3_600_000, 1 << 20, 1 << 20, 60_000);

    @TempDir
    Path directory;

    private final Map<String, CommitControl> disks = new HashMap<>();

    @Override
    protected DurableBackend open(String disk) {
        CommitControl control = CommitControl.allowing();
        disks.put(disk, control);
        return control.openBackend(directory.resolve(disk), CONFIG);
    }

    /** RocksDB keeps nothing that was not flushed. {@link CrashSystemTest} kills real processes. */
    @Override
    protected void crash(String disk, DurableBackend running) {
        Objects.requireNonNull(disks.get(disk)).failFromNowOn(new IllegalStateException("the power is off"));
        running.close();
    }
}
