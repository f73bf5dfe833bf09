package dev.binnacle.etcd.rpc;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.request.LeaseTimes;
import java.util.List;

/** The requests about leases that are not replicated. The rules of {@link MemberApi} apply. */
public interface LeaseApi {
    /** The leader does not accept a login. */
    long NOT_ACCEPTED = -1;

    /**
     * Renews a lease. The result is the granted TTL in seconds, or 0 for an unknown or expired lease. Followers forward
     * the request to the leader.
     */
    void leaseKeepAlive(long leaseId, ResponseCallback<Long> callback);

    /**
     * As above, if {@link Login#mayRenew} holds in the state of the leader, and {@link #NOT_ACCEPTED} otherwise. This
     * member need not have that state, so a renewal does not wait for it to catch up.
     */
    void leaseKeepAlive(long leaseId, Login login, ResponseCallback<Long> callback);

    /** Reads the remaining time of a lease from the leader. */
    void leaseTimeToLive(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback);

    /** The ids of all leases of this member; on the leader, those that end first come first. */
    void leaseIds(ResponseCallback<List<Long>> callback);
}
