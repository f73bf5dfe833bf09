package dev.binnacle.harness.nemesis;

import dev.binnacle.harness.cluster.Verification;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The execution of a scheduled fault.
 *
 * @param skipReason why the fault was not injected; empty if it was
 * @param healedNs -1 if the fault was not healed
 */
public record FaultRecord(
        ScheduledFault scheduled,
        AffectedTargets affected,
        long injectedNs,
        long healedNs,
        String skipReason,
        Verifications verifications) {

    /** The affected members or links, and their roles when the fault began. */
    public record AffectedTargets(String fault, List<String> targets, List<String> roles) {}

    /** The checks after the injection and after the healing. */
    public record Verifications(
            @Nullable Verification injected, @Nullable Verification healed) {}

    public boolean isInjected() {
        return skipReason.isEmpty();
    }

    public boolean isVerified() {
        Verification injected = verifications.injected();
        Verification healed = verifications.healed();
        return injected != null && injected.isVerified() && (healed == null || healed.isVerified());
    }
}
