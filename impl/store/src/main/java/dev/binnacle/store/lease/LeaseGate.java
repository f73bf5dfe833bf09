package dev.binnacle.store.lease;

/**
 * Decides in which term a member keeps the time of leases, and which requests it may answer then.
 *
 * <p>Proof: {@code leases-code.proof}.
 */
public final class LeaseGate {
    private static final long NO_TERM = 0;

    private long ledTerm = NO_TERM;
    private long servedTerm = NO_TERM; // the newest term in which this member has started the timers

    private LeaseGate() {}

    /** A gate belongs to one start of one member. */
    public static LeaseGate create() {
        return new LeaseGate();
    }

    /** The role or the term of this member has changed. */
    public void onRole(boolean isLeader, long term) {
        ledTerm = isLeader ? term : NO_TERM;
    }

    /**
     * Returns true if the leases of the published state must now get new timers. That is so once in a term, when its
     * leader has applied an entry of its own. Before that, entries of earlier terms can still grant and revoke leases.
     */
    public boolean onPublished(long appliedTerm) {
        if (appliedTerm != ledTerm || ledTerm <= servedTerm) {
            return false;
        }
        servedTerm = ledTerm;
        return true;
    }

    /** Whether this member keeps the time: it is the leader, and has started the timers. */
    public boolean isPrimary() {
        return ledTerm != NO_TERM && ledTerm == servedTerm;
    }

    /**
     * Whether a request may be answered from the timers. No later leader had started its timers when that request was
     * sent, so every later one will give the lease more time than this answer promises. spec: Lease!Prove.
     *
     * @param readTerm of the last entry in the state that a linearizable read for the request has returned
     */
    public boolean mayAnswer(long readTerm) {
        return isPrimary() && readTerm == servedTerm;
    }

    /** The only term in which the revoke of an expired lease may enter the log. */
    public long revokeTerm() {
        return servedTerm;
    }
}
