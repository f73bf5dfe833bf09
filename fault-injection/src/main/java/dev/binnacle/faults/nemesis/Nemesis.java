package dev.binnacle.faults.nemesis;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.host.Capability;
import dev.binnacle.faults.injection.Fault;
import dev.binnacle.faults.injection.FaultContext;
import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.injection.Verification;
import dev.binnacle.faults.recording.RunClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Injects and heals the faults of a scenario, one after the other in the order of their times. A fault starts late if
 * the previous step takes too long.
 */
public final class Nemesis {
    /** An injected fault that is not healed yet. */
    private static final class ActiveFault {
        private final ScheduledFault scheduled;
        private final Fault fault;
        private final FaultRecord.AffectedTargets affected;
        private final long injectedNs;
        private final @Nullable Verification injectionVerification;

        ActiveFault(
                ScheduledFault scheduled,
                Fault fault,
                FaultRecord.AffectedTargets affected,
                long injectedNs,
                @Nullable Verification injectionVerification) {
            this.scheduled = scheduled;
            this.fault = fault;
            this.affected = affected;
            this.injectedNs = injectedNs;
            this.injectionVerification = injectionVerification;
        }

        long healAtNs() {
            return scheduled.atNs() + scheduled.durationNs();
        }
    }

    /** Connections that a fault has impaired may need this long after its end to work again. */
    private static final long RECOVERY_NS = 5_000_000_000L;

    /** A member has this long to start on damaged files, get the data from the others, and vote again. */
    private static final long SELF_HEALING_MS_MAX = 30_000;

    private final FaultContext context;
    private final WholeCluster wholeCluster;
    private final List<SelfHealing> selfHealings = new ArrayList<>();
    private final RunClock clock;
    private final Map<Capability, String> missing;
    private final PriorityQueue<ActiveFault> activeFaults =
            new PriorityQueue<>(Comparator.comparingLong(ActiveFault::healAtNs));
    private final List<ActiveFault> postponed = new ArrayList<>();
    private final List<FaultRecord> faultRecords = Collections.synchronizedList(new ArrayList<>());
    private final List<String> healingErrors = Collections.synchronizedList(new ArrayList<>());
    private final List<String> failedRequests = new ArrayList<>();
    private final Set<String> hadFailedCalls = new HashSet<>();
    private long startNs; // of the schedule, which stands still while the nemesis waits for a whole cluster
    private boolean awaitsRecovery;
    private long recoveredNs;
    private int judgedFaultCount;
    private volatile String description = "";

    /** @param missing unavailable capabilities with the reasons */
    public Nemesis(FaultContext context, RunClock clock, Map<Capability, String> missing) {
        this.context = context;
        this.clock = clock;
        this.wholeCluster = new WholeCluster(context.cluster(), clock);
        this.missing = Map.copyOf(missing);
    }

    /** Runs a schedule without waiting for the members between its faults. */
    public void run(List<ScheduledFault> faults) {
        run(faults, false);
    }

    /**
     * Returns when all faults are healed. An interrupt skips the remaining faults and heals the active ones.
     *
     * @param waits see {@link CampaignScenario#awaitsRecovery}
     */
    public void run(List<ScheduledFault> faults, boolean waits) {
        awaitsRecovery = waits;
        startNs = clock.nowNs();
        for (ScheduledFault scheduled : faults) {
            healDueFaults(scheduled.atNs());
            clock.waitUntil(startNs + scheduled.atNs());
            if (Thread.currentThread().isInterrupted()) {
                break;
            }
            restartLateExits();
            long beforeNs = clock.nowNs() - startNs;
            inject(scheduled);
            if (awaitsRecovery && scheduled.durationNs() == 0 && areMembersUndisturbed()) {
                startNs = clock.nowNs() - beforeNs; // an operation such as an upgrade takes seconds
                awaitRecovery();
            }
        }
        healDueFaults(Long.MAX_VALUE);
    }

    /**
     * A member may end because a call has failed, and may still be stopping when that fault is healed. Like a service
     * manager, the nemesis starts it again, or the rest of the run could lack a majority and show nothing.
     */
    private void restartLateExits() {
        CampaignCluster cluster = context.cluster();
        for (String member : cluster.members()) {
            boolean isTarget = activeFaults.stream()
                    .anyMatch(active -> active.affected.targets().contains(member));
            if (!isTarget && cluster.process(member).hasEndedByItself() && hadFailedCalls.remove(member)) {
                try {
                    cluster.restart(member);
                } catch (IOException e) {
                    healingErrors.add("starting " + member + " again: " + e.getMessage());
                }
            }
        }
    }

    private void healDueFaults(long untilNs) {
        while (!activeFaults.isEmpty() && activeFaults.peek().healAtNs() <= untilNs) {
            ActiveFault due = activeFaults.poll();
            clock.waitUntil(startNs + due.healAtNs());
            heal(due);
            if (activeFaults.isEmpty()) {
                activeFaults.addAll(postponed);
                postponed.clear();
                awaitRecovery();
            }
        }
    }

    /** Waits no more after members have once failed to serve, so that a broken store does not prolong the run. */
    private void awaitRecovery() {
        if (awaitsRecovery && areMembersUndisturbed()) {
            long beforeNs = clock.nowNs();
            awaitsRecovery = wholeCluster.awaitReads(SELF_HEALING_MS_MAX);
            startNs += clock.nowNs() - beforeNs;
        }
    }

