package dev.binnacle.node.membership;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes of the members, and stops this member after its removal from the cluster. */
public final class MembershipMonitor implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipMonitor.class);

    /** A removed member runs on for this time, so that the others learn that its removal is committed. */
    private static final long STOP_DELAY_NS = 1_000_000_000L;

    private static final long LEADER_CHECK_INTERVAL_NS = 250_000_000L;

    private final long memberId;
    private final ConsensusState state;
    private final Clock clock;
    private final Consumer<List<ClusterMember>> onChange;
    private final Runnable onRemoval;

    private List<ClusterMember> members = List.of();
    private boolean isMember;
    private boolean isRemoved;
    private long stopNs;

    /** @param onRemoval runs when this member may stop; a removed leader first transfers its leadership */
    public MembershipMonitor(
            long memberId,
            ConsensusState state,
            Clock clock,
            Consumer<List<ClusterMember>> onChange,
            Runnable onRemoval) {
        this.memberId = memberId;
        this.state = state;
        this.clock = clock;
        this.onChange = onChange;
        this.onRemoval = onRemoval;
    }

    @Override
    public void published(View view, long appliedTerm) {
        List<ClusterMember> newMembers = view.members();
        if (newMembers == members || newMembers.isEmpty() || newMembers.equals(members)) {
            return;
        }
        members = newMembers;
        onChange.accept(newMembers);
        boolean wasMember = isMember;
        isMember = ClusterMember.find(newMembers, memberId) != null;
        if (!wasMember || isMember) {
            return;
        }
        if (newMembers.stream().filter(member -> !member.isLearner()).count() == 1) {
            // The last voter may need the vote of this member. Once it has applied the removal, it refuses the
            // connection, and that stops this member.
            LOG.info("this member was removed from the cluster and will stop when the last voter knows that");
        } else {
            LOG.info("this member was removed from the cluster and will stop");
            isRemoved = true;
            stopNs = clock.nowNs() + STOP_DELAY_NS;
        }
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        if (state.isLeader()) {
            stopNs = nowNs + LEADER_CHECK_INTERVAL_NS;
        } else {
            isRemoved = false;
            onRemoval.run();
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return isRemoved ? stopNs : nowNs + NEVER_NS;
    }
}
