package dev.binnacle.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Results by name, each saved at once as a line of a file, so that an interrupted run can go on. */
final class ResultFile {
    interface Computation {
        String compute() throws IOException;
    }

    private final Path file;
    private final Map<String, String> results = new ConcurrentHashMap<>();

    ResultFile(Path file) throws IOException {
        this.file = file;
        String text = Files.exists(file) ? Files.readString(file) : "";
        String wholeLines = text.substring(0, text.lastIndexOf('\n') + 1);
        if (!wholeLines.equals(text)) {
            Files.writeString(file, wholeLines);
        }
        wholeLines.lines().map(line -> line.split("\t", 2)).forEach(fields -> results.put(fields[0], fields[1]));
    }

    /** Several threads may compute the results of different names at once. */
    String computeIfAbsent(String name, Computation computation) throws IOException {
        String result = results.get(name);
        if (result == null) {
            result = computation.compute();
            save(name, result);
        }
        return result;
    }

    private synchronized void save(String name, String result) throws IOException {
        Files.writeString(file, name + "\t" + result + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        results.put(name, result);
    }
}
