package dev.binnacle.faults.bench;

import dev.binnacle.cli.Main;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The machine and the build that are measured. */
final class BenchEnvironment {
    /** Names the repository, so that sources which were unpacked inside another one do not get its commit. */
    private static final String COMMIT_SCRIPT = """
            exec 2>/dev/null
            export GIT_DIR=.git
            commit=$(git rev-parse --short HEAD)
            sources=(impl .mvn pom.xml binnacle)
            edits=$(git diff --no-ext-diff --binary HEAD -- "${sources[@]}"
                git ls-files -z --others --exclude-standard -- "${sources[@]}" | xargs -0 -r sha256sum)
            echo "$commit${edits:+-edited-$(sha256sum <<<"$edits" | cut -c 1-8)}"
            """;

    private BenchEnvironment() {}

    /** The command line as typed, as far as the operating system provides it. */
    static String commandLine(String command) {
        String[] arguments = ProcessHandle.current().info().arguments().orElse(new String[0]);
        StringBuilder line = new StringBuilder(Checkout.commandName() + " " + command);
        boolean isAfterMainClass = false;
        for (String argument : arguments) {
            if (isAfterMainClass && !argument.equals(command)) {
                line.append(' ').append(Shell.quote(argument));
            }
            isAfterMainClass |= argument.equals(Main.class.getName());
        }
        return line.toString();
    }

    /** Properties that identify the machine and the build. */
    static Map<String, String> environment(Path checkout, Delays delays, ClusterLayout layout) {
        Map<String, String> environment = new LinkedHashMap<>();
        if (!Checkout.isArchive()) {
            environment.put("commit", commit(checkout));
        }
        environment.put("JDK of the clients", System.getProperty("java.vm.name") + " " + Runtime.version());
        environment.put("kernel", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        environment.put("cpu", processorName());
        environment.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
        environment.put(
                "load",
                "from this machine, to " + (layout.loadsFollower() ? "a follower" : "the leader")
                        + "; Kubernetes' traffic to all members");
        if (!layout.equals(ClusterLayout.USUAL)) {
            environment.put(ClusterLayout.PROPERTY, layout.text());
        }
        if (!delays.equals(Delays.NONE)) {
            environment.put(Delays.PROPERTY, delays.text());
        }
        return environment;
    }

    /**
     * The commit of a checkout. If the member's sources are edited, a hash of the edits follows, so that two variations
     * of one commit have different names.
     */
    static String commit(Path checkout) {
        try {
            return Shell.script("cd " + Shell.quote(checkout.toString()) + "\n" + COMMIT_SCRIPT);
        } catch (IOException e) {
            return "unknown";
        }
    }

    private static String processorName() {
        try {
            return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                    .filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(System.getProperty("os.arch"));
        } catch (IOException e) {
            return System.getProperty("os.arch");
        }
    }
}
