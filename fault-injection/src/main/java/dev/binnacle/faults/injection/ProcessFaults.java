package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.ProcessSuspension;
import dev.binnacle.faults.host.Capability;
import java.util.Set;

/** Faults of the process of a member. */
final class ProcessFaults {
    private static final Set<Capability> REQUIRED_CAPABILITIES = Set.of(Capability.PROCESSES);

    private ProcessFaults() {}

    /** Kills the process with SIGKILL and restarts it with its data. */
    static Fault kill(TargetSelector target) {
        return MemberFault.simultaneous(
                "kill",
                REQUIRED_CAPABILITIES,
                target,
                new MemberFault.FaultProcedure(
                        CampaignCluster::kill,
                        ProcessFaults::verifyNoProcess,
                        CampaignCluster::restart,
                        ProcessFaults::verifyRunning));
    }

    /** Stops the process with SIGSTOP; to its peers it appears infinitely slow. */
    static Fault pause(TargetSelector target) {
        return suspend("pause", target, ProcessSuspension.Mode.PAUSED);
    }

    /** Leaves the process a tenth of the processor time. */
    static Fault starve(TargetSelector target) {
        return suspend("starve", target, ProcessSuspension.Mode.STARVED);
    }

    private static Fault suspend(String name, TargetSelector target, ProcessSuspension.Mode mode) {
        Object fault = new Object();
        return new MemberFault(
                name,
                REQUIRED_CAPABILITIES,
                target,
                new MemberFault.FaultProcedure(
                        (cluster, member) -> cluster.suspension(member).add(fault, mode),
                        ProcessFaults::verifySuspended,
                        (cluster, member) -> cluster.suspension(member).remove(fault),
                        ProcessFaults::verifyNotStopped));
    }

    private static Verification verifySuspended(CampaignCluster cluster, String member) {
        ProcessSuspension suspension = cluster.suspension(member);
        return suspension.isPaused()
                ? awaitState(cluster, member, 'T')
                : Verification.of(suspension.isStarved(), "stopped nine tenths of the time");
    }

    private static Verification awaitState(CampaignCluster cluster, String member, char expectedState) {
        char state = cluster.state(member);
        for (int attempt = 0; state != expectedState && attempt < 1000; attempt++) {
            java.util.concurrent.locks.LockSupport.parkNanos(2_000_000); // the threads of a process stop one by one
            state = cluster.state(member);
        }
        return Verification.of(state == expectedState, "State: " + state);
    }

    private static Verification verifyNotStopped(CampaignCluster cluster, String member) {
        ProcessSuspension suspension = cluster.suspension(member);
        if (suspension.isPaused() || suspension.isStarved()) {
            return Verification.of(true, "another fault still stops it");
        }
        char state = cluster.state(member);
        return Verification.of(state != 'T', "State: " + state);
    }

    static Verification verifyNoProcess(CampaignCluster cluster, String member) {
        return Verification.of(!cluster.isRunning(member), cluster.isRunning(member) ? "still running" : "no process");
    }

    static Verification verifyRunning(CampaignCluster cluster, String member) {
        boolean isRunning = cluster.isRunning(member);
        return Verification.of(
                isRunning, isRunning ? "process " + cluster.process(member).pid() : "no process");
    }
}
