package dev.binnacle.replication.healing;

import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.IdAndFlag;
import dev.binnacle.replication.peer.PeerRpcCodec.NewGeneration;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader makes a member that has lost its data a learner, and promotes it when it has caught up. */
final class HealingLeader implements ApplyObserver {
    private static final Logger LOG = LoggerFactory.getLogger(HealingLeader.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /** A learner behind a long link or with a slow disk is always somewhat behind. */
    private static final int CHECKS_PER_TARGET = 50;

    private final ReplicaContext<?> node;
    private final PeerAdmission admission;
    private final ConsensusClient<?> consensus;
    private final ApplyAgent<?> applier;

    // owned by the store thread
    private boolean isChecking;
    private int checkCount;
    private long awaitedIndex = Long.MAX_VALUE;
    private volatile boolean isPromoting;

    HealingLeader(ReplicaContext<?> node, PeerAdmission admission) {
        this.node = node;
        this.admission = admission;
        this.consensus = node.consensus();
        this.applier = node.applier();
        node.peers().serve(PeerRpcCodec.REPLACE_DATA_DIR, this::replaceDataDir);
    }

    /**
     * The change needs a quorum without the member, so it is made only while a majority has its data. A member that is
     * still connected is not replaced: the request then comes from a second process with its flags.
     */
    private void replaceDataDir(IdAndFlag request, ResponseCallback<NewGeneration> callback) {
        long memberId = request.id();

        ClusterMember member = ClusterMember.find(admission.members(), memberId);
        if (member == null || !(request.flag() || admission.knows(memberId))) {
            callback.fail(RequestFailure.MEMBER_NOT_FOUND);
        } else if (!node.state().isLeader()) {
            admission.onLossOf(memberId);
            callback.fail(RequestFailure.NOT_LEADER);
        } else if (memberId == node.memberId()
                || node.peers().isConnected(memberId)
                || member.generation() == ServerIds.GENERATION_MAX) {
            callback.fail(PeerRpcCodec.ALREADY_RUNNING);
        } else {
            replicateReplacement(member, callback);
        }
    }

    /** The read shows first that there is a quorum, so no change waits in the log for a member that has given up. */
    private void replicateReplacement(ClusterMember member, ResponseCallback<NewGeneration> callback) {
        var command = new MemberCommand.ReplaceDataDir(member.memberId(), member.generation());
        consensus.read((applied, failure) -> {
            if (failure != null) {
                callback.fail(failure);
            } else {
                ResponseCallback<List<ClusterMember>> onApplied = (members, cause) -> grant(member, members, callback);
                consensus.replicateMembershipChange(Kind.REPLACE, member.memberId(), command, onApplied);
            }
        });
    }

    private void grant(
            ClusterMember member, @Nullable List<ClusterMember> members, ResponseCallback<NewGeneration> callback) {
        if (members == null) {
            callback.fail(RequestFailure.TIMEOUT);
            return;
        }
        LOG.atWarn()
                .addKeyValue("member-id", Long.toHexString(member.memberId()))
                .addKeyValue("name", member.name())
                .log("a member has lost its data; it is a learner until it has received the data again");
        ClusterMember healing = Objects.requireNonNull(ClusterMember.find(members, member.memberId()));
        Invariant.check(healing.generation() > member.generation(), "a replaced data dir gets a newer generation");
        var cluster = new ClusterMembers(node.identity().clusterId(), members);
        callback.succeed(new NewGeneration(healing.generation(), cluster));
    }

    @Override
    public void published(AppliedState applied) {
        if (!isChecking && hasHealingMember(applied)) {
            isChecking = true;
            applier.timers().repeat(CHECK_INTERVAL, () -> promoteIfCaughtUp(applier.applied()));
        }
    }

    private static boolean hasHealingMember(AppliedState applied) {
        for (ClusterMember member : applied.members()) {
            if (member.isHealing()) {
                return true;
            }
        }
        return false;
    }

    /**
     * A learner has caught up when it has everything that was committed at a check of the last five seconds.
     * Returns whether another check is needed.
     */
    private boolean promoteIfCaughtUp(AppliedState applied) {
        boolean isLeader = node.state().isLeader();
        for (ClusterMember member : applied.members()) {
            long matchIndex = node.state().raftStatus().matchIndexes().getOrDefault(member.memberId(), 0L);
            if (member.isHealing() && matchIndex >= awaitedIndex && !isPromoting && isLeader) {
                isPromoting = true;
                var command = new MemberCommand.PromoteMember(member.memberId());
                consensus.replicateMembershipChange(
                        Kind.PROMOTE, member.memberId(), command, (done, failure) -> isPromoting = false);
            }
        }
        isChecking = hasHealingMember(applied);
        if (!isChecking) {
            awaitedIndex = Long.MAX_VALUE;
        } else if (awaitedIndex == Long.MAX_VALUE || ++checkCount % CHECKS_PER_TARGET == 0) {
            awaitedIndex = node.state().commitIndex();
        }
        return isChecking;
    }
}
