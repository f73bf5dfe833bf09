package dev.binnacle.faults;

import dev.binnacle.faults.cluster.ClusterBackend;
import dev.binnacle.faults.cluster.ContainerBackend;
import dev.binnacle.faults.cluster.NetnsBackend;
import dev.binnacle.faults.cluster.ProxyBackend;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The system under test and the backend that runs its members.
 *
 * @param backend its name; never {@code auto}
 * @param checkout the directory that contains the launcher
 * @param previous the build with which the members begin; null if the campaign has only one
 * @param memoryMib what a member may take; 0 if there is no limit
 * @param warmUpNs the time for each step in a rehearsal of the generated clients; 0 if there is none
 */
record TestEnvironment(
        SystemUnderTest system,
        String backend,
        Path checkout,
        @Nullable PreviousBuild previous,
        int memoryMib,
        long warmUpNs) {
    /** @param root of its checkout or archive */
    record PreviousBuild(Path root, SystemUnderTest system) {}

    TestEnvironment(SystemUnderTest system, String backend, Path checkout) {
        this(system, backend, checkout, null, 0, 0);
    }

    /** The launchers run {@code simulate} for this backend, unless the options ask for more than it can do. */
    static final String SIMULATION = "simulation";

    /** The values of {@code --backend}; {@code auto} is left to {@link BackendChoice}. */
    static final List<String> BACKENDS = List.of("auto", "testcontainers", "netns", "proxy", SIMULATION);

    /** Returns the reason why a backend is not available, or an empty string. */
    static String unavailableReason(String backend) {
        if (Checkout.isArchive() && backend.equals("testcontainers")) {
            return "it needs a checkout";
        }
        return switch (backend) {
            case "testcontainers" -> ContainerBackend.unavailableReason();
            case "netns" -> NetnsBackend.unavailableReason();
            case "proxy" -> ProxyBackend.unavailableReason();
            case SIMULATION -> "";
            default -> throw new IllegalArgumentException("there is no backend '" + backend + "'");
        };
    }

    /** Creates the backend for a reserved cluster. */
    ClusterBackend open(ClusterReservation reservation, long seed) throws IOException {
        return switch (backend) {
            case "testcontainers" -> new ContainerBackend(reservation, system);
            case "netns" -> new NetnsBackend(reservation);
            case "proxy" -> new ProxyBackend(seed);
            default -> throw new IllegalArgumentException("backend '" + backend + "' has no member processes");
        };
    }

    /** The capabilities that a backend lacks for any system, with the reasons. */
    static Map<Capability, String> missingCapabilities(String backend) {
        return switch (backend) {
            case "proxy" -> ProxyBackend.missingCapabilities();
            default -> HostCapabilities.missingCapabilities();
        };
    }

    /** The capabilities that this system lacks on this backend, with the reasons. */
    Map<Capability, String> missingCapabilities() {
        Map<Capability, String> missing = missingCapabilities(backend);
        missing.putAll(system.missing());
        return missing;
    }

    /** The command that repeats a run in this environment, without its scenario. */
    String repeatCommand() {
        StringBuilder command = new StringBuilder(Checkout.commandName() + " campaign ");
        StoreFile store = system.store();
        if (store != null) {
            command.append("--store ").append(Shell.quote(store.path().toString()));
        } else {
            command.append(
                    system.name().equals("etcd")
                            ? "--etcd " + Shell.quote(system.command().get(0))
                            : "--system " + system.name());
        }
        if (previous != null) {
            command.append(" --previous ").append(Shell.quote(previous.root().toString()));
        }
        if (memoryMib > 0) {
            command.append(" --memory ").append(memoryMib);
        } else if (system.hasPackagedJvm()) {
            command.append(" --packaged-jvm");
        }
        if (warmUpNs > 0) {
            command.append(" --warm-up ").append(warmUpNs / 1_000_000).append("ms");
        }
        command.append(" --backend ").append(backend);
        system.extraFlags().forEach(flag -> command.append(" --member-flag ").append(Shell.quote(flag)));
        return command.toString();
    }

    static Set<Capability> availableCapabilities(Map<Capability, String> missing) {
        Set<Capability> possible = EnumSet.allOf(Capability.class);
        possible.removeAll(missing.keySet());
        return possible;
    }
}
