package dev.binnacle.recovery;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.backup.read.Verifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An empty database in a private folder, which is deleted after its use, also if the command is interrupted. */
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
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new IOException(parent + " is no directory that you may write to");
        }
        Path folder = Files.createTempDirectory(parent, "binnacle-scratch-");
        Thread cleanUp = new Thread(() -> deleteQuietly(folder));
        Runtime.getRuntime().addShutdownHook(cleanUp);
        try (RocksBackend backend = RocksBackend.open(folder.resolve("kv"), CONFIG)) {
            return use.apply(backend);
        } catch (BackendException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            DurableFiles.deleteTree(folder);
            Runtime.getRuntime().removeShutdownHook(cleanUp);
        }
    }

    private static void deleteQuietly(Path folder) {
        try {
            DurableFiles.deleteTree(folder);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("cannot delete " + folder + ": " + e.getMessage());
        }
    }
}
