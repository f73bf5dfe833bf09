package dev.binnacle.faults;

import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.HostCapabilities;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;

/** Prints the backends and the faults that are available on this machine, and the reason for each that is not. */
final class DoctorCommand {
    private final PrintStream out;

    DoctorCommand(PrintStream out) {
        this.out = out;
    }

    void execute() throws IOException {
        out.println(HostCapabilities.describe());
        for (String backend : TestEnvironment.BACKENDS) {
            if (backend.equals("auto")) {
                continue;
            }
            String unavailableReason = TestEnvironment.unavailableReason(backend);
            out.println();
            out.println("backend " + backend + ": "
                    + (unavailableReason.isEmpty() ? "available" : "not available: " + unavailableReason));
            if (unavailableReason.isEmpty() && !backend.equals(TestEnvironment.SIMULATION)) {
                printCapabilities(backend);
            }
        }
        out.println();
        out.println("--backend auto selects the first available one that can run the scenarios");
    }

    private void printCapabilities(String backend) {
        Map<Capability, String> missing = TestEnvironment.missingCapabilities(backend);
        for (Capability each : Capability.values()) {
            String reason = missing.get(each);
            out.printf(
                    "  %s %-11s %s%n",
                    reason == null ? "yes" : "no ",
                    each.displayName(),
                    reason == null ? each.description() : each.description() + ": " + reason);
        }
    }
}
