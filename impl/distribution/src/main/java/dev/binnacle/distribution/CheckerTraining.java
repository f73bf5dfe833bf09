package dev.binnacle.distribution;

import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives {@code check} an AOT cache of its own. The member's lacks its classes, and takes long to load. */
final class CheckerTraining {
    /** The histories of the tests cover every format, model and result. */
    private static final String HISTORIES = "linearizability-checker/src/test/resources/dev/binnacle/checker/histories";

    private CheckerTraining() {}

    static void createCache(ApplicationFolder application, Path repository) throws IOException, InterruptedException {
        Path cache = application.root().resolve("lib/checker.aot");
        List<String> command = new ArrayList<>(List.of(application.launcher().toString(), "check"));
        try (Stream<Path> files = Files.walk(repository.resolve(HISTORIES))) {
            files.map(Path::toString)
                    .filter(name -> name.matches(".*\\.(log|edn|txt|jsonl)"))
                    .sorted()
                    .forEach(command::add);
        }
        Path reports = Files.createTempDirectory("binnacle-training");
        try {
            ProcessBuilder check = ManagedProcess.builderOf(command).redirectErrorStream(true);
            // The profiles of small histories would say nothing about large ones.
            String options = "-XX:AOTCacheOutput=" + cache + " -XX:-AOTRecordTraining -Djava.io.tmpdir=" + reports;
            check.environment().put("BINNACLE_JAVA_OPTS", options);
            Process process = check.start();
            String output = process.inputReader().readAllAsString();
            process.waitFor(); // the exit code is the verdict
            if (!Files.exists(cache)) {
                throw new IOException("the checker created no AOT cache: " + output);
            }
        } finally {
            Directories.delete(reports);
        }
    }
}
