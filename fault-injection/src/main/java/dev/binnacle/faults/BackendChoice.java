package dev.binnacle.faults;

import dev.binnacle.faults.injection.BackupTargetFault;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.harness.host.Capability;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Chooses the backend for {@code --backend auto}, and refuses a named one that cannot run the scenarios. */
final class BackendChoice {
    private static final List<String> WITH_PROCESSES = List.of("testcontainers", "netns", "proxy");

    /** The runs of a campaign in the environment for which they were planned. */
    record Choice(TestEnvironment environment, List<PlannedRun> runs) {
        private long skippedFaultCount() {
            Set<Capability> available = TestEnvironment.availableCapabilities(environment.missingCapabilities());
            return runs.stream()
                    .flatMap(run -> run.scenario().faults().stream())
                    .filter(fault -> !available.containsAll(FaultParser.requiredCapabilities(fault.words())))
                    .count();
        }

        /** Why the backend cannot run the scenarios at all; empty if it can. */
        private String obstacle() {
            if (!environment.backend().equals("testcontainers")) {
                return "";
            }
            if (runs.stream().anyMatch(run -> !run.scenario().neighbours().isEmpty())) {
                return "generated clients need the backend netns or proxy";
            }
            if (environment.system().store() != null || environment.previous() != null) {
                return (environment.previous() == null ? "--store" : "--previous")
                        + " needs the backend netns or proxy";
            }
            return runs.stream().anyMatch(run -> run.scenario().hasFault(BackupTargetFault.NAME))
                    ? "--backup and the fault " + BackupTargetFault.NAME + " need the backend netns or proxy"
                    : "";
        }
    }

    /** Plans the campaign for a backend. */
    interface Planner {
        Choice plan(String backend) throws IOException;
    }

    private BackendChoice() {}

    /**
     * Of the backends that can run the scenarios, {@code auto} takes the first that skips the fewest of their faults.
     *
     * @param unavailableReason of a backend on this machine; empty if it is available
     */
    static Choice choose(String requested, UnaryOperator<String> unavailableReason, Planner planner)
            throws IOException {
        boolean isAuto = requested.equals("auto");
        Choice best = null;
        for (String backend : isAuto ? WITH_PROCESSES : List.of(requested)) {
            Choice choice = planner.plan(backend);
            if (!isAuto && !choice.obstacle().isEmpty()) {
                throw new IllegalArgumentException(choice.obstacle());
            }
            boolean isBetter = best == null || choice.skippedFaultCount() < best.skippedFaultCount();
            if (choice.obstacle().isEmpty() && isBetter) {
                String reason = unavailableReason.apply(backend);
                if (!isAuto && !reason.isEmpty()) {
                    throw new IOException("backend " + backend + " is not available here: " + reason);
                }
                best = reason.isEmpty() ? choice : best;
            }
        }
        if (best == null) {
            throw new IOException("no backend is available; binnacle campaign doctor shows the reasons");
        }
        return best;
    }
}
