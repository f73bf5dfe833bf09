package dev.binnacle.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The checks that were chosen for a run and have not passed since, each with the seed of that run. A check is entered
 * before the run begins, so an interrupted run leaves all that it has not finished.
 */
final class Ledger {
    private final Path file;
    private final Map<String, String> seedsByCheck = new TreeMap<>();

    Ledger(Path logs) throws IOException {
        file = logs.resolve("not-passed.txt");
        for (String line : exists() ? Files.readAllLines(file) : List.<String>of()) {
            String[] words = line.split(" ", 2);
            seedsByCheck.put(words[0], words.length > 1 ? words[1] : "");
        }
    }

    /** Whether any run has begun here. */
    boolean exists() {
        return Files.exists(file);
    }

    boolean has(Check check) {
        return seedsByCheck.containsKey(check.name());
    }

    String seedOf(Check check) {
        return seedsByCheck.getOrDefault(check.name(), "");
    }

    void enter(List<Check> checks, String seed) throws IOException {
        checks.forEach(check -> seedsByCheck.put(check.name(), seed));
        save();
    }

    void remove(Check check) throws IOException {
        seedsByCheck.remove(check.name());
        save();
    }

    private void save() throws IOException {
        Files.write(
                file,
                seedsByCheck.entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .toList());
    }
}
