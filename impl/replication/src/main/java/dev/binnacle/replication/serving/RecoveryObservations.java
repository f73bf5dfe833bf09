package dev.binnacle.replication.serving;

import static dev.binnacle.replication.serving.Evidence.first;
import static dev.binnacle.replication.serving.Evidence.when;

import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Observation;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a member observes before {@code --force-new-cluster} or a rescue acts: what that would give up. */
final class RecoveryObservations {
    private final Answers answers;
    private final Situation situation;
    private final LocalFacts own;

    RecoveryObservations(Answers answers) {
        this.answers = answers;
        this.situation = answers.situation;
        this.own = situation.own();
    }

    /** Is false for the original of a copy, and for a cluster that emptied members have begun. */
    private boolean isPeer(Answer cluster) {
        return cluster.isOwn() && cluster.listsPresentUrls() && cluster.knowsThis() && !doesOriginalAnswer();
    }

    /** At the URLs of this member, only the original of a copy can answer. */
    private boolean doesOriginalAnswer() {
        return answers.clusters.stream().anyMatch(each -> own.config.peerUrls().contains(each.url) && each.isOwn());
    }

    boolean completesMajority(Answer cluster) {
        return isPeer(cluster) && answers.hasMajority(cluster, situation.position() != null);
    }

    boolean isNewerPeer(Answer cluster) {
        return isPeer(cluster) && (situation.position() == null || cluster.sender.isNewerThan(situation.position()));
    }

    /** A copy drops no write while its original runs, and a member without peers drops none. A finding stands. */
    Optional<Evidence> laterBackup() {
        boolean isCopy = answers.clusters.stream().anyMatch(each -> each.isOwn() && !isPeer(each));
        if (own.files.record() == null || own.files.isEmpty() || own.peerUrls().isEmpty() || isCopy) {
            return Optional.empty();
        }
        Supplier<Optional<Evidence>> later =
                () -> own.data.laterBackup(own.record()).map(Evidence::of);
        return answers.round.checks.get(
                Observation.BACKUP_IS_NEWER, ChronoUnit.FOREVER.getDuration(), own.clock, later);
    }

    boolean isTooEarly() {
        return own.clock.wallTimeMs() < own.data.rescuedAtMs();
    }

    /** The initial members that wait with the same plan, and this one, by id. */
    Map<Long, Sender> participants() {
        Map<Long, Sender> waiting = new TreeMap<>();
        answers.present.stream()
                .filter(each -> each.isEmpty() && !each.hasOtherPlan())
                .forEach(each -> waiting.put(each.sender.memberId(), each.sender));
        waiting.put(own.plannedId(), new Sender(own.plannedId(), 0, Map.of(), situation.knownPosition()));
        return waiting;
    }

    private Sender survivor() {
        ClusterMember named = own.plan.members().stream()
                .filter(member -> member.name().equals(own.restorer()))
                .findFirst()
                .orElseThrow();
        return participants().getOrDefault(named.memberId(), Sender.UNKNOWN);
    }

    boolean isSurvivorEmpty() {
        return survivor().position() == null && !survivor().dataDirs().isEmpty();
    }

    /** Whether the sender runs with this member's cluster or waits, and the list has it under none of its URLs. */
    private boolean isLeftOut(Answer answer) {
        boolean isListed = answers.present.stream()
                .anyMatch(each -> (each.isInFlags() || own.config.peerUrls().contains(each.url))
                        && each.sender.memberId() == answer.sender.memberId());
        return !isListed && (answer.isEmpty() ? !doesOriginalAnswer() : isPeer(answer));
    }

    /** A listed member counts, and another one if its cluster has a majority without this member. */
    private boolean isRunning(Answer cluster) {
        return cluster.isInFlags() || (isLeftOut(cluster) && answers.hasMajority(cluster, false));
    }

    boolean canBeFollowed(Answer cluster) {
        boolean isSameRestore = cluster.restoreId == own.files.restoreId();
        return situation.loss() == null && isSameRestore && isRunning(cluster) && answers.hasMajority(cluster, false);
    }

    Optional<Evidence> running() {
        List<URI> urls = answers.clusters.stream()
                .filter(this::isRunning)
                .map(each -> each.url)
                .toList();
        return when(!urls.isEmpty(), own.listedUrls.containsAll(urls) ? "" : "unlisted", urls);
    }

    /** Every member compares, so that none sets its data aside and the operator can still take the flag away. */
    Optional<Evidence> newerThanSurvivor() {
        LogPosition survivor = survivor().position();
        if (survivor == null) {
            return Optional.empty();
        }
        Collection<Sender> all = participants().values();
        List<LogPosition> logs =
                all.stream().flatMap(each -> Stream.ofNullable(each.position())).toList();
        return all.stream()
                .filter(each -> all.size() == own.plan.members().size() && each.isNewerThan(survivor))
                .filter(each -> !Objects.requireNonNull(each.position()).hasOnlyTailBeyond(survivor, logs))
                .reduce((one, other) -> other.isNewerThan(one.position()) ? other : one)
                .flatMap(newest ->
                        own.namesOf(id -> id == newest.memberId()).findFirst().map(Evidence::of))
                .or(() -> first(
                        answers.present, "omitted", each -> isLeftOut(each) && each.sender.isNewerThan(survivor)));
    }

    /** A member with a tail goes first, because it needs the positions of the others to see that this may go. */
    Optional<Evidence> earlierParticipant() {
        LogPosition survivor = survivor().position();
        boolean isAhead = survivor != null && situation.knownPosition().isNewerThan(survivor);
        Map<Long, Sender> earlier = participants();
        earlier.values()
                .removeIf(
                        each -> own.isRestorer() ? !each.dataDirs().isEmpty() : isAhead || !each.isNewerThan(survivor));
        return own.namesOf(id -> id != own.plannedId() && earlier.containsKey(id))
                .findFirst()
                .map(Evidence::of);
    }
}
