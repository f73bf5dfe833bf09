package dev.binnacle.replication.feature;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Who a running member is, and what keeps it from serving well, for health checks, metrics and streams. Thread-safe.
 */
public final class MemberCondition {
    private final WalIdentity identity;
    private final int generation;
    private final Supplier<List<ClusterMember>> members;
    private final WaitHistory waits = new WaitHistory();
    private volatile boolean isDiskHanging;
    private volatile String dispute = "";
    private boolean isSendingClientsAway; // owned by the consensus thread
    private volatile Consumer<Boolean> hangListener = isHanging -> {};

    /** @param generation of this member's data dir */
    public MemberCondition(WalIdentity identity, int generation, Supplier<List<ClusterMember>> members) {
        this.identity = identity;
        this.generation = generation;
        this.members = members;
    }

    /** Whether this member has lost its data and is not yet what it was before. */
    public boolean isHealing() {
        ClusterMember self = generation == 0 ? null : ClusterMember.find(members.get(), identity.memberId());
        return generation > 0 && (self == null || self.generation() < generation || self.isHealing());
    }

    /** The id under which this member takes part in Raft. */
    public long serverId() {
        return ServerIds.of(identity.memberId(), generation);
    }

    public WaitHistory waits() {
        return waits;
    }

    public boolean isDiskHanging() {
        return isDiskHanging;
    }

    public void setDiskHanging(boolean isHanging) {
        isDiskHanging = isHanging;
    }

    /** Streams end while the disk hangs and other members are known to serve. Consensus thread only. */
    public void setSendingClientsAway(boolean isSending) {
        if (isSending != isSendingClientsAway) {
            isSendingClientsAway = isSending;
            hangListener.accept(isSending);
        }
    }

    public void onDiskHang(Consumer<Boolean> listener) {
        hangListener = listener;
    }

    /**
     * @param reason why this member waits after it has met a diverged log or another restore id; empty if it does not
     */
    public void setDispute(String reason) {
        dispute = reason;
    }

    public String dispute() {
        return dispute;
    }

    public String hindrance() {
        if (isDiskHanging) {
            return "the disk of this member does not respond";
        }
        return isHealing() ? "this member has lost its data, and receives it again from the leader" : dispute;
    }
}
