package dev.binnacle.faults.cluster;

import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The system under test and the command that starts its members.
 *
 * @param name {@code binnacle}, {@code etcd}, or that of the store file
 * @param version as printed by the system
 * @param command everything before the flags of the member
 * @param files the files that the command needs, besides a Java runtime
 * @param extraFlags additional flags for every member
 * @param missing unavailable capabilities with the reasons
 * @param store starts the members in place of the command; null for a system that takes etcd's flags
 */
public record SystemUnderTest(
        String name,
        String version,
        List<String> command,
        List<Path> files,
        List<String> extraFlags,
        Map<Capability, String> missing,
        @Nullable StoreFile store) {
    public static final Path DEBIAN_ETCD = Path.of("/usr/bin/etcd");

    private static final String WITHOUT_C2 = "-XX:TieredStopAtLevel=1";

    public SystemUnderTest {
        command = List.copyOf(command);
        files = List.copyOf(files);
        extraFlags = List.copyOf(extraFlags);
        missing = Map.copyOf(missing);
    }

    /** A system that takes etcd's flags. */
    public SystemUnderTest(
            String name,
            String version,
            List<String> command,
            List<Path> files,
            List<String> extraFlags,
            Map<Capability, String> missing) {
        this(name, version, command, files, extraFlags, missing, null);
    }

    /** @param hasProxies whether the backend puts a proxy before each peer port */
    public static SystemUnderTest of(StoreFile store, List<String> extraFlags, boolean hasProxies) {
        return new SystemUnderTest(
                store.name(),
                store.version(),
                List.of(store.start().text()),
                List.of(),
                extraFlags,
                store.missingCapabilities(hasProxies),
                store);
    }

    public StoreApi api() {
        return store == null ? StoreApi.ETCD : store.api();
    }

    /** The Binnacle of a checkout or of an unpacked archive. */
    public static SystemUnderTest binnacle(Path root, List<String> extraFlags) throws IOException {
        // Members run for about a minute on few shared processors, where the C2 compiler costs more than it saves.
        List<String> options = List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", WITHOUT_C2);
        return binnacle(BinnacleBuild.build(root), options, extraFlags);
    }

    /** As {@link #binnacle(Path, List)}, with the options that its launcher gives the JVM on this machine. */
    public static SystemUnderTest packagedBinnacle(Path root, List<String> extraFlags) throws IOException {
        BinnacleBuild build = BinnacleBuild.build(root);
        return binnacle(build, build.launcherOptions(), extraFlags);
    }

    private static SystemUnderTest binnacle(BinnacleBuild build, List<String> javaOptions, List<String> extraFlags) {
        List<String> command = new ArrayList<>(build.command(javaOptions));
        command.add("--snapshot-catchup-entries=100"); // a member that was away for seconds needs a snapshot
        List<Path> files = List.of(build.root().resolve(".mvn"), build.root().resolve("impl/server/target"));
        return new SystemUnderTest("binnacle", build.version(), command, files, extraFlags, Map.of());
    }

    /** Whether this is Binnacle with the options of its launcher. */
    public boolean hasPackagedJvm() {
        return name.equals("binnacle") && command.contains("-cp") && !command.contains(WITHOUT_C2);
    }

    /** Binnacle with its default flags, and with the JVM that its launcher chooses for this much memory. */
    public static SystemUnderTest binnacleWithMemory(Path root, List<String> extraFlags, int memoryMib)
            throws IOException {
        BinnacleBuild build = BinnacleBuild.build(root);
        return new SystemUnderTest(
                "binnacle", build.version(), build.commandWithMemory(memoryMib), List.of(), extraFlags, Map.of());
    }

    /** Any etcd. Go reads the clock without the C library, so libfaketime has no effect. */
    public static SystemUnderTest etcd(Path binary, List<String> extraFlags) throws IOException {
        if (!Files.isExecutable(binary)) {
            throw new IOException(binary + " is not an executable file: name an etcd binary with --etcd FILE"
                    + " (Debian: apt-get install etcd-server)");
        }
        String versionOutput = Shell.runLong(binary.toString(), "--version");
        Map<Capability, String> missing = new EnumMap<>(Capability.class);
        missing.put(Capability.CLOCKS, "libfaketime has no effect on programs written in Go");
        missing.put(Capability.HEAP, "programs written in Go have no hard limit for their heap");
        missing.put(Capability.MISHAPS, "etcd does not promise to recover from these faults");
        Path file = binary.toRealPath();
        return new SystemUnderTest(
                "etcd", firstVersion(versionOutput), List.of(file.toString()), List.of(file), extraFlags, missing);
    }

    /** Returns a copy with additional flags for every member. */
    public SystemUnderTest withExtraFlags(List<String> moreFlags) {
        List<String> flags = new ArrayList<>(extraFlags);
        flags.addAll(moreFlags);
        return new SystemUnderTest(name, version, command, files, flags, missing, store);
    }

    /**
     * Returns a copy with the flags of a scenario before its extra flags, which therefore take precedence. A flag
     * that an older etcd has only with the prefix {@code experimental-} gets this prefix.
     */
    public SystemUnderTest withScenarioFlags(List<String> scenarioFlags) throws IOException {
        boolean needsHelp = store == null && name.equals("etcd") && !scenarioFlags.isEmpty();
        String help = needsHelp ? Shell.run(command.get(0), "--help") : "";
        List<String> flags = new ArrayList<>();
        scenarioFlags.forEach(flag -> flags.add(spelledAsIn(help, flag)));
        flags.addAll(extraFlags);
        return new SystemUnderTest(name, version, command, files, flags, missing, store);
    }

    static String spelledAsIn(String help, String flag) {
        String flagName = flag.substring("--".length()).split("=", 2)[0];
        List<String> words = List.of(help.split("\\s+", -1));
        boolean isExperimental = !words.contains("--" + flagName) && words.contains("--experimental-" + flagName);
        return isExperimental ? "--experimental-" + flag.substring("--".length()) : flag;
    }

    /** Returns a copy that runs the program of another build, with the same flags. */
    SystemUnderTest withCommandOf(SystemUnderTest build) {
        return new SystemUnderTest(name, build.version, build.command, build.files, extraFlags, missing, store);
    }

    /** Returns a copy with another limit for the heap; see {@link Capability#HEAP}. */
    public SystemUnderTest withHeap(int sizeMegabytes) {
        List<String> limited = new ArrayList<>(command);
        if (limited.contains("-cp")) {
            limited.removeIf(word -> word.startsWith("-Xmx"));
            limited.add(limited.indexOf("-cp"), "-Xmx" + sizeMegabytes + "m");
        }
        return new SystemUnderTest(name, version, limited, files, extraFlags, missing, store);
    }

    /**
     * Whether writes through other members succeed while one stops. etcd drops those that reach a leader during its
     * transfer.
     */
    public boolean stopsWithoutFailedWrites() {
        return store == null && name.equals("binnacle");
    }

    /**
     * Whether the system promises that a failed minority costs its clients at most three election timeouts, and that a
     * member which lost data heals by itself.
     */
    public boolean promisesHealing() {
        return store == null && name.equals("binnacle");
    }

    /** The value of {@code --election-timeout} among the extra flags, or the default. */
    public long electionTimeoutMs() {
        Matcher flag = Pattern.compile("--election-timeout[= ](\\d+)").matcher(String.join(" ", extraFlags));
        return flag.find() ? Long.parseLong(flag.group(1)) : 1_000;
    }

    /**
     * Returns a copy whose members use the classes in a directory; used to run mutants.
     *
     * @param agent the jar of a Java agent that replaces the member's own classes, and gets the directory as its option
     */
    public SystemUnderTest withPatchedClasses(Path classes, Path agent) {
        int classPath = command.indexOf("-cp") + 1;
        if (classPath == 0) {
            throw new IllegalArgumentException(name + " is not a Java program");
        }
        List<String> patchedCommand = new ArrayList<>(command);
        patchedCommand.replaceAll(SystemUnderTest::withUnlinkedCache);
        patchedCommand.set(classPath, command.get(classPath) + ":" + classes); // for classes that are new
        patchedCommand.add(classPath - 1, "-javaagent:" + agent + "=" + classes);
        List<Path> patchedFiles = new ArrayList<>(files);
        patchedFiles.addAll(List.of(classes, agent));
        return new SystemUnderTest(name, version, patchedCommand, patchedFiles, extraFlags, missing, store);
    }

    /** Beside an agent, the JVM ignores the launcher's usual cache of classes. */
    private static String withUnlinkedCache(String argument) {
        String unlinked = argument.replaceFirst("^(@.*/java-\\d+)\\.args$", "$1-unlinked.args");
        return !unlinked.equals(argument) && Files.exists(Path.of(unlinked.substring(1))) ? unlinked : argument;
    }

    private static String firstVersion(String versionOutput) {
        return versionOutput
                .lines()
                .filter(line -> line.matches("etcd Version: .*"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(versionOutput.lines().findFirst().orElse("unknown"));
    }
}
