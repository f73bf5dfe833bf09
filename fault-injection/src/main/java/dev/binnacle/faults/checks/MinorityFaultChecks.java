package dev.binnacle.faults.checks;

import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.nemesis.SelfHealing;
import dev.binnacle.faults.workload.ServiceProbe;
import dev.binnacle.faults.workload.ServiceProbe.EndedLease;
import dev.binnacle.faults.workload.ServiceProbe.RequestKind;
import dev.binnacle.faults.workload.ServiceProbe.ServedRequest;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks what the clients of the other members get while a minority has a fault. A fault is judged only if it hits a
 * cluster with its first members, each of which has served a request since the previous fault, and only until the next
 * fault begins.
 */
public final class MinorityFaultChecks {
    /** The other members serve again within this many election timeouts. */
    public static final int ELECTION_TIMEOUTS_MAX = 3;

    /** During a partial cut, some member serves a write within this many election timeouts. */
    private static final int PARTIAL_CUT_TIMEOUTS_MAX = 20;

    /** Connections that a fault has impaired may need this long after its end to work again. */
    private static final long LINK_RECOVERY_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * A fault that can be judged.
     *
     * @param quietSinceNs when all earlier faults were over
     * @param nextFaultNs when the next fault began
     */
    private record JudgedFault(FaultRecord fault, List<String> others, long quietSinceNs, long nextFaultNs) {
        long startNs() {
            return fault.injectedNs();
        }

        long endNs() {
            return Math.min(fault.healedNs(), nextFaultNs);
        }
    }

    private final List<String> members;
    private final List<ServedRequest> served;
    private final List<JudgedFault> judged = new ArrayList<>();
    private final List<JudgedFault> partialCuts = new ArrayList<>();

    /** @param faultRecords in the order of their start */
    public MinorityFaultChecks(List<String> members, List<FaultRecord> faultRecords, List<ServedRequest> served) {
        this.members = members;
        this.served = served.stream()
                .sorted(Comparator.comparingLong(ServedRequest::returnNs))
                .toList();
        // A change of the membership that was given up halfway counts too.
        List<FaultRecord> faults = faultRecords.stream()
                .filter(fault -> fault.isInjected()
                        || FaultKinds.changesMembership(fault.affected().fault()))
                .toList();
        long quietSinceNs = 0;
        for (int i = 0; i < faults.size(); i++) {
            FaultRecord fault = faults.get(i);
            String name = fault.affected().fault();
            if (FaultKinds.changesMembership(name)) {
                break;
            }
            addIfJudged(
                    fault,
                    quietSinceNs,
                    i + 1 < faults.size() ? faults.get(i + 1).injectedNs() : Long.MAX_VALUE);
            if (FaultKinds.mayStayUnnoticed(name)) {
                break;
            }
            boolean impairsLinks =
                    name.equals("disconnect") || fault.affected().roles().contains("link");
            quietSinceNs = Math.max(quietSinceNs, fault.healedNs() + (impairsLinks ? LINK_RECOVERY_NS : 0));
        }
    }

    /** Whether a schedule has a fault that could keep clients waiting for too long, and that no other one overlaps. */
    public static boolean appliesTo(List<ScheduledFault> schedule, long waitMsMax) {
        long quietSinceNs = 0;
        for (ScheduledFault fault : schedule) {
            String name = String.join(" ", fault.words());
            boolean isLong = fault.durationNs() > TimeUnit.MILLISECONDS.toNanos(waitMsMax);
            boolean isLongCut = FaultKinds.cutsPartly(name)
                    && fault.durationNs() > TimeUnit.MILLISECONDS.toNanos(partialCutWaitMsMax(waitMsMax));
            if (fault.atNs() >= quietSinceNs
                    && (FaultKinds.damagesFiles(name)
                            || isLongCut
                            || (isLong && FaultKinds.affectsOnlyItsTargets(name)))) {
                return true;
            }
            quietSinceNs = Math.max(quietSinceNs, fault.atNs() + fault.durationNs());
        }
        return false;
    }

    private static long partialCutWaitMsMax(long waitMsMax) {
        return waitMsMax / ELECTION_TIMEOUTS_MAX * PARTIAL_CUT_TIMEOUTS_MAX;
    }

    private void addIfJudged(FaultRecord fault, long quietSinceNs, long nextFaultNs) {
        List<String> others =
                members.stream().filter(member -> !isTarget(member, fault)).toList();
        boolean wasWhole = members.stream()
                .allMatch(member -> served.stream()
                        .anyMatch(request -> request.member().equals(member)
                                && request.callNs() >= quietSinceNs
                                && request.returnNs() <= fault.injectedNs()));
        boolean isMinority = 2 * others.size() > members.size() && others.size() < members.size();
        if (FaultKinds.affectsOnlyItsTargets(fault.affected().fault()) && isMinority && wasWhole) {
            judged.add(new JudgedFault(fault, others, quietSinceNs, nextFaultNs));
        } else if (FaultKinds.cutsPartly(fault.affected().fault()) && isMinority && wasWhole) {
            partialCuts.add(new JudgedFault(fault, others, quietSinceNs, nextFaultNs));
        }
    }

