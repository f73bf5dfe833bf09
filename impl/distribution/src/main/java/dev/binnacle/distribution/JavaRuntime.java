package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a small Java runtime with {@code jlink} of the newest suitable JDK on this machine. */
final class JavaRuntime {
    /** From this release on, a JDK can store compiled methods and linked classes in a cache (JEP 514, 515). */
    private static final int AOT_CACHE_RELEASE = 25;
    /** Where Debian and Red Hat install JDKs. */
    private static final Path SYSTEM_JDKS = Path.of("/usr/lib/jvm");

    private static final String MODULES = "java.base,java.compiler,java.instrument,java.logging,java.management,"
            + "java.naming,java.security.jgss,java.sql,java.xml,jdk.crypto.ec,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,"
            + "jdk.unsupported,jdk.zipfs";

    private JavaRuntime() {}

    /** The JDK of the build, unless a newer one that supports AOT caches is installed. */
    private static Path jdk() throws IOException {
        Path own = Path.of(System.getProperty("java.home"));
        if (Runtime.version().feature() >= AOT_CACHE_RELEASE || !Files.isDirectory(SYSTEM_JDKS)) {
            return own;
        }
        try (Stream<Path> jdks = Files.list(SYSTEM_JDKS)) {
            Optional<Path> newer = jdks.filter(jdk -> Files.isExecutable(jdk.resolve("bin/jlink")))
                    .filter(jdk -> release(jdk) >= AOT_CACHE_RELEASE)
                    .max(Comparator.comparingInt(JavaRuntime::release).thenComparing(Comparator.naturalOrder()));
            return newer.orElse(own);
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

    static boolean supportsAotCache() throws IOException {
        return release(jdk()) >= AOT_CACHE_RELEASE;
    }

    static void link(Path runtime) throws IOException {
        ProcessOutput.of(List.of(
                jdk().resolve("bin/jlink").toString(),
                "--add-modules",
                MODULES,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                runtime.toString()));
    }
}
