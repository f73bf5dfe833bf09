package dev.binnacle.datadir.disk;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private folder, which is deleted after its use, also if the command is interrupted. */
public final class ScratchFolder implements Closeable {
    private final Path path;
    private final Thread cleanUp = new Thread(this::deleteQuietly);

    public ScratchFolder(Path parent) throws IOException {
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new IOException(parent + " is no directory that you may write to");
        }
        path = Files.createTempDirectory(parent, "binnacle-scratch-");
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        DurableFiles.deleteTree(path);
        Runtime.getRuntime().removeShutdownHook(cleanUp);
    }

    private void deleteQuietly() {
        try {
            DurableFiles.deleteTree(path);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("cannot delete " + path + ": " + e.getMessage());
        }
    }
}
