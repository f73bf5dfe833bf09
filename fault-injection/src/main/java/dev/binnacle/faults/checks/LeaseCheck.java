package dev.binnacle.faults.checks;

import dev.binnacle.faults.recording.LeaseEvent;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no lease expires early. A lease that was granted or kept alive exists for at least its time to live,
 * counted from the call. A read that returns before that time must find its key, unless a client has requested the
 * revocation of the lease. A lease may live longer, for example after a change of leader, but it must expire.
 */
public final class LeaseCheck {
    private LeaseCheck() {}

    /** @param unexpiredLeases violations for leases that still existed long after their time to live */
    public static ValidatorResult check(List<LeaseEvent> events, List<String> unexpiredLeases) {
        List<String> violations = new ArrayList<>(unexpiredLeases);
        Map<Long, Long> guaranteedNs = new HashMap<>();
        Map<Long, Long> revokedNs = new HashMap<>();
        int checked = 0;
        for (LeaseEvent event : events) {
            if (event.kind() == LeaseEvent.Kind.RENEWED) {
                guaranteedNs.merge(
                        event.lease(), event.callNs() + TimeUnit.SECONDS.toNanos(event.ttlSeconds()), Math::max);
            } else if (event.kind() == LeaseEvent.Kind.REVOKED) {
                revokedNs.merge(event.lease(), event.callNs(), Math::min);
            } else if (event.kind() == LeaseEvent.Kind.ABSENT) {
                checked++;
                boolean isRevoked = revokedNs.getOrDefault(event.lease(), Long.MAX_VALUE) <= event.returnNs();
                long guaranteedUntilNs = guaranteedNs.getOrDefault(event.lease(), Long.MIN_VALUE);
                if (!isRevoked && event.returnNs() < guaranteedUntilNs) {
                    violations.add("The key of lease " + Long.toHexString(event.lease()) + " was absent at "
                            + seconds(event.returnNs()) + ", although the lease was valid until at least "
                            + seconds(guaranteedUntilNs) + ".");
                }
            }
        }
        if (checked == 0 && violations.isEmpty()) {
            return ValidatorResult.of("leases", RunVerdict.UNKNOWN, "No client saw a lease end.", 0);
        }
        return ValidatorResult.ofViolations("leases", "All leases expired, and none too early.", checked, violations);
    }

    /** For leases that faults have granted, and that no client observes. */
    public static ValidatorResult checkExpiry(long faultCount, List<String> unexpiredLeases) {
        return ValidatorResult.ofViolations(
                "leases", "All leases that faults had granted expired.", faultCount, unexpiredLeases);
    }

    private static String seconds(long ns) {
        return String.format(Locale.ROOT, "%.3f s", ns / 1e9);
    }
}
