package dev.binnacle.reports.run;

import dev.binnacle.reports.json.MayBeAbsent;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The systems and the machine of a run.
 *
 * @param systems the clusters; exactly one in a campaign
 * @param backend the kind of environment for the members: testcontainers, netns, proxy, simulation or processes
 * @param repeat the command that repeats the run
 * @param properties identify the machine and the build, such as commit, jdk, kernel, cpu and cores
 */
public record RunEnvironment(
        List<TestedSystem> systems,
        String backend,
        List<CapabilityStatus> capabilities,
        String repeat,
        Map<String, String> properties) {
    private static final List<String> BACKENDS = List.of("testcontainers", "netns", "proxy", "simulation", "processes");

    /**
     * Whether a kind of fault was available.
     *
     * @param reason may be empty if it was
     */
    public record CapabilityStatus(
            String name, boolean isAvailable, @MayBeAbsent String reason) {}

    public RunEnvironment {
        systems = List.copyOf(systems);
        capabilities = List.copyOf(capabilities);
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        UniqueNames.requireUnique(
                "system", systems.stream().map(TestedSystem::name).toList());
        if (systems.isEmpty()) {
            throw new IllegalArgumentException("\"systems\" is empty; at least one system is required");
        }
        if (!BACKENDS.contains(backend)) {
            throw new IllegalArgumentException("\"backend\" is \"" + backend + "\"; expected one of " + BACKENDS);
        }
    }

    /**
     * Returns the system with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public TestedSystem system(String name) {
        return systems.stream()
                .filter(system -> system.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("run.json has no system \"" + name + "\""));
    }
}
