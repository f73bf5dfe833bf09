package dev.binnacle.replication.serving;

import static dev.binnacle.replication.serving.Evidence.when;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a member that could serve observes: whether another store has a claim to it. */
final class StoreObservations {
    private final Answers answers;
    private final Situation situation;
    private final LocalFacts own;

    StoreObservations(Answers answers) {
        this.answers = answers;
        this.situation = answers.situation;
        this.own = situation.own();
    }

    // ---- for a store without writes

    /**
     * The state existing founds nothing, so these may be the flags of a member to which others are still to be added.
     */
    boolean doFlagsListOthers() {
        return !own.listedUrls.isEmpty() && (situation.intent() != Intent.EXISTING || hasOtherUrls());
    }

    /** The flags that {@code etcdctl member add} prints have no token. */
    boolean expectsThis(Answer cluster) {
        return cluster.expectsThis() || (cluster.isInFlags() && cluster.listsPresentUrls());
    }

    /** A machine that was only added brings no data into the cluster. */
    boolean shouldShareStore(Answer other) {
        boolean isPeer = !other.isOwn()
                && other.hasOwnToken()
                && peerAt(other.url).filter(peer -> !peer.isNewlyAdded()).isPresent();
        return other.hasData() && (situation.isLone() ? other.isInFlags() : isPeer);
    }

    private Optional<ClusterMember> peerAt(URI url) {
        return situation.table().members().stream()
                .filter(member -> PeerAddresses.urlsOf(member).contains(url))
                .findFirst();
    }

    // ---- for a lone member with data

    private boolean hasOtherUrls() {
        return own.addresses.findSelf(own.config, situation.table().members()).isEmpty();
    }

    /**
     * A listed member that was restored in the same way, and starts later, is as silent as one that is gone for good.
     * Only an answer without data rules that out. The member asks before it leads.
     */
    Optional<Evidence> possibleTwin() {
        Round round = answers.round;
        boolean isAnyUnknown = own.listedUrls.stream()
                .filter(round.urls::contains)
                .anyMatch(url -> {
                    Answer answer = round.replies.get(url);
                    return answer == null || answer.mayHaveData();
                });
        boolean isMeant = own.config.storage().forcesNewCluster() || position().wasLeader();
        List<String> urls = situation.table().members().getFirst().peerUrls();
        return when(isAnyUnknown && !isMeant && hasOtherUrls(), "", String.join(",", urls));
    }

    private LogPosition position() {
        return situation.knownPosition();
    }

    private boolean isFormer(Answer cluster) {
        return cluster.expectsThis() && cluster.knowsOtherFiles() && !cluster.hasGrownFrom(position());
    }

    /** Files from etcd do not record that {@code --force-new-cluster} has made them, but they have its removals. */
    private boolean wasRemoved(Answer cluster) {
        return !own.files.began(Origin.RESTORED)
                && cluster.hasOwnId()
                && situation.table().removedIds().contains(cluster.sender.memberId());
    }

    /** As in etcd, a cluster with another id is no reason for a lone member to stop, unless it can serve. */
    boolean isOwnFormerCluster(Answer cluster) {
        return cluster.hasOwnId() && isFormer(cluster) && !wasRemoved(cluster);
    }

    /** A member that has seen that majority waits while any of its members answers, or may only be slow or cut off. */
    Optional<Evidence> outvotingCluster() {
        List<Answer> heard = answers.round.hasTimedOut ? answers.remembered : answers.clusters;
        return Evidence.first(heard, "", each -> each.self != null && answers.counts(each) && outvotes(each));
    }

    private boolean outvotes(Answer cluster) {
        boolean isListed = cluster.isInFlags() && !(position().wasLeader() && cluster.hasGrownFrom(position()));
        return cluster.listsPresentUrls()
                && answers.hadMajority(cluster)
                && (isListed || isFormer(cluster))
                && !wasRemoved(cluster);
    }

    boolean hasOutgrown(Answer cluster) {
        return outvotes(cluster) && cluster.hasGrownFrom(position());
    }

    /** A cluster that has met this member with other files is older than the order that has made the present ones. */
    boolean isRivalOrder(Answer cluster) {
        boolean isLater = outvotes(cluster) && !cluster.knowsThis() && !cluster.hasGrownFrom(position());
        return cluster.hasConfirmedOrder() && cluster.hasOwnToken() && (isLater || isOtherLoneStore(cluster));
    }

    /**
     * The operator has started or restored each member with a list of only itself. A member asks before it leads, so
     * one that serves already stops only for another that does, and after an order only for one that has an order too.
     */
    boolean isOtherLoneStore(Answer cluster) {
        ClusterMember only = cluster.members.getFirst();
        LogPosition other = cluster.sender.position();
        boolean isListed = cluster.isInFlags()
                && (!only.hasStarted() || own.flags.initialMembers().containsKey(only.name()));
        boolean isEqual = cluster.restoreId != 0 || !own.files.began(Origin.RESTORED);
        boolean counts = other != null
                && other.lastWriteIndex() > 0
                && (!position().wasLeader() || (other.wasLeader() && isEqual));
        return cluster.members.size() == 1 && cluster.hasOwnToken() && isListed && counts;
    }

    /** A former member may have stopped before it is asked, so its call counts unless its answer has no data. */
    Optional<Evidence> formerCaller() {
        Predicate<Answer> isFormer = answer -> answer.mayHaveData() && !answer.hasGrownFrom(position());
        return answers.round.callers.stream()
                .filter(url -> Optional.ofNullable(answers.round.latest.get(url))
                        .map(isFormer::test)
                        .orElse(true))
                .findFirst()
                .map(Evidence::of);
    }

    // ---- for a member with peers and data

    /**
     * The peer has other files than this member has met, so its order is the later one. An address alone proves
     * nothing, because an unrelated store may have taken it over. A store that lists this member refuses its handshakes
     * instead.
     */
    boolean hasReplaced(Answer other) {
        ClusterMember peer = peerAt(other.url).orElse(null);
        ClusterMember sender = ClusterMember.find(other.members, other.sender.memberId());
        if (peer == null || sender == null || other.self != null || !other.hasConfirmedOrder()) {
            return false;
        }
        KnownDataDir met = own.record().peers().get(peer.memberId());
        boolean hasOtherFiles = met == null
                ? peer.hasStarted() && !other.isOwn()
                : !met.equals(other.sender.dataDirs().get(sender.memberId()));
        boolean hasName = peer.name().isEmpty() || peer.name().equals(sender.name());
        return hasOtherFiles && hasName && other.hasOwnToken() && !other.hasGrownFrom(position());
    }
}
