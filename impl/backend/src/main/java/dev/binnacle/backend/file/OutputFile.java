package dev.binnacle.backend.file;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that a command writes. It appears whole or not at all, and only its owner may read it. */
public final class OutputFile {
    private OutputFile() {}

    public interface Contents {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Creates or replaces the file durably. If root runs the command, the owner of the directory gets the file. */
    public static void write(Path file, Contents contents) throws IOException {
        Path directory = file.toAbsolutePath().resolveSibling("");
        // A fixed name could be that of an operator's file, or of the command's input.
        Path unfinished = Files.createTempFile(directory, file.getFileName() + ".", ".part");
        unfinished.toFile().deleteOnExit();
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished))) {
                contents.writeTo(out);
            }
            DurableFiles.DISK.force(unfinished);
            FileOwner.of(directory).give(unfinished);
            DurableFiles.DISK.rename(unfinished, file);
            if (Files.isReadable(directory)) {
                DurableFiles.DISK.forceDirectory(directory);
            }
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
