package dev.binnacle.node.healing;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.peer.DataDirApi;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's part of healing: it makes a member that has lost its data a learner, and promotes it when it has caught
 * up.
 */
public final class HealingLeader implements DataDirApi, StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(HealingLeader.class);
    private static final long CHECK_INTERVAL_NS = 100_000_000L;

    private final PeerAdmission admission;
    private final ConsensusState state;
    private final ConsensusClient consensus;
    private final StoreAgent store;
    private final PeerNetwork peers;

    // owned by the store thread
    private long nextNs;
    private long awaitedIndex = Long.MAX_VALUE;
    private volatile boolean isPromoting;

    public HealingLeader(
            PeerAdmission admission,
            ConsensusState state,
            ConsensusClient consensus,
            StoreAgent store,
            PeerNetwork peers) {
        this.admission = admission;
        this.state = state;
        this.consensus = consensus;
        this.store = store;
        this.peers = peers;
    }

    @Override
    public byte[] introductionFor(long memberId) {
        return admission.introductionFor(memberId);
    }

    @Override
    public boolean admits(long memberId, byte[] introduction) {
        boolean isAdmitted = admission.admits(memberId, introduction);
        // The caller may be a leader that was added after the last entry of this member, and needs its replies.
        if (isAdmitted && ClusterMember.find(store.view().members(), memberId) == null) {
            Introduction.decode(introduction).ifPresent(peer -> peers.addMember(memberId, PeerAdmission.urlsOf(peer)));
        }
        return isAdmitted;
    }

    @Override
    public long history() {
        return admission.record().history();
    }

    @Override
    public void onMessageFor(long serverId) {
        if (ServerIds.areOfOneMember(serverId, consensus.memberId())) {
            admission.onAddressedAs(ServerIds.generationOf(serverId, consensus.memberId()));
        }
    }

    /**
     * The change needs a quorum without the member, so it is made only while a majority has its data. A member that is
     * still connected is not replaced: the request then comes from a second process with its flags.
     */
    @Override
    public void replaceDataDir(long memberId, boolean isKnownToOther, ResponseCallback<List<ClusterMember>> callback) {
        List<ClusterMember> members = store.view().members();
        ClusterMember member = ClusterMember.find(members, memberId);
        if (member == null || !(isKnownToOther || admission.knows(memberId))) {
            callback.fail(RequestFailure.MEMBER_NOT_FOUND);
        } else if (!state.isLeader()) {
            callback.fail(RequestFailure.NOT_LEADER);
        } else if (memberId == consensus.memberId()
                || peers.isConnected(memberId)
                || member.generation() == ServerIds.GENERATION_MAX) {
            callback.fail(RequestFailure.MEMBER_ID_EXISTS);
        } else if (members.stream()
                .map(ClusterMember::memberId)
                .anyMatch(id -> id != memberId && id != consensus.memberId() && admission.isOfEarlierRelease(id))) {
            callback.fail(RequestFailure.UNHEALTHY_CLUSTER);
        } else {
            replicateReplacement(member, callback);
        }
    }

    /**
     * The read shows first that there is a quorum, so that no change waits in the log for a member that has given up.
     */
    private void replicateReplacement(ClusterMember member, ResponseCallback<List<ClusterMember>> callback) {
        ResponseCallback<StoreResponse> onApplied = (response, failure) -> {
            if (response != null && response.result() instanceof Result.Members changed) {
                LOG.atWarn()
                        .addKeyValue("member-id", Long.toHexString(member.memberId()))
                        .addKeyValue("name", member.name())
                        .log("a member has lost its data; it is a learner until it has received the data again");
                callback.succeed(changed.members());
            } else {
                callback.fail(RequestFailure.TIMEOUT);
            }
        };
        consensus.read((view, failure) -> {
            if (failure != null) {
                callback.fail(failure);
            } else {
                consensus.replicateMembershipChange(
                        ConfigurationChange.Kind.REPLACE,
                        member.memberId(),
                        new Command.ReplaceDataDir(member.memberId(), member.generation()),
                        onApplied);
            }
        });
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs;
    }

    /** A learner has caught up when it has everything that was committed at the previous check. */
    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + CHECK_INTERVAL_NS;
        for (ClusterMember member : view.members()) {
            long matchIndex = state.raftStatus().matchIndexes().getOrDefault(member.memberId(), 0L);
            if (member.isHealing() && matchIndex >= awaitedIndex && !isPromoting && state.isLeader()) {
                isPromoting = true;
                consensus.replicateMembershipChange(
                        ConfigurationChange.Kind.PROMOTE,
                        member.memberId(),
                        new Command.PromoteMember(member.memberId()),
                        (response, failure) -> isPromoting = false);
            }
        }
        awaitedIndex = state.commitIndex();
    }

    @Override
    public long nextRunNs(long nowNs) {
        for (ClusterMember member : store.view().members()) {
            if (member.isHealing()) {
                return nextNs;
            }
        }
        awaitedIndex = Long.MAX_VALUE;
        return nowNs + NEVER_NS;
    }
}
