package dev.binnacle.replication.membership;

import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.AppliedState;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes of the members, and stops this member after its removal from the cluster. */
final class MembershipMonitor implements ApplyObserver {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipMonitor.class);

    /** A removed member runs on for this time, so that the others learn that its removal is committed. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(1);

    private static final Duration LEADER_CHECK_INTERVAL = Duration.ofMillis(250);

    private final long memberId;
    private final ConsensusState state;
    private final Timers timers;
    private final Consumer<List<ClusterMember>> onChange;
    private final Runnable onRemoval;

    private List<ClusterMember> members = List.of();
    private boolean isMember;

    /** @param onRemoval runs when this member may stop; a removed leader first transfers its leadership */
    MembershipMonitor(
            long memberId,
            ConsensusState state,
            Timers timers,
            Consumer<List<ClusterMember>> onChange,
            Runnable onRemoval) {
        this.memberId = memberId;
        this.state = state;
        this.timers = timers;
        this.onChange = onChange;
        this.onRemoval = onRemoval;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a changed table is a new object
    public void published(AppliedState applied) {
        List<ClusterMember> newMembers = applied.members();
        if (newMembers == members || newMembers.isEmpty()) {
            return;
        }
        boolean hasChanged = !newMembers.equals(members);
        members = newMembers; // also if they are equal, so that the next views need no comparison
        if (!hasChanged) {
            return;
        }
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
            timers.after(STOP_DELAY, this::stopUnlessLeader);
        }
    }

    private void stopUnlessLeader() {
        if (state.isLeader()) {
            timers.after(LEADER_CHECK_INTERVAL, this::stopUnlessLeader);
        } else {
            onRemoval.run();
        }
    }
}
