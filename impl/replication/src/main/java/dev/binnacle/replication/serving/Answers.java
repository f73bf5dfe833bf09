package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The answers of one moment, from which the observations are read. */
final class Answers {
    final Situation situation;
    final Round round;

    /** Of the members that run or are empty. */
    final List<Answer> present;

    /** Of the running members that have their list of members, and whose store counts. */
    final List<Answer> clusters;

    /** As {@link #present}, with the last answers of the members that have fallen silent. */
    final List<Answer> remembered;

    /** The last answer of each member that may have data of clients, whether it runs or waits. */
    final List<Answer> withData;

    Answers(Situation situation, Round round) {
        this.situation = situation;
        this.round = round;
        this.present = List.copyOf(round.replies.values());
        this.remembered = round.remembered();
        this.withData = round.latest.values().stream()
                .filter(each -> each.mayHaveData() && !isSelf(each))
                .toList();
        this.clusters = present.stream()
                .filter(each -> !each.members.isEmpty() && !isSelf(each) && counts(each))
                .toList();
    }

    /** Another name may lead back to a lone member, or to a copy of it. */
    private boolean isSelf(Answer answer) {
        return situation.isLone() && answer.hasOwnFiles(answer.sender.memberId());
    }

    /** Beside data of clients, a store without any counts for nothing, however many members it has. */
    boolean counts(Answer cluster) {
        boolean isBesideData = situation.isLone()
                ? situation.state() != MemberState.LONE_UNWRITTEN
                : situation.hasNoEntries() && withData.stream().anyMatch(each -> each.hasData() && each.hasOwnToken());
        return !isBesideData || withData.stream().anyMatch(cluster::isSameCluster);
    }

    Optional<Evidence> anyCluster(Predicate<Answer> shows) {
        return Evidence.first(clusters, "", shows);
    }

    /** Whether those that answer for the same cluster, with this member if it counts, are a majority of its voters. */
    boolean hasMajority(Answer cluster, boolean countsThis) {
        return isMajority(
                cluster,
                member -> hasAnswered(member, cluster, present)
                        || (countsThis
                                && member.memberId() == cluster.identity().memberId()));
    }

    /** The same with the members that have fallen silent, in this process or in an earlier one. */
    boolean hadMajority(Answer cluster) {
        List<URI> silent = situation.formerMajority().stream()
                .filter(url -> !round.replies.containsKey(url))
                .toList();
        return isMajority(
                cluster,
                member -> hasAnswered(member, cluster, remembered)
                        || PeerAddresses.urlsOf(member).stream().anyMatch(silent::contains));
    }

    private static boolean hasAnswered(ClusterMember member, Answer cluster, List<Answer> heard) {
        return heard.stream()
                .anyMatch(each -> cluster.isSameCluster(each) && each.sender.memberId() == member.memberId());
    }

    private static boolean isMajority(Answer cluster, Predicate<ClusterMember> counts) {
        List<ClusterMember> voters =
                cluster.members.stream().filter(member -> !member.isLearner()).toList();
        return 2 * voters.stream().filter(counts).count() > voters.size();
    }

    /** A healing from a former member would bring back what the operator has given up for a restored cluster. */
    boolean isSuperseded(Answer former, Predicate<Answer> counts) {
        Predicate<Answer> isOtherRestore = each -> each.restoreId != 0 && each.restoreId != former.restoreId;
        return clusters.stream().anyMatch(isOtherRestore.and(counts));
    }
}
