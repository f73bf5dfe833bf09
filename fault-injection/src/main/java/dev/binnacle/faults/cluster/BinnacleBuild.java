package dev.binnacle.faults.cluster;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A checkout or archive with a built member, and the command to start it. The command is the one of the launcher,
 * without its check for changed sources: that takes time, and would rebuild the member if a source changed during a
 * run.
 *
 * @param jar of the member
 * @param version of the project; {@code --version} prints the etcd version that Binnacle is compatible with
 */
public record BinnacleBuild(Path root, Path jar, String version) {
    private static final Pattern JAR = Pattern.compile("binnacle-server-([0-9.]+(?:-[0-9A-Za-z.]+)?)\\.jar");

    /** Builds the member if necessary. */
    public static BinnacleBuild build(Path root) throws IOException {
        if (!Files.isExecutable(launcher(root))) {
            throw new IOException(
                    root + " is neither a checkout nor an unpacked archive of Binnacle: it has no launcher");
        }
        Shell.runLong(launcher(root).toString(), "server", "--version");
        Path target = root.resolve(isArchive(root) ? "lib" : "impl/server/target");
        try (Stream<Path> files = Files.list(target)) {
            for (Path file : files.toList()) {
                Matcher jar = JAR.matcher(String.valueOf(file.getFileName()));
                if (jar.matches()) {
                    return new BinnacleBuild(root, file, jar.group(1));
                }
            }
        }
        throw new IOException("no jar of the member in " + target);
    }

    /** Returns the command before the member's flags, for the JDK of this process. */
    public List<String> command(List<String> javaOptions) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + root.resolve(isArchive(root) ? "lib/java.args" : ".mvn/member.args"));
        Path cacheArguments = jar.resolveSibling("java-" + Runtime.version().feature() + ".args");
        if (Files.exists(cacheArguments)) {
            command.add("@" + cacheArguments);
        }
        String classPath = jar + ":" + jar.resolveSibling("lib") + "/*";
        if (isArchive(root)) {
            classPath = jar.resolveSibling("binnacle.jar").toString();
            command.add("-Djava.library.path=" + jar.resolveSibling("native"));
        }
        if (javaOptions.contains("-XX:+UseSerialGC")) { // the JVM would refuse a second one from JAVA_TOOL_OPTIONS
            command.addAll(List.of("-XX:-UseG1GC", "-XX:-UseParallelGC", "-XX:-UseZGC", "-XX:-UseShenandoahGC"));
        }
        command.addAll(javaOptions);
        command.addAll(List.of("-cp", classPath, "dev.binnacle.server.MemberProcess", "server"));
        return command;
    }

    /**
     * As {@link #command}, with the options and variables that the launcher would choose in a container of this size.
     */
    List<String> commandWithMemory(int memoryMib) {
        String script = """
                . "$0"
                find_memory_limit() { limit_mib=%1$s; }
                java=$1 BINNACLE_JAVA_OPTS=
                shift
                choose_jvm_options "$@"
                exec "$java" -XX:MaxRAM=%1$sm $jvm_options "$@"
                """.formatted(memoryMib);
        return Stream.concat(Stream.of("sh", "-c", script, optionsScript()), command(List.of()).stream())
                .toList();
    }

    /** The options that the launcher gives a new member. They are chosen here, because a container has no shell. */
    List<String> launcherOptions() throws IOException {
        String script = ". \"$0\"; BINNACLE_JAVA_OPTS=; choose_jvm_options; echo $jvm_options";
        return List.of(Shell.run("sh", "-c", script, optionsScript()).strip().split(" ", -1));
    }

    private String optionsScript() {
        return root.resolve((isArchive(root) ? "" : "impl/distribution/src/main/package/") + "lib/jvm-options.sh")
                .toString();
    }

    private static boolean isArchive(Path root) {
        return Files.exists(root.resolve("lib/java.args"));
    }

    private static Path launcher(Path root) {
        return root.resolve(isArchive(root) ? "bin/binnacle" : "binnacle");
    }
}
