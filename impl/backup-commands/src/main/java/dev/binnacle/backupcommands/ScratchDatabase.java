package dev.binnacle.backupcommands;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.datadir.disk.ScratchFolder;
import dev.binnacle.statemachine.storage.BackendException;
import java.io.IOException;
import java.nio.file.Path;

/** An empty database in a {@link ScratchFolder}. */
record ScratchDatabase(Path parent) implements Verifier.Scratch {
    private static final BackendConfig CONFIG = new BackendConfig(100, 10_000, 60_000, 32L << 20, 16L << 20, 60_000);

    interface Use<T> {
        T apply(RocksBackend backend) throws IOException;
    }

    @Override
    public <T> T withDatabase(Verifier.Use<T> use) throws IOException {
        return withBackend(use::apply);
    }

    <T> T withBackend(Use<T> use) throws IOException {
        try (ScratchFolder folder = new ScratchFolder(parent);
                RocksBackend backend = RocksBackend.open(folder.path().resolve("kv"), CONFIG)) {
            return use.apply(backend);
        } catch (BackendException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
