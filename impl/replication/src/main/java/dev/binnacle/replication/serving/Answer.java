package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the reply of the member at one URL says about the member that has asked, which is "this member" here. */
final class Answer {
    final URI url;
    final long clusterId;
    final long restoreId;
    final List<ClusterMember> members;
    final Sender sender;

    /** This member among the members. */
    final @Nullable ClusterMember self;

    private final LocalFacts own;

    Answer(URI url, ClusterMembers reply, LocalFacts own) {
        this.url = url;
        this.clusterId = reply.clusterId();
        this.restoreId = reply.restoreId();
        this.members = reply.members();
        this.sender = reply.sender();
        this.self = own.addresses.findSelf(own.config, members).orElse(null);
        this.own = own;
    }

    /** Whether the sender has no data, and belongs to no cluster. */
    boolean isEmpty() {
        return clusterId == 0;
    }

    /** Whether the sender waits, and takes part in no founding or rescue; see {@link LocalFacts#answerOnHold}. */
    boolean isOnHold() {
        return !isEmpty() && members.isEmpty() && sender.dataDirs().isEmpty() && sender.memberId() != 0;
    }

    /** Whether the sender has data of clients, or runs in a restored cluster, which has. */
    boolean hasData() {
        LogPosition position = sender.position();
        return (position != null && position.lastWriteIndex() > 0) || (restoreId != 0 && !members.isEmpty());
    }

    /** A member with damaged files does not know what they have, and unknown is not empty. */
    boolean mayHaveData() {
        return hasData() || (sender.position() == null && (isOnHold() || !members.isEmpty()));
    }

    boolean hasConfirmedOrder() {
        return sender.position() != null && sender.position().isOrderConfirmed();
    }

    boolean isInFlags() {
        return own.listedUrls.contains(url);
    }

    boolean isSameCluster(Answer other) {
        return clusterId == other.clusterId && restoreId == other.restoreId;
    }

    /** The other members of a cluster that lists this one. */
    Stream<ClusterMember> others() {
        return members.stream().filter(member -> self != null && !member.equals(self));
    }

    /** Is false for the original of a copy that runs at other URLs with the former list. */
    boolean listsPresentUrls() {
        return self != null && own.addresses.areSame(PeerAddresses.urlsOf(self), own.config.peerUrls());
    }

    boolean hasOwnId() {
        return own.files.logIdentity() == null || own.files.logIdentity().clusterId() == clusterId;
    }

    /** Whether that is the cluster of this member's files. */
    boolean isOwn() {
        return hasOwnId() && restoreId == own.files.restoreId();
    }

    /** Whether the sender has met this member, or has its published name. */
    boolean knowsThis() {
        return self != null && (self.hasStarted() || sender.dataDirs().containsKey(self.memberId()));
    }

    /** This member has published itself, or has healed, or has only met the sender and may have voted. */
    boolean knowsOtherFiles() {
        return self != null
                && (self.hasStarted() || self.generation() > 0 || (knowsThis() && !hasOwnFiles(self.memberId())));
    }

    /** Whether the sender knows that member with the data dir of this one. */
    boolean hasOwnFiles(long memberId) {
        KnownDataDir known = sender.dataDirs().get(memberId);
        return known != null && known.id() == own.files.id();
    }

    /** Then the volume of this member has gone back, which the lineage judges once the member runs. */
    boolean hasGrownFrom(LogPosition position) {
        LogPosition other = sender.position();
        boolean sharesElection = other != null && position.lineage().sharesElection(other.lineage(), 0);
        return isOwn() && (sharesElection || (self != null && hasOwnFiles(self.memberId())));
    }

    /** The sender has founded the cluster with auto, and has stored the data dir with which this member answered. */
    boolean hasRecorded() {
        return own.isAuto && hasOwnFiles(own.plannedId());
    }

    /**
     * Whether {@code etcdctl member add} has made this member. The members that etcdutl has restored have no names
     * either, but their ids show that they are founders, which may have acknowledged writes with another peer.
     */
    boolean hasAdded() {
        return self != null && self.isNewlyAdded() && !hasIdOfToken(self) && clusterId != ClusterIds.ofMembers(members);
    }

    /** Whether the cluster that has removed this member has added its URLs again, under a new id. */
    boolean hasAddedAgain() {
        return isOwn() && self != null && self.isNewlyAdded() && !identity().equals(own.files.logIdentity());
    }

    boolean hasPlannedId() {
        return clusterId == own.plan.identity().clusterId();
    }

    boolean hasOtherPlan() {
        return isEmpty() && sender.plan() != own.planHash();
    }

    /**
     * A cluster stores no token. An id that follows from the token proves that it is the same. A restore or a change
     * of the members may have left no such id, so the token in the flags of the sender decides then. A sender that
     * waits for a rescue names only the id that its flags give it.
     */
    boolean hasOwnToken() {
        long plannedId = ClusterIds.ofInitialMember(List.of(url.toString()), own.flags.token());
        return sender.plan() == ClusterIds.ofToken(own.flags.token())
                || (isEmpty() && sender.memberId() == plannedId)
                || members.stream().anyMatch(this::hasIdOfToken);
    }

    private boolean hasIdOfToken(ClusterMember member) {
        return member.memberId() == ClusterIds.ofInitialMember(member.peerUrls(), own.flags.token());
    }

    /** An address alone proves nothing, because an unrelated store may have taken it over. */
    boolean expectsThis() {
        boolean hasName = self != null && List.of("", own.flags.memberName()).contains(self.name());
        return hasName && hasOwnToken() && listsPresentUrls();
    }

    /** Names why the data of that cluster must not replace the files of this member; empty if it may. */
    String obstacleToHealing() {
        if (self == null) {
            return "unlisted";
        } else if (own.files.restoreId() != 0 && own.files.restoreId() != restoreId) {
            return "restored";
        }
        return own.files.logIdentity() == null || identity().equals(own.files.logIdentity()) ? "" : "foreign";
    }

    /** That of this member in that cluster. */
    WalIdentity identity() {
        return new WalIdentity(clusterId, Objects.requireNonNull(self).memberId());
    }

    InitialState joining(List<ClusterMember> latest) {
        return new InitialState(identity(), latest, List.of(), restoreId);
    }
}
