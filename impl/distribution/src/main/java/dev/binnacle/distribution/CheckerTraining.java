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
        Path scratch = Files.createTempDirectory("binnacle-training");
        Path classes = scratch.resolve("classes");
        try {
            String output = run(command, "-XX:DumpLoadedClassList=" + classes + " -Djava.io.tmpdir=" + scratch);
            // Not -XX:AOTCacheOutput: JDK 25.0.3 would use that cache even after a jar has changed (JDK-8377932).
            output += run(
                    command.subList(0, 2),
                    "-Xshare:dump -XX:+AOTClassLinking -XX:SharedClassListFile=" + classes + " -XX:SharedArchiveFile="
                            + cache);
            if (!Files.exists(cache)) {
                throw new IOException("the checker created no AOT cache: " + output);
            }
        } finally {
            Directories.delete(scratch);
        }
    }

    private static String run(List<String> command, String javaOptions) throws IOException, InterruptedException {
        ProcessBuilder builder = ManagedProcess.builderOf(command).redirectErrorStream(true);
        builder.environment().put("BINNACLE_JAVA_OPTS", javaOptions);
        Process process = builder.start();
        String output = process.inputReader().readAllAsString();
        process.waitFor(); // the exit code is the verdict
        return output;
    }
}
