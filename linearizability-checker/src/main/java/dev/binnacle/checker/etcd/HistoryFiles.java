package dev.binnacle.checker.etcd;

import dev.binnacle.history.History;
import dev.binnacle.history.HistoryReader;
import dev.binnacle.history.JepsenStore;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.history.input.InputFiles;
import dev.binnacle.history.input.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
        return read(file, Map.of());
    }

    /**
     * Like {@link #read(Path)}, as if the file had other names for some functions.
     *
     * @param newNames by the name in the file
     * @throws IllegalArgumentException if the file has no function with one of these names
     */
    public static History read(Path file, Map<String, String> newNames) throws IOException, MalformedHistoryException {
        return Files.isDirectory(file) ? readDirectory(file, newNames) : read(file, InputFiles.openRaw(file), newNames);
    }

    /**
     * Reads the content of a file from a stream, which it closes.
     *
     * @param file the name for messages and reports
     */
    public static History read(Path file, InputStream content) throws IOException, MalformedHistoryException {
        return read(file, content, Map.of());
    }

    private static History read(Path file, InputStream content, Map<String, String> newNames)
            throws IOException, MalformedHistoryException {
        try (InputStream in = HistoryReader.open(file, content)) {
            String head = HistoryReader.head(in);
            if (EtcdJsonLines.fits(head)) {
                return EtcdJsonLines.read(file, in).withRenamedFunctions(newNames);
            }
            return RobustnessDirectory.fits(head)
                    ? RobustnessDirectory.readFile(file, in).withRenamedFunctions(newNames)
                    : HistoryReader.read(file, in, newNames);
        } catch (UnreadableTextException e) {
            throw new MalformedHistoryException(file, e.line(), e);
        }
    }

    private static History readDirectory(Path directory, Map<String, String> newNames)
            throws IOException, MalformedHistoryException {
        if (RobustnessDirectory.isOne(directory)) {
            return RobustnessDirectory.read(directory).withRenamedFunctions(newNames);
        }
        Optional<Path> history = JepsenStore.findHistory(directory);
        if (history.isEmpty()) {
            throw new MalformedHistoryException(
                    directory,
                    0,
                    "no history in this directory: neither history.edn of a Jepsen run nor operations.json of etcd's"
                            + " robustness tests");
        }
        return read(history.get(), newNames);
    }
}
