package dev.binnacle.harness.injection;

import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Faults of the disk of a member. A member may stop because of them; healing restarts it. */
public final class DiskFaults {
    private static final Set<Capability> REQUIRED_FOR_DISK = EnumSet.of(Capability.DISKS, Capability.PROCESSES);
    private static final Set<Capability> REQUIRED_FOR_POWER_CUT =
            EnumSet.of(Capability.DISKS, Capability.POWER_CUT, Capability.PROCESSES);

    private DiskFaults() {}

    /** Uses up the free space, but for a few blocks. */
    public static <C extends Cluster> InjectableFault<C> fill(TargetSelector target) {
        return fill(
                target,
                (cluster, member) -> cluster.volume(member).fill(),
                (cluster, member) -> Verification.of(cluster.volume(member).isFull(), "usable space is below 64 KiB"));
    }

    /** For a member that may write too little to need more than a few blocks. */
    public static <C extends Cluster> InjectableFault<C> fillCompletely(TargetSelector target) {
        return fill(
                target,
                (cluster, member) -> cluster.volume(member).fillCompletely(),
                (cluster, member) -> Verification.of(cluster.volume(member).isFull(), "a write has found no space"));
    }

    private static <C extends Cluster> InjectableFault<C> fill(
            TargetSelector target, MemberFault.MemberAction<C> fill, MemberFault.MemberCheck<C> verifyFull) {
        return new MemberFault<>(
                "fill-disk",
                REQUIRED_FOR_DISK,
                target,
                new MemberFault.FaultProcedure<>(
                        fill,
                        verifyFull,
                        (cluster, member) -> {
                            cluster.volume(member).freeSpace();
                            cluster.restart(member);
                        },
                        (cluster, member) ->
                                Verification.of(!cluster.volume(member).isFull(), "space is available again")));
    }

    /** Blocks all writes. */
    public static <C extends Cluster> InjectableFault<C> freeze(TargetSelector target) {
        return new MemberFault<>(
                "freeze-disk",
                REQUIRED_FOR_DISK,
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> cluster.volume(member).freeze(),
                        (cluster, member) -> Verification.verified("the kernel has frozen its file system"),
                        (cluster, member) -> {
                            cluster.volume(member).thaw();
                            cluster.restart(member);
                        },
                        DiskFaults::verifyWritable));
    }

    /** Blocks writes for three quarters of the time. */
    public static <C extends Cluster> InjectableFault<C> slow(TargetSelector target) {
        return new MemberFault<>(
                "slow-disk",
                REQUIRED_FOR_DISK,
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> cluster.volume(member).slowDown(),
                        (cluster, member) ->
                                Verification.of(cluster.volume(member).isSlow(), "frozen three quarters of the time"),
                        (cluster, member) -> {
                            cluster.volume(member).speedUp();
                            cluster.restart(member);
                        },
                        DiskFaults::verifyWritable));
    }

    /** Makes every access fail while the member keeps running. Healing restores the data that was synced. */
    public static <C extends Cluster> InjectableFault<C> fail(TargetSelector target) {
        return new MemberFault<>(
                "fail-disk",
                REQUIRED_FOR_POWER_CUT,
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> cluster.volume(member).cutPower(),
                        (cluster, member) ->
                                Verification.of(cluster.volume(member).isWriteFailing(), "a write fails"),
                        DiskFaults::restorePowerAndRestart,
                        DiskFaults::verifyWritable));
    }

    /** Kills the member and loses the data that was not synced. */
    public static <C extends Cluster> InjectableFault<C> powerCut(TargetSelector target) {
        return MemberFault.simultaneous(
                "power-cut",
                REQUIRED_FOR_POWER_CUT,
                target,
                new MemberFault.FaultProcedure<>(
                        Cluster::cutPower,
                        (cluster, member) -> Verification.of(
                                cluster.volume(member).isWriteFailing() && !cluster.isRunning(member),
                                "a write fails and the process has ended"),
                        DiskFaults::restorePowerAndRestart,
                        DiskFaults::verifyWritable));
    }

    private static void restorePowerAndRestart(Cluster cluster, String member) throws IOException {
        cluster.kill(member);
        cluster.volume(member).restorePower();
        cluster.restart(member);
    }

    private static Verification verifyWritable(Cluster cluster, String member) {
        return Verification.of(!cluster.volume(member).isWriteFailing(), "a write succeeds");
    }
}
