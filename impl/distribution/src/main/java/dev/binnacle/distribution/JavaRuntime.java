package dev.binnacle.distribution;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a small Java runtime with {@code jlink}.
 *
 * @param jdk has the modules, for the processor of the target system
 * @param linker the JDK whose {@code jlink} runs on this machine
 */
record JavaRuntime(Path jdk, Path linker) {
    /** Where Debian and Red Hat install JDKs. */
    private static final String SYSTEM_JDKS = "usr/lib/jvm";

    private static final String MODULES = "java.base,java.compiler,java.instrument,java.logging,java.management,"
            + "java.naming,java.security.jgss,java.sql,java.xml,jdk.jfr,jdk.management,"
            + "jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs";

    /** For another processor, {@code jlink} needs the modules of its own release. */
    static JavaRuntime of(TargetSystem system) throws IOException {
        Path own = Path.of(System.getProperty("java.home"));
        if (system.isBuildMachine()) {
            return new JavaRuntime(own, own);
        }
        int ownRelease = Runtime.version().feature();
        Path folder = system.root().resolve(SYSTEM_JDKS);
        try (Stream<Path> jdks = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return jdks.filter(jdk -> Files.isDirectory(jdk.resolve("jmods")) && release(jdk) == ownRelease)
                    .max(Comparator.naturalOrder())
                    .map(jdk -> new JavaRuntime(jdk, own))
                    .orElseThrow(() -> new IOException(
                            folder + " has no JDK " + ownRelease + " with jmods; that release runs this build"));
        }
    }

    /** The major version of a JDK, from its file {@code release}; 0 if it has none. */
    private static int release(Path jdk) {
        try (Stream<String> lines = Files.lines(jdk.resolve("release"))) {
            return lines.filter(line -> line.matches("JAVA_VERSION=\"\\d+.*"))
                    .map(line -> line.replaceAll("JAVA_VERSION=\"(\\d+).*", "$1"))
                    .mapToInt(Integer::parseInt)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    void link(Path runtime) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                linker.resolve("bin/jlink").toString(),
                "--add-modules=" + MODULES,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output=" + runtime));
        if (!jdk.equals(linker)) {
            command.add("--module-path=" + jdk.resolve("jmods"));
        }
        Shell.runLong(command);
    }
}
