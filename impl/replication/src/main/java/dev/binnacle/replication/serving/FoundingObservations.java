package dev.binnacle.replication.serving;

import static dev.binnacle.replication.serving.Evidence.first;
import static dev.binnacle.replication.serving.Evidence.when;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.Observation;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a member without entries observes: which cluster awaits it, and whether it may begin one. */
final class FoundingObservations {
    /** With little processor time, a new JVM can spend a whole timeout on loading the code for its first request. */
    private static final int ATTEMPT_COUNT = 3;

    private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(10);
    private static final Duration VOLUME_INTERVAL = Duration.ofSeconds(2);

    private final Answers answers;
    private final Round round;
    private final LocalFacts own;

    FoundingObservations(Answers answers) {
        this.answers = answers;
        this.round = answers.round;
        this.own = answers.situation.own();
    }

    // ---- which cluster awaits it

    /** Of the clusters that await this member, one that has added it, or else one that was restored. */
    Optional<Answer> awaiting() {
        return answers.clusters.stream()
                .filter(each -> each.self != null && !(own.files.isEmpty() && each.knowsOtherFiles()))
                .max(Comparator.comparing(Answer::hasAdded)
                        .thenComparing(each -> !each.knowsOtherFiles())
                        .thenComparing(Answer::hasRecorded)
                        .thenComparing(each -> each.restoreId != 0));
    }

    boolean isWitness(Answer cluster) {
        return cluster.knowsOtherFiles()
                && own.files.isEmpty()
                && !answers.isSuperseded(cluster, each -> !each.knowsOtherFiles());
    }

    /** The operator empties one member after the other, and gives each a new token, to begin a new cluster. */
    boolean isWitnessWithOtherToken(Answer cluster) {
        return isWitness(cluster) && !cluster.hasPlannedId() && !cluster.hasOwnToken();
    }

    /** With the state new, silence allows a founding, so an objection still counts when its sender falls silent. */
    Optional<Evidence> otherCluster() {
        List<Answer> heard = own.isAuto ? answers.present : answers.remembered;
        boolean hasCallerGone = own.listedUrls.isEmpty() && !round.urls.isEmpty() && answers.present.isEmpty();
        return first(heard, "unlisted", each -> !each.members.isEmpty() && each.self == null)
                .or(() -> first(heard, "", each -> !each.isEmpty() && !each.hasPlannedId()))
                .or(() -> when(hasCallerGone, "called", ""));
    }

    /** The checks of etcd for the state existing. */
    Optional<Evidence> differenceOfLists() {
        Optional<Answer> closest = answers.clusters.stream().min(Comparator.comparing(Answer::knowsOtherFiles));
        List<ClusterMember> members =
                awaiting().or(() -> closest).map(each -> each.members).orElse(List.of());
        if (members.size() != own.flags.initialMembers().size()) {
            return when(!members.isEmpty(), "count", members.size());
        }
        for (var each : own.flags.initialMembers().entrySet()) {
            Predicate<Set<URI>> isSame = urls -> own.addresses.areSame(urls, each.getValue());
            if (members.stream().map(PeerAddresses::urlsOf).noneMatch(isSame)) {
                return when(true, "unmatched", each.getKey() + "=" + InitialState.join(each.getValue()));
            }
        }
        return when(awaiting().isEmpty());
    }

    /**
     * A restored cluster begins without any memory of its members. m1 and m2 have acknowledged a write, m2 has lost its
     * disk, and m3 starts for the first time. Only m1 knows that m2 has run.
     */
    Optional<Evidence> silentRestoredPeer() {
        return answers.remembered.stream()
                .filter(each -> own.files.isEmpty() && each.restoreId != 0 && !each.hasAdded())
                .flatMap(Answer::others)
                .filter(member -> Collections.disjoint(PeerAddresses.urlsOf(member), round.replies.keySet()))
                .findFirst()
                .map(member -> Evidence.of(String.join(",", member.peerUrls())));
    }

    // ---- whether all members agree to begin a cluster

    /** The data dirs of the senders that know none of this member. A survivor that still has its data names none. */
    Map<Long, KnownDataDir> agreeing(Collection<Answer> some) {
        Map<Long, KnownDataDir> dataDirs = new TreeMap<>();
        for (Answer each : some) {
            Map<Long, KnownDataDir> known = each.sender.dataDirs();
            if (known.containsKey(each.sender.memberId())
                    && !each.hasOtherPlan()
                    && !known.containsKey(own.plannedId())) {
                dataDirs.put(each.sender.memberId(), known.get(each.sender.memberId()));
            }
        }
        return dataDirs;
    }

    /**
     * The answers of one round are from different moments, between which a cluster may have begun and lost a disk. But
     * data dirs that were empty before this round and in it were all empty when it began.
     */
    boolean haveFoundersChanged() {
        return !agreeing(answers.present).equals(agreeing(round.earlier.values()));
    }

    /** Only a refused connection shows that a member is off. */
    boolean hasAttemptsLeft() {
        return round.number < ATTEMPT_COUNT && (round.hasTimedOut || answers.situation.intent() == Intent.EXISTING);
    }

    Optional<Evidence> missingFounder() {
        return missingAmong(agreeing(answers.present).keySet());
    }

    /** Names the initial members that have not agreed, or one that has another plan. */
    Optional<Evidence> missingAmong(Set<Long> agreed) {
        String names =
                own.namesOf(id -> id != own.plannedId() && !agreed.contains(id)).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? when(false)
                : first(answers.present, "plan", Answer::hasOtherPlan).or(() -> when(true, "", names));
    }

    Optional<Evidence> earlierFounder() {
        return first(answers.present, "", each -> !each.isEmpty())
                .or(() -> when(!own.data.source().isEmpty() && !own.isRestorer(), "restorer", ""));
    }

    /** Data that appears after a check has found none is that of a peer on the same volume. */
    Optional<Evidence> dataNearby() {
        return round.checks.get(
                Observation.DATA_NEARBY,
                VOLUME_INTERVAL,
                own.clock,
                () -> own.data.otherData().map(Evidence::of));
    }

    Optional<Evidence> clusterInBackup() {
        return round.checks.get(Observation.BACKUP_HAS_CLUSTER, BACKUP_INTERVAL, own.clock, this::readBackup);
    }

    private Optional<Evidence> readBackup() {
        try {
            return own.data.obstacle().map(Evidence::of);
        } catch (IOException e) {
            return unusableBackup(e);
        }
    }

    /** A restore from the backup has failed. */
    void onUnusableBackup(IOException failure) {
        var _ = round.checks.put(Observation.BACKUP_HAS_CLUSTER, unusableBackup(failure), own.clock);
    }

    /** A backup that cannot be read may hold a cluster. */
    private static Optional<Evidence> unusableBackup(IOException failure) {
        return when(true, "unusable", String.valueOf(failure.getMessage()));
    }
}
