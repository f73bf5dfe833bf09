package dev.binnacle.distribution;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Makes a small Java runtime with {@code jlink}.
 *
 * @param jdk has the modules, for the processor of the target system
 * @param linker the JDK whose {@code jlink} runs on this machine
 */
record JavaRuntime(Path jdk, Path linker) {
    /** From this release on, a JDK can store compiled methods and linked classes in a cache (JEP 514, 515). */
    private static final int AOT_CACHE_RELEASE = 25;
    /** Where Debian and Red Hat install JDKs. */
    private static final String SYSTEM_JDKS = "usr/lib/jvm";

    private static final String MODULES = "java.base,java.compiler,java.instrument,java.logging,java.management,"
            + "java.naming,java.security.jgss,java.sql,java.xml,jdk.crypto.ec,jdk.jfr,jdk.management,"
            + "jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs";

    /** For this machine: the JDK of the build, unless a newer one that supports AOT caches is installed. */
    static JavaRuntime of(TargetSystem system) throws IOException {
        Path own = Path.of(System.getProperty("java.home"));
        int ownRelease = Runtime.version().feature();
        if (system.isBuildMachine()) {
            Path jdk = ownRelease >= AOT_CACHE_RELEASE
                    ? own
                    : newestJdk(system, release -> release >= AOT_CACHE_RELEASE).orElse(own);
            return new JavaRuntime(jdk, jdk);
        }
        Path jdk = newestJdk(system, release -> release == ownRelease)
                .orElseThrow(() -> new IOException(system.root().resolve(SYSTEM_JDKS) + " has no JDK " + ownRelease
                        + ", the release that runs this build"));
        return new JavaRuntime(jdk, own);
    }

    private static Optional<Path> newestJdk(TargetSystem system, IntPredicate isSuitableRelease) throws IOException {
        Path folder = system.root().resolve(SYSTEM_JDKS);
        try (Stream<Path> jdks = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return jdks.filter(jdk -> Files.isExecutable(jdk.resolve("bin/jlink")))
                    .filter(jdk -> isSuitableRelease.test(release(jdk)))
                    .max(Comparator.comparingInt(JavaRuntime::release).thenComparing(Comparator.naturalOrder()));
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

    boolean supportsAotCache() {
        return release(jdk) >= AOT_CACHE_RELEASE;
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
