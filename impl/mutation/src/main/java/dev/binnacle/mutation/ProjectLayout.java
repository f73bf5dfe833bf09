package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.MutantWorker;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.launcher.Launcher;

/** Finds the sources and the class paths of a checkout. A type is the path of a class below {@code dev/binnacle}. */
public record ProjectLayout(Path root) {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    /** @param sourceSet {@code main} or {@code test} */
    public Path moduleOf(String sourceSet, String type) throws IOException {
        return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(module -> root.resolve(module.group(1)))
                .filter(module -> Files.exists(module.resolve(fileOf(sourceSet, type))))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no module has " + fileOf(sourceSet, type)));
    }

    public String sourceOf(String sourceSet, String type) throws IOException {
        return Files.readString(moduleOf(sourceSet, type).resolve(fileOf(sourceSet, type)));
    }

    private static String fileOf(String sourceSet, String type) {
        return "src/" + sourceSet + "/java/dev/binnacle/" + type + ".java";
    }

    public Path regressionScenario(String name) {
        return root.resolve("impl/simulation/src/test/resources/regressions/" + name + ".scenario");
    }

    /** What a worker needs to run the tests of a module. The build writes the list of its libraries. */
    public static String testClassPath(Path module) throws IOException {
        Path libraries = module.resolve("target/test-class-path.txt");
        if (!Files.exists(libraries)) {
            throw new IOException(libraries + " is missing; build with ./mvnw package -DskipTests");
        }
        return String.join(
                File.pathSeparator,
                module.resolve("target/test-classes").toString(),
                module.resolve("target/classes").toString(),
                Files.readString(libraries).strip(),
                locationOf(MutantWorker.class),
                locationOf(Launcher.class));
    }

    /** The optimizing compiler would compile much of the code again after each mutant. */
    public List<String> workerOptions(String classPath) {
        return List.of(
                "@" + root.resolve(".mvn/member.args"),
                "-ea",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=256m",
                "-Xms512m",
                "-Xmx2g",
                "-cp",
                classPath);
    }

    private static String locationOf(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