    private void inject(ScheduledFault scheduled) {
        Fault fault = FaultParser.parse(scheduled.words());
        for (Capability need : fault.requiredCapabilities()) {
            if (missing.containsKey(need)) {
                skip(scheduled, fault, missing.getOrDefault(need, ""));
                return;
            }
        }
        // A second loss before the first has healed could destroy the only copy of a write.
        Optional<String> weakness = areMembersUndisturbed() && FaultKinds.damagesFiles(fault.name())
                ? awaitWholeCluster()
                : Optional.empty();
        if (weakness.isPresent()) {
            skip(scheduled, fault, "the cluster is not whole: " + weakness.get());
            return;
        }
        long injectedNs = clock.nowNs();
        List<String> targets;
        try {
            targets = fault.inject(context);
        } catch (IOException e) {
            skip(scheduled, fault, String.valueOf(e.getMessage()));
            return;
        }
        if (areMembersUndisturbed() && injectedNs >= recoveredNs && fault.hasRequiredRequests()) {
            judgedFaultCount++;
            fault.failedRequests().forEach(failure -> failedRequests.add(scheduled + ": " + failure));
        }
        FaultRecord.AffectedTargets affected = new FaultRecord.AffectedTargets(fault.name(), targets, roles(targets));
        ActiveFault activeFault = new ActiveFault(scheduled, fault, affected, injectedNs, verify(fault, true));
        if (scheduled.durationNs() == 0) {
            FaultRecord.Verifications verifications =
                    new FaultRecord.Verifications(activeFault.injectionVerification, null);
            faultRecords.add(new FaultRecord(scheduled, affected, injectedNs, clock.nowNs(), "", verifications));
        } else {
            activeFaults.add(activeFault);
        }
        updateDescription();
    }

    private boolean areMembersUndisturbed() {
        return activeFaults.stream().noneMatch(active -> FaultKinds.affectsMembers(active.fault.name()));
    }

    private void skip(ScheduledFault scheduled, Fault fault, String reason) {
        faultRecords.add(new FaultRecord(
                scheduled,
                new FaultRecord.AffectedTargets(fault.name(), List.of(), List.of()),
                clock.nowNs(),
                -1,
                reason,
                new FaultRecord.Verifications(null, null)));
    }

    private List<String> roles(List<String> targets) {
        String leader = context.leader().get().orElse("");
        return targets.stream()
                .map(target -> target.contains(">")
                        ? "link"
                        : leader.isEmpty() ? "unknown" : target.equals(leader) ? "leader" : "follower")
                .toList();
    }

    private void heal(ActiveFault ended) {
        try {
            ended.fault.heal(context);
            recoveredNs = clock.nowNs() + RECOVERY_NS;
        } catch (IOException e) {
            if (!activeFaults.isEmpty()) {
                // Another fault may prevent it, for example a slow link to a member that is to be removed.
                postponed.add(ended);
                return;
            }
            healingErrors.add("healing '" + ended.scheduled + "': " + e.getMessage());
        }
        if (FaultKinds.failsCalls(ended.fault.name())) {
            hadFailedCalls.addAll(ended.affected.targets());
        }
        awaitSelfHealing(ended);
        FaultRecord.Verifications verifications =
                new FaultRecord.Verifications(ended.injectionVerification, verify(ended.fault, false));
        faultRecords.add(
                new FaultRecord(ended.scheduled, ended.affected, ended.injectedNs, clock.nowNs(), "", verifications));
        updateDescription();
    }

    /** Damage to a minority lasts until the members have repaired it. */
    private void awaitSelfHealing(ActiveFault ended) {
        boolean isMinority = 2 * ended.affected.targets().size()
                < context.cluster().members().size();
        if (FaultKinds.damagesFiles(ended.fault.name())
                && isMinority
                && areMembersUndisturbed()
                && postponed.isEmpty()
                && context.cluster().system().promisesHealing()) {
            long restartedNs = clock.nowNs();
            String problem = awaitWholeCluster().orElse("");
            long durationMs = TimeUnit.NANOSECONDS.toMillis(clock.nowNs() - restartedNs);
            selfHealings.add(new SelfHealing(ended.scheduled, durationMs, problem));
        }
    }

    private Optional<String> awaitWholeCluster() {
        long beforeNs = clock.nowNs();
        Optional<String> problem = wholeCluster.await(SELF_HEALING_MS_MAX);
        startNs += clock.nowNs() - beforeNs;
        return problem;
    }

    /** The time from which the schedule counts, delayed by each wait for a whole cluster. Valid after {@link #run}. */
    public long scheduleStartNs() {
        return startNs;
    }

    /** Only for the thread of {@link #run}. */
    public List<SelfHealing> selfHealings() {
        return List.copyOf(selfHealings);
    }

    private Verification verify(Fault fault, boolean isInjected) {
        try {
            return isInjected ? fault.verifyInjected(context) : fault.verifyHealed(context);
        } catch (IOException e) {
            return new Verification(false, "check failed: " + e.getMessage());
        }
    }

    private void updateDescription() {
        List<String> descriptions = new ArrayList<>();
        activeFaults.forEach(
                each -> descriptions.add(each.fault.name() + " " + String.join(",", each.affected.targets())));
        description = String.join(" + ", descriptions);
    }

    /** The active faults in one line, for the progress output. */
    public String description() {
        return description;
    }

    /** All faults injected or skipped so far, in the order of their start. */
    public List<FaultRecord> faultRecords() {
        List<FaultRecord> sorted = new ArrayList<>(List.copyOf(faultRecords));
        sorted.sort(Comparator.comparingLong(FaultRecord::injectedNs));
        return sorted;
    }

    /** The faults that could not be healed: failures of the harness. */
    public List<String> healingErrors() {
        return List.copyOf(healingErrors);
    }

    /** The {@link Fault#failedRequests} that no other fault explains. Only for the thread of {@link #run}. */
    public List<String> failedRequests() {
        return List.copyOf(failedRequests);
    }

    /** The number of faults whose own requests count for {@link #failedRequests}. */
    public int judgedFaultCount() {
        return judgedFaultCount;
    }
}
