package dev.binnacle.checker.etcd;

import dev.binnacle.history.History;
import dev.binnacle.history.HistoryReader;
import dev.binnacle.history.JepsenStore;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.history.input.InputFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a history from any file or directory that the checker knows, those of etcd included. */
public final class HistoryFiles {
    private HistoryFiles() {}

    /**
     * Reads a file, a run of Jepsen's {@code store} directory, or a directory of etcd's robustness tests; {@code -} is
     * the standard input. The file is read once, so it may be a pipe.
     *
     * @throws MalformedHistoryException if it has no history; the message says what it has instead
     */
    public static History read(Path file) throws IOException, MalformedHistoryException {
        if (Files.isDirectory(file)) {
            return readDirectory(file);
        }
        return read(file, InputFiles.openRaw(file));
    }

    /**
     * Reads the content of a file from a stream, which it closes.
     *
     * @param file the name for messages and reports
     */
    public static History read(Path file, InputStream content) throws IOException, MalformedHistoryException {
        try (InputStream in = HistoryReader.open(file, content)) {
            String head = HistoryReader.head(in);
            if (EtcdJsonLines.fits(head)) {
                return EtcdJsonLines.read(file, in);
            }
            return RobustnessDirectory.fits(head)
                    ? RobustnessDirectory.readFile(file, in)
                    : HistoryReader.read(file, in);
        }
    }

    private static History readDirectory(Path directory) throws IOException, MalformedHistoryException {
        if (RobustnessDirectory.isOne(directory)) {
            return RobustnessDirectory.read(directory);
        }
        Optional<Path> history = JepsenStore.findHistory(directory);
        if (history.isEmpty()) {
            throw new MalformedHistoryException(
                    directory,
                    0,
                    "no history in this directory: neither history.edn of a Jepsen run nor operations.json of etcd's"
                            + " robustness tests");
        }
        return read(history.get());
    }
}
