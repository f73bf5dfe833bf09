package dev.binnacle.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The short campaign for every change. It contains each workload and nearly each fault. */
final class SmokeCampaign {
    static final List<String> SCENARIO_NAMES = List.of(
            "kills",
            "partitions",
            "pauses",
            "bad-links",
            "leases-and-locks",
            "operations",
            "disks",
            "membership",
            "pressure",
            "damage");

    private SmokeCampaign() {}

    static List<PlannedRun> runs() throws IOException {
        List<PlannedRun> runs = new ArrayList<>();
        for (String name : SCENARIO_NAMES) {
            runs.add(PlannedRun.bundled("smoke", name, runs.size() + 1));
        }
        return runs;
    }
}
