package dev.binnacle.faults.checks;

import dev.binnacle.faults.recording.LeaseEvent;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no lease expires early. A lease that was granted or kept alive exists for at least its time to live,
 * counted from the call. A read that returns before that time must find its key, unless a client has requested the
 * revocation of the lease. A lease may live longer, for example after a change of leader, but it must expire.
 */
public final class LeaseCheck {
    private LeaseCheck() {}

    /**
     * The caller must check that no key of a lease is left in the end. Each lease that had a key and that nobody
     * revoked has then expired.
     */
    public static ValidatorResult check(List<LeaseEvent> events) {
        List<String> violations = new ArrayList<>();
        Set<Long> withKey = new HashSet<>();
        Map<Long, Long> guaranteedNs = new HashMap<>();
        Map<Long, Long> revokedNs = new HashMap<>();

        for (LeaseEvent event : events) {
            switch (event.kind()) {
                case RENEWED ->
                    guaranteedNs.merge(
                            event.lease(), event.callNs() + TimeUnit.SECONDS.toNanos(event.ttlSeconds()), Math::max);
                case REVOKED -> revokedNs.merge(event.lease(), event.callNs(), Math::min);
                case PRESENT -> withKey.add(event.lease());
                case ABSENT -> {
                    withKey.add(event.lease());
                    boolean isRevoked = revokedNs.getOrDefault(event.lease(), Long.MAX_VALUE) <= event.returnNs();
                    long guaranteedUntilNs = guaranteedNs.getOrDefault(event.lease(), Long.MIN_VALUE);
                    if (!isRevoked && event.returnNs() < guaranteedUntilNs) {
                        violations.add("A client lost its lease too early: the key of lease "
                                + Long.toHexString(event.lease()) + " was absent at "
                                + seconds(event.returnNs()) + ", although the lease was valid until at least "
                                + seconds(guaranteedUntilNs) + ".");
                    }
                }
            }
        }
        withKey.removeAll(revokedNs.keySet());
        String summary = "Clients saw " + withKey.size() + " leases expire with their keys, and none too early.";
        return withKey.isEmpty() && violations.isEmpty()
                ? ValidatorResult.of("leases", RunVerdict.UNKNOWN, "No client saw a lease expire.", 0)
                : ValidatorResult.ofViolations("leases", summary, withKey.size(), violations);
    }

    private static String seconds(long ns) {
        return String.format(Locale.ROOT, "%.3f s", ns / 1e9);
    }
}