    /** The targets of a partition are links, such as {@code n1>n2}; an isolated member is an end of them all. */
    private static boolean isTarget(String member, FaultRecord fault) {
        List<String> targets = fault.affected().targets();
        return targets.contains(member)
                || targets.stream()
                        .allMatch(target -> List.of(target.split(">", -1)).contains(member));
    }

    /**
     * Checks that no other member goes without a write, or without a renewal of a lease, for longer than
     * {@code waitMsMax}.
     */
    public ValidatorResult availability(long waitMsMax) {
        List<String> violations = new ArrayList<>();
        long longestMs = 0;
        for (JudgedFault each : judged) {
            for (String member : each.others()) {
                for (RequestKind kind : RequestKind.values()) {
                    long waitMs = longestWaitMs(List.of(member), kind, each);
                    longestMs = Math.max(longestMs, waitMs);
                    if (waitMs > waitMsMax) {
                        violations.add(member + " served no " + kind.name().toLowerCase(Locale.ROOT) + " for " + waitMs
                                + " ms during '" + each.fault().scheduled() + "'; the limit is " + waitMsMax + " ms.");
                    }
                }
            }
        }
        String summary = "During a fault of a minority, the other members served again within " + longestMs
                + " ms; the limit is " + waitMsMax + " ms.";
        return resultOf("availability-during-faults", summary, violations);
    }

    /** Checks that the cluster keeps committing during partial cuts. Empty if none has lasted long enough to tell. */
    public Optional<ValidatorResult> progress(long waitMsMax) {
        long limitMs = partialCutWaitMsMax(waitMsMax);
        List<JudgedFault> cuts = partialCuts.stream()
                .filter(cut -> TimeUnit.NANOSECONDS.toMillis(cut.endNs() - cut.startNs()) > limitMs)
                .toList();
        List<String> violations = new ArrayList<>();
        long longestMs = 0;
        for (JudgedFault cut : cuts) {
            long waitMs = longestWaitMs(members, RequestKind.WRITE, cut);
            longestMs = Math.max(longestMs, waitMs);
            if (waitMs > limitMs) {
                violations.add("No member served a write for " + waitMs + " ms during '"
                        + cut.fault().scheduled() + "'; the limit is " + limitMs + " ms.");
            }
        }
        String summary = "During a partial cut, some member served a write within " + longestMs + " ms; the limit is "
                + limitMs + " ms.";
        return cuts.isEmpty()
                ? Optional.empty()
                : Optional.of(ValidatorResult.ofViolations("progress-during-faults", summary, cuts.size(), violations));
    }

    private long longestWaitMs(List<String> anyOf, RequestKind kind, JudgedFault fault) {
        long servedNs = fault.startNs();
        long longestNs = 0;
        for (ServedRequest request : served) {
            if (anyOf.contains(request.member())
                    && request.kind() == kind
                    && request.callNs() >= fault.startNs()
                    && request.returnNs() <= fault.endNs()) {
                longestNs = Math.max(longestNs, request.returnNs() - servedNs);
                servedNs = request.returnNs();
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(Math.max(longestNs, fault.endNs() - servedNs));
    }

    /** Checks that no lease ends during the fault, or within its time to live after it, while it is being renewed. */
    public ValidatorResult leases(List<EndedLease> endedLeases) {
        long ttlNs = TimeUnit.SECONDS.toNanos(ServiceProbe.LEASE_TTL_SECONDS);
        List<String> violations = new ArrayList<>();
        for (JudgedFault each : judged) {
            long endNs = Math.min(each.fault().healedNs() + ttlNs, each.nextFaultNs());
            for (EndedLease lease : endedLeases) {
                if (lease.renewedNs() >= each.quietSinceNs()
                        && lease.endedNs() >= each.startNs()
                        && lease.endedNs() <= endNs) {
                    violations.add("Lease " + Long.toHexString(lease.lease()) + " ended during '"
                            + each.fault().scheduled() + "', although its renewal was requested from every member.");
                }
            }
        }
        return resultOf(
                "leases-during-faults",
                "No lease that was being renewed ended during a fault of a minority.",
                violations);
    }

    private ValidatorResult resultOf(String name, String summary, List<String> violations) {
        return judged.isEmpty()
                ? ValidatorResult.of(
                        name, RunVerdict.NOT_APPLICABLE, "No fault hit a minority of a whole cluster alone.", 0)
                : ValidatorResult.ofViolations(name, summary, judged.size(), violations);
    }

    /** Checks that the cluster became whole again, without a command, after each damage to the files of a minority. */
    public static ValidatorResult selfHealing(List<SelfHealing> healings) {
        List<String> violations = healings.stream()
                .filter(healing -> !healing.problem().isEmpty())
                .map(healing ->
                        healing.durationMs() + " ms after '" + healing.fault() + "', " + healing.problem() + ".")
                .toList();
        long longestMs =
                healings.stream().mapToLong(SelfHealing::durationMs).max().orElse(0);
        String summary =
                "After each damage, the cluster was whole again without a command within " + longestMs + " ms.";
        return ValidatorResult.ofViolations("self-healing", summary, healings.size(), violations);
    }
}
