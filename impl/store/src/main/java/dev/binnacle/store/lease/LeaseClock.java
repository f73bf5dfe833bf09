package dev.binnacle.store.lease;

import dev.binnacle.store.Invariant;
import dev.binnacle.store.mvcc.View.LeaseInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The expiry times of leases, which only the leader keeps. They are not replicated: after a leader change a lease can
 * live longer than its TTL, but never shorter. Has no clock of its own: {@code nowMs} is the time of a monotonic clock.
 * This class finds leases and orders them; the {@link LeaseTimer} of each lease decides.
 */
public final class LeaseClock {
    /** The revokes that a leader proposes at once. Other writes wait behind no more of them. */
    public static final int REVOKES_PER_SCAN_MAX = 500;

    /**
     * Time after which a lease that is still not revoked is reported again: the revoke can get lost at a leader change
     * or in a full queue.
     */
    static final long RETRY_MS = 3_000;

    private final Map<Long, LeaseDeadline> deadlines = new HashMap<>();
    private final NavigableSet<LeaseDeadline> byNextCheck = new TreeSet<>(
            Comparator.comparingLong(LeaseDeadline::nextCheckMs).thenComparingLong(LeaseDeadline::leaseId));

    /** The last lease of a scan that may have left others; 0 if it has left none. */
    private long lastOfFullScan;

    private boolean isScanDue;

    /** @param nextCheckMs the deadline, or the time to report the expired lease again */
    private record LeaseDeadline(long leaseId, LeaseTimer timer, long nextCheckMs) {}

    /**
     * This member became the leader: every lease restarts with its full TTL, extended by {@code extendMs}. A
     * checkpoint that came from etcd does not count, because no renewal clears it. spec: Lease!BecomeLeader.
     */
    public void promote(long nowMs, long extendMs, List<LeaseInfo> leases) {
        demote();
        for (LeaseInfo lease : leases) {
            checkAtDeadline(lease.leaseId(), LeaseTimer.start(nowMs, lease.grantedTtlSeconds(), extendMs));
        }
    }

    /** This member is no longer the leader: clears all deadlines. */
    public void demote() {
        deadlines.clear();
        byNextCheck.clear();
    }

    public boolean isEmpty() {
        return deadlines.isEmpty();
    }

    /** Called when a grant is applied. */
    public void granted(long nowMs, long leaseId, long ttlSeconds) {
        checkAtDeadline(leaseId, LeaseTimer.start(nowMs, ttlSeconds, 0));
    }

    /** Called when a revoke is applied. */
    public void revoked(long leaseId) {
        LeaseDeadline removed = deadlines.remove(leaseId);
        if (removed != null) {
            byNextCheck.remove(removed);
        }
        isScanDue |= lastOfFullScan != 0 && leaseId == lastOfFullScan;
    }

    /**
     * Returns true once, when the revokes of a full scan are applied. The next call of {@link #expired} should then not
     * wait for its timer, so that leases expire as quickly as the cluster can revoke them.
     */
    public boolean takeDueScan() {
        boolean isDue = isScanDue;
        isScanDue = false;
        return isDue;
    }

    /**
     * Restarts the TTL of a lease.
     *
     * @return the granted TTL in seconds; 0 if the lease is unknown or expired; the client must then
     *     assume that it is lost
     */
    public long renew(long nowMs, long leaseId) {
        LeaseDeadline deadline = deadlines.get(leaseId);
        if (deadline == null) {
            return 0;
        }
        long ttlSeconds = deadline.timer.renew(nowMs);
        if (ttlSeconds > 0) {
            checkAtDeadline(leaseId, deadline.timer);
        }
        return ttlSeconds;
    }

    /** Whether the lease exists and is expired; its revoke may not be applied yet. */
    public boolean hasExpired(long nowMs, long leaseId) {
        LeaseDeadline deadline = deadlines.get(leaseId);
        return deadline != null && deadline.timer.hasExpired(nowMs);
    }

    /** Remaining time in whole seconds; 0 if expired, -1 for an unknown lease. */
    public long remainingSeconds(long nowMs, long leaseId) {
        LeaseDeadline deadline = deadlines.get(leaseId);
        return deadline == null ? -1 : Math.max(0, deadline.timer.deadlineMs() - nowMs) / LeaseTimer.MS_PER_SECOND;
    }

    /** The ids of all leases, earliest deadline first. */
    public List<Long> byDeadline() {
        return byNextCheck.stream() // nearly sorted already
                .sorted(Comparator.comparingLong(deadline -> deadline.timer.deadlineMs()))
                .map(LeaseDeadline::leaseId)
                .toList();
    }

    /**
     * At most {@code countMax} expired leases, earliest deadline first. If more have expired, the last quarter are the
     * latest ones, so that a lock does not outlive its time behind a mass of other leases. A lease that is not revoked
     * is returned again after 3 s.
     */
    public List<Long> expired(long nowMs, int countMax) {
        LeaseDeadline bound = new LeaseDeadline(Long.MAX_VALUE, LeaseTimer.start(nowMs, 0, 0), nowMs);
        NavigableSet<LeaseDeadline> all = byNextCheck.headSet(bound, true);
        NavigableSet<LeaseDeadline> due = new TreeSet<>(byNextCheck.comparator());
        for (Iterator<LeaseDeadline> latest = all.descendingIterator();
                latest.hasNext() && due.size() < countMax / 4; ) {
            due.add(latest.next());
        }
        for (Iterator<LeaseDeadline> earliest = all.iterator(); earliest.hasNext() && due.size() < countMax; ) {
            due.add(earliest.next());
        }
        for (LeaseDeadline deadline : due) {
            Invariant.check(deadline.timer.expire(nowMs), "a lease is checked only after its deadline");
            replace(new LeaseDeadline(deadline.leaseId, deadline.timer, nowMs + RETRY_MS));
        }
        lastOfFullScan = due.size() == countMax ? due.last().leaseId : 0;
        return due.stream().map(LeaseDeadline::leaseId).toList();
    }

    private void checkAtDeadline(long leaseId, LeaseTimer timer) {
        replace(new LeaseDeadline(leaseId, timer, timer.deadlineMs()));
    }

    private void replace(LeaseDeadline deadline) {
        LeaseDeadline replaced = deadlines.put(deadline.leaseId, deadline);
        if (replaced != null) {
            byNextCheck.remove(replaced);
        }
        byNextCheck.add(deadline);
    }
}
