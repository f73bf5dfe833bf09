package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Changes the member's wall clock or its speed; the monotonic clock is not affected.
 *
 * <p>A speed is a series of jumps. With a speed of libfaketime's own, timed waits of the JVM may never end, and the
 * library keeps that speed after the fault.
 */
final class ClockFault {
    private static final String NO_OFFSET = "+0";
    private static final long STEP_MS = 250;

    private final String change;
    private final Map<String, Long> startNsByMember = new HashMap<>(); // guarded by this

    private ClockFault(String change) {
        this.change = change;
    }

    /** @param change {@code +60s} or {@code -1h} for a jump, {@code x2} for a speed */
    static InjectableFault<CampaignCluster> of(String change, TargetSelector target) {
        ClockFault fault = new ClockFault(change);
        return new MemberFault<>(
                "clock " + change,
                Set.of(Capability.CLOCKS),
                target,
                new MemberFault.FaultProcedure<>(
                        fault::inject,
                        (cluster, member) -> verify(cluster.clock(member), true),
                        fault::heal,
                        (cluster, member) -> verify(cluster.clock(member), false)));
    }

    /** The offset in seconds, in the format of libfaketime, when the fault has lasted for this time. */
    static String offsetAfter(String change, long elapsedNs) {
        double offsetNs = change.startsWith("x")
                ? (Double.parseDouble(change.substring(1)) - 1) * elapsedNs
                : (change.startsWith("-") ? -1 : 1) * (double) FaultParser.parseDurationNs(change.substring(1));
        return String.format(Locale.ROOT, "%+.3f", offsetNs / 1e9);
    }

    private static Verification verify(String offset, boolean isInjected) {
        return Verification.of(offset.equals(NO_OFFSET) != isInjected, "libfaketime is set to " + offset);
    }

    private synchronized void inject(CampaignCluster cluster, String member) throws IOException {
        startNsByMember.put(member, System.nanoTime());
        cluster.setClock(member, offsetAfter(change, 0));
        if (change.startsWith("x")) {
            scheduleStep(cluster, member);
        }
    }

    private void scheduleStep(CampaignCluster cluster, String member) {
        CompletableFuture.delayedExecutor(STEP_MS, TimeUnit.MILLISECONDS).execute(() -> step(cluster, member));
    }

    private synchronized void step(CampaignCluster cluster, String member) {
        Long startNs = startNsByMember.get(member);
        if (startNs != null) {
            try {
                cluster.setClock(member, offsetAfter(change, System.nanoTime() - startNs));
                scheduleStep(cluster, member);
            } catch (IOException runHasEnded) {
                startNsByMember.remove(member);
            }
        }
    }

    private synchronized void heal(CampaignCluster cluster, String member) throws IOException {
        startNsByMember.remove(member);
        cluster.setClock(member, NO_OFFSET);
    }
}
