package dev.binnacle.faults.checks;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists what a run has not put to the test, so that nobody takes its verdict for more than it is. */
public final class UnjudgedParts {
    private UnjudgedParts() {}

    /** Returns phrases that are the same in all runs that lack the same part. */
    public static List<String> ofFaults(
            List<FaultRecord> faultRecords, int memberCount, Map<Capability, String> missing) {
        List<FaultRecord.AffectedTargets> injected = faultRecords.stream()
                .filter(FaultRecord::isInjected)
                .map(FaultRecord::affected)
                .toList();
        List<String> parts = new ArrayList<>();
        if (injected.stream()
                .noneMatch(fault -> FaultKinds.losesUnsyncedData(fault.fault())
                        && fault.targets().size() >= memberCount)) {
            parts.add("durability, so a store that never syncs can pass ("
                    + (missing.containsKey(Capability.POWER_CUT)
                            ? "no power cut is possible: " + missing.get(Capability.POWER_CUT)
                            : "no power cut hit all members")
                    + ")");
        }
        if (memberCount == 1) {
            parts.add("replication (the cluster has one member)");
        } else if (injected.stream()
                .noneMatch(
                        fault -> fault.roles().contains("link") || fault.fault().equals("disconnect"))) {
            parts.add("faults of the network between members ("
                    + missing.getOrDefault(Capability.LINKS, "none was injected") + ")");
        }
        return parts;
    }

    /** A part of the API counts as judged only if its requests have succeeded, or its check has reached a verdict. */
    public static List<String> ofRequests(StoreApi api, RequestCoverage coverage, List<ValidatorResult> results) {
        List<String> parts = new ArrayList<>();
        if (!isDecided(results, "leases") || !coverage.hasSucceeded(new EtcdRequest.Grant(1))) {
            parts.add("leases");
        }
        if (!coverage.hasSucceeded(new EtcdRequest.Compact(1))) {
            parts.add("compaction");
        }
        if (!api.isKubernetes()) {
            if (!isDecided(results, "lock-handover")) {
                parts.add("the service Lock");
            }
            parts.add("the service Election");
            if (!isDecided(results, "auth") && !isDecided(results, "revocation")) {
                parts.add("authentication");
            }
        }
        parts.addAll(api.notJudged());
        return parts;
    }

    private static boolean isDecided(List<ValidatorResult> results, String name) {
        return results.stream()
                .anyMatch(result -> result.name().equals(name)
                        && (result.verdict() == RunVerdict.VALID || result.verdict() == RunVerdict.INVALID));
    }
}
