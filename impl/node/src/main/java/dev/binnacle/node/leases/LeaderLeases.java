package dev.binnacle.node.leases;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.lease.LeaseClock;
import dev.binnacle.store.lease.LeaseGate;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.mvcc.View.LeaseInfo;
import dev.binnacle.store.request.LeaseTimes;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * The remaining time of each lease, which only the leader knows. It renews leases, and proposes to revoke those that
 * have expired. Store thread only, unless a method says otherwise.
 *
 * <p>No lease ends while its renewals cannot be served. Before each scan the leader goes the way of a renewal, and the
 * time of all leases stands still while that is overdue.
 */
final class LeaderLeases implements StoreObserver {
    static final Duration SCAN_INTERVAL = Duration.ofMillis(500);
    private static final long OVERDUE_NS = 200_000_000L;

    private final LeaseClock clock = new LeaseClock();
    private final LeaseGate gate = LeaseGate.create();
    private final Clock time;
    private final RenewalPath renewalPath;
    private final long electionMs;
    private final RevokeProposer revokeProposer;
    private volatile boolean isScanning;
    private long overdueFromNs;
    private long stoodStillNs;
    private final LongAdder renewals = new LongAdder();
    private final LongAdder expirations = new LongAdder();

    /**
     * Proposes to revoke an expired lease, but only if this member still is the leader of {@code term}. If the revoke
     * went to another leader, it could end a lease that was renewed there. A revoke that gets lost is proposed again.
     * TLA+: {@code Lease!ProposeRevoke}.
     */
    interface RevokeProposer {
        void propose(long term, Command.LeaseRevoke revoke);
    }

    /** What a renewal must pass before it is served. */
    interface RenewalPath {
        /** Calls back on the store thread with the term of a linearizable read, or on any thread with none. */
        void pass(Consumer<OptionalLong> callback);
    }

    LeaderLeases(Clock time, long electionMs, RenewalPath renewalPath, RevokeProposer revokeProposer) {
        this.time = time;
        this.electionMs = electionMs;
        this.renewalPath = renewalPath;
        this.revokeProposer = revokeProposer;
    }

    void roleChanged(LeadershipStatus leadership) {
        gate.onRole(leadership.role() == RoleName.LEADER, leadership.term());
        if (!gate.isPrimary()) {
            clock.demote();
        }
    }

    @Override
    public void published(View view, long appliedTerm) {
        if (gate.onPublished(appliedTerm)) {
            awaitNextScan(time.nowNs());
            clock.promote(nowMs(), electionMs, view.leases());
        }
        if (clock.takeDueScan()) {
            scan();
        }
    }

    /** Whether this member knows the times: it is the leader and has applied an entry of its term. */
    boolean isPrimary() {
        return gate.isPrimary();
    }

    /** See {@link LeaseGate#mayAnswer}. */
    boolean mayAnswer(long readTerm) {
        return gate.mayAnswer(readTerm);
    }

    /** Restarts the time of a lease. Returns its granted TTL in seconds, or 0 if it does not exist or has expired. */
    long renew(long leaseId) {
        Invariant.check(isPrimary(), "only a leader that keeps the time renews a lease");
        long ttlSeconds = clock.renew(nowMs(), leaseId);
        if (ttlSeconds > 0) {
            renewals.increment();
        }
        return ttlSeconds;
    }

    /** How often this member has renewed a lease. Any thread. */
    long renewalCount() {
        return renewals.sum();
    }

    /** How many leases expired while this member was the leader. Any thread. */
    long expirationCount() {
        return expirations.sum();
    }

    /** For an unknown lease the remaining time is -1. */
    LeaseTimes timeToLive(long leaseId, boolean wantsKeys, View view) {
        LeaseInfo lease = view.lease(leaseId);
        if (lease == null) {
            return new LeaseTimes(-1, 0, List.of());
        }
        long remainingSeconds = clock.remainingSeconds(nowMs(), leaseId);
        return new LeaseTimes(remainingSeconds, lease.grantedTtlSeconds(), wantsKeys ? lease.keys() : List.of());
    }

    /** The ids of all leases. On the leader, those that end first come first. */
    List<Long> leaseIds(View view) {
        return isPrimary()
                ? clock.byDeadline()
                : view.leases().stream().map(LeaseInfo::leaseId).toList();
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        if (!isPrimary()) {
            return;
        }
        if (response.result() instanceof Result.LeaseGrant grant) {
            clock.granted(nowMs(), grant.leaseId(), grant.ttlSeconds());
        } else if (command instanceof Command.LeaseRevoke revoke && isLeaseRemoved(response.result())) {
            if (clock.remainingSeconds(nowMs(), revoke.leaseId()) <= 0) {
                expirations.increment();
            }
            clock.revoked(revoke.leaseId());
        }
    }

    /** A revoke is rejected if its user may not write the keys of the lease; the lease continues then. */
    private static boolean isLeaseRemoved(Result revokeResult) {
        return !(revokeResult instanceof Result.Refused refused) || refused.error() == StoreError.LEASE_NOT_FOUND;
    }

    /** Proposes to revoke the leases that have expired. Called after each {@link #SCAN_INTERVAL}. */
    void scan() {
        if (isPrimary() && clock.isEmpty()) {
            onRenewalsServed();
        } else if (isPrimary() && !isScanning) {
            isScanning = true;
            renewalPath.pass(readTerm -> {
                isScanning = false;
                if (readTerm.isPresent() && mayAnswer(readTerm.getAsLong())) {
                    onRenewalsServed();
                    revokeExpired();
                }
            });
        }
    }

    private void onRenewalsServed() {
        long nowNs = time.nowNs();
        stoodStillNs += Math.max(0, nowNs - overdueFromNs);
        awaitNextScan(nowNs);
    }

    private void awaitNextScan(long nowNs) {
        overdueFromNs = nowNs + SCAN_INTERVAL.toNanos() + OVERDUE_NS;
    }

    private void revokeExpired() {
        Invariant.check(isPrimary(), "only a leader that has applied an entry of its term lets leases expire");
        for (long leaseId : clock.expired(nowMs(), LeaseClock.REVOKES_PER_SCAN_MAX)) {
            revokeProposer.propose(gate.revokeTerm(), new Command.LeaseRevoke(leaseId));
        }
    }

    private long nowMs() {
        long overdueNs = Math.max(0, time.nowNs() - overdueFromNs);
        return Math.floorDiv(time.leaseTimeNs() - stoodStillNs - overdueNs, TimeUnit.MILLISECONDS.toNanos(1));
    }
}
