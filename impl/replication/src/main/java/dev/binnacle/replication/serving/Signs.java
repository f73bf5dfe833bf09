package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Sign;
import dev.binnacle.replication.rules.ServingRules.Stake;
import dev.binnacle.replication.serving.Answers.Look;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the signs for {@link ServingRules} from the answers of one moment. */
final class Signs {
    /** With little processor time, a new JVM can spend a whole timeout on loading the code for its first request. */
    private static final int ATTEMPT_COUNT = 3;

    private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(10);
    private static final Duration VOLUME_INTERVAL = Duration.ofSeconds(2);

    final Situation situation;
    final Answers round;
    private final Own own;
    final List<Answer> answers;

    /** The answers that list members. */
    final List<Answer> clusters;

    /** With the last answers of the members that have fallen silent. */
    final List<Answer> remembered;

    /** @param variant names its text in {@link Explanations}; empty for the usual text of the sign */
    record Finding(String variant, @Nullable Answer answer, Object detail) {
        static Finding of(Object detail) {
            return new Finding("", null, detail);
        }
    }

    Signs(Situation situation, Answers round) {
        this.situation = situation;
        this.own = situation.own();
        this.round = round;
        this.answers = List.copyOf(round.replies.values());
        this.remembered = round.remembered();
        // Another name may lead back to a lone member, or to a copy of it.
        Predicate<Answer> isSelf = each -> situation.isAlone() && each.hasOwnFiles(each.sender.memberId());
        this.clusters = answers.stream()
                .filter(each -> !each.members.isEmpty() && !isSelf.test(each))
                .toList();
    }

    Optional<Finding> find(Sign sign) {
        boolean isForced = situation.order() == Order.FORCE;
        boolean isRescued = situation.awaitsRescue();
        return switch (sign) {
            case PENDING -> when(!round.isComplete());
            case UNCONFIRMED -> when(isUnconfirmed());
            case SILENT -> situation.hasLost() ? when(round.areSilent(situation.witnesses())) : missing();
            case UNHEARD -> unheard();
            // As in etcd, a cluster with another id is no reason for a lone member to stop, unless it can serve.
            case KNOWN -> any(situation.isAlone() ? each -> each.hasOwnId() && isFormer(each) : this::isWitness);
            case RETRACTED -> first(remembered, "", this::hasRetracted);
            case EXPECTED -> any(Answer::expectsThis).or(() -> when(!own.listedUrls.isEmpty(), "listed", ""));
            case ADDED -> any(situation.stake() == Stake.REMOVED ? Answer::hasAddedAgain : Answer::hasAdded);
            case RECORDED -> any(Answer::hasRecorded);
            case LISTED -> when(chosen().isPresent());
            case RUNNING -> running();
            case MAJORITY -> any(isForced ? this::completesMajority : isRescued ? this::canBeFollowed : this::isRival);
            case REPLACED -> any(this::isReplaced);
            case NEWER -> isForced ? any(this::isNewerPeer) : newerThanSurvivor();
            case TWO_CLUSTERS -> any(each -> !each.isSameCluster(clusters.getFirst()));
            // The operator empties one member after the other, and gives each a new token, to begin a new cluster.
            case OTHER_TOKEN -> any(each -> isWitness(each) && !each.hasPlannedId() && !each.hasOwnToken());
            case OTHER_CLUSTER -> situation.order() == Order.EXISTING ? mismatch() : otherCluster();
            case OTHER_STORE -> any(this::isLoneStore);
            case OTHER_URLS -> otherUrls();
            case OTHER_DATA -> otherData().filter(finding -> chosen().isEmpty());
            case OTHERS_FIRST -> isRescued ? othersSetAsideFirst() : othersBeginFirst();
            case NO_SOURCE ->
                when(isRescued ? isSurvivorEmpty() : situation.sources().isEmpty());
            case BAD_FLAGS -> own.flaw().map(Finding::of);
            case EARLY -> when(own.clock.wallTimeMs() < own.data.rescuedAtMs());
            case BACKUP -> isForced || isRescued ? laterBackup() : look(sign, BACKUP_INTERVAL, this::backup);
            case NONE -> (situation.hasLost() ? obstacleToHealing() : when(false)).or(() -> when(true));
        };
    }

    private static Optional<Finding> when(boolean isSeen) {
        return when(isSeen, "", "");
    }

    private static Optional<Finding> when(boolean isSeen, String variant, Object detail) {
        return isSeen ? Optional.of(new Finding(variant, null, detail)) : Optional.empty();
    }

    private static Optional<Finding> first(List<Answer> some, String variant, Predicate<Answer> test) {
        return some.stream().filter(test).findFirst().map(answer -> new Finding(variant, answer, ""));
    }

    private Optional<Finding> any(Predicate<Answer> test) {
        return first(clusters, "", test);
    }

    /** An obstacle is looked at again after the interval. A look that has found none stands. */
    private Optional<Finding> look(Sign sign, Duration interval, Supplier<Optional<Finding>> obstacle) {
        Look last = round.looks.get(sign);
        if (last == null || last.isDue(interval, own.clock)) {
            last = new Look(obstacle.get(), own.clock.nowNs());
            round.looks.put(sign, last);
        }
        return last.obstacle();
    }

    /** Whether those that answer for the same cluster, with this member if it counts, are a majority of its voters. */
    private boolean hasMajority(Answer cluster, boolean countsThis) {
        Set<Long> silent = new HashSet<>();
        cluster.members.stream().filter(member -> !member.isLearner()).forEach(member -> silent.add(member.memberId()));
        int voterCount = silent.size();
        answers.stream().filter(cluster::isSameCluster).forEach(each -> silent.remove(each.sender.memberId()));
        silent.removeIf(id -> countsThis && id == cluster.identity().memberId());
        return 2 * silent.size() < voterCount;
    }

    private boolean isInFlags(Answer answer) {
        return own.listedUrls.contains(answer.url);
    }

    // ---- which cluster awaits a member without entries

    /** Of the clusters that await this member, one that has added it, or else one that was restored. */
    Optional<Answer> chosen() {
        return clusters.stream()
                .filter(each -> each.self != null && !(own.files.isEmpty() && each.knowsOtherFiles()))
                .max(Comparator.comparing(Answer::hasAdded)
                        .thenComparing(each -> !each.knowsOtherFiles())
                        .thenComparing(Answer::hasRecorded)
                        .thenComparing(each -> each.restoreId != 0));
    }

    private boolean isWitness(Answer cluster) {
        return cluster.knowsOtherFiles()
                && own.files.isEmpty()
                && !isSuperseded(cluster, each -> !each.knowsOtherFiles());
    }

    /** A healing from a former member would bring back what the operator has given up for a restored cluster. */
    private boolean isSuperseded(Answer former, Predicate<Answer> counts) {
        Predicate<Answer> isOtherRestore = each -> each.restoreId != 0 && each.restoreId != former.restoreId;
        return clusters.stream().anyMatch(isOtherRestore.and(counts));
    }

    /** With the state new, silence allows a founding, so an objection still counts when its sender falls silent. */
    private Optional<Finding> otherCluster() {
        List<Answer> heard = own.isAuto ? answers : remembered;
        return first(heard, "unlisted", each -> !each.members.isEmpty() && each.self == null)
                .or(() -> first(heard, "", each -> !each.isEmpty() && !each.hasPlannedId()))
                .or(() -> when(own.listedUrls.isEmpty() && !round.urls.isEmpty() && answers.isEmpty(), "called", ""));
    }

    /** The checks of etcd for the state existing. */
    private Optional<Finding> mismatch() {
        Optional<Answer> closest = clusters.stream().min(Comparator.comparing(Answer::knowsOtherFiles));
        List<ClusterMember> members =
                chosen().or(() -> closest).map(each -> each.members).orElse(List.of());
        if (members.size() != own.flags.initialMembers().size()) {
            return when(!members.isEmpty(), "count", members.size());
        }
        for (var each : own.flags.initialMembers().entrySet()) {
            Predicate<Set<URI>> isSame = urls -> own.addresses.areSame(urls, each.getValue());
            if (members.stream().map(PeerAddresses::urlsOf).noneMatch(isSame)) {
                return when(true, "unmatched", each.getKey() + "=" + InitialState.join(each.getValue()));
            }
        }
        return when(chosen().isEmpty(), "unadded", "");
    }

    /**
     * A restored cluster begins without any memory of its members. m1 and m2 have acknowledged a write, m2 has lost its
     * disk, and m3 starts for the first time. Only m1 knows that m2 has run.
     */
    private Optional<Finding> unheard() {
        return remembered.stream()
                .filter(each -> own.files.isEmpty() && each.restoreId != 0 && !each.hasAdded())
                .flatMap(Answer::others)
                .filter(member -> Collections.disjoint(PeerAddresses.urlsOf(member), round.replies.keySet()))
                .findFirst()
                .map(member -> Finding.of(String.join(",", member.peerUrls())));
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
     * data dirs that were empty before this round and in it were all empty when it began. Without auto, only a refused
     * connection shows that a member is off.
     */
    private boolean isUnconfirmed() {
        return own.isAuto
                ? !agreeing(answers).equals(agreeing(round.earlier.values()))
                : round.roundCount < ATTEMPT_COUNT && (round.hasTimedOut || situation.order() == Order.EXISTING);
    }

    /** Names the initial members that have not agreed, or one that has another plan. */
    private Optional<Finding> missing() {
        Set<Long> agreed = (situation.awaitsRescue() ? waiting() : agreeing(answers)).keySet();
        String names =
                namesOf(id -> id != own.plannedId() && !agreed.contains(id)).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? when(false)
                : first(answers, "plan", Answer::hasOtherPlan).or(() -> when(true, "", names));
    }

    private Stream<String> namesOf(LongPredicate ids) {
        return own.plan.members().stream()
                .filter(member -> ids.test(member.memberId()))
                .map(ClusterMember::name)
                .sorted();
    }

    private Optional<Finding> othersBeginFirst() {
        return first(answers, "", each -> !each.isEmpty())
                .or(() -> when(!own.data.source().isEmpty() && !own.isRestorer(), "restorer", ""));
    }

    /** Data that appears after a look has found none is that of a peer on the same volume. */
    Optional<Finding> otherData() {
        return look(Sign.OTHER_DATA, VOLUME_INTERVAL, () -> own.data.otherData().map(Finding::of));
    }

    private Optional<Finding> backup() {
        try {
            return own.data.obstacle().map(Finding::of);
        } catch (IOException e) {
            return unusableBackup(e);
        }
    }

    /** A backup that cannot be read may hold a cluster. */
    static Optional<Finding> unusableBackup(IOException failure) {
        return when(true, "unusable", String.valueOf(failure.getMessage()));
    }

    // ---- which cluster has a claim to a lone member

    /**
     * Each listed member may have been restored in the same way, and start later. Until then it is as silent as one
     * that is gone for good, so only the operator can tell whether this store is the only one.
     */
    private Optional<Finding> otherUrls() {
        List<ClusterMember> members = situation.table().members();
        boolean isMeant = own.listedUrls.isEmpty() || own.config.storage().forcesNewCluster();
        boolean isOther =
                !isMeant && own.addresses.findSelf(own.config, members).isEmpty();
        return when(isOther, "", String.join(",", members.getFirst().peerUrls()));
    }

    private boolean isFormer(Answer cluster) {
        return cluster.expectsThis() && cluster.knowsOtherFiles() && !cluster.hasGrownFrom(position());
    }

    private LogPosition position() {
        return Objects.requireNonNull(situation.position());
    }

    private boolean isRival(Answer cluster) {
        boolean isListed = isInFlags(cluster) && !(position().wasLeader() && cluster.hasGrownFrom(position()));
        return hasMajority(cluster, false) && cluster.listsPresentUrls() && (isListed || isFormer(cluster));
    }

    boolean isReplaced(Answer cluster) {
        boolean isRemoved = cluster.hasOwnId() && situation.table().removedIds().contains(cluster.sender.memberId());
        return isRemoved || (own.record().has(Note.RESCUED) && cluster.members.size() > 1 && isFormer(cluster));
    }

    /**
     * The operator has started or restored each member with a list of only itself. A member asks before it leads, so
     * one that serves already stops only for another that does, and after an order only for one that has an order too.
     */
    private boolean isLoneStore(Answer cluster) {
        ClusterMember only = cluster.members.getFirst();
        LogPosition other = cluster.sender.position();
        boolean isListed = isInFlags(cluster)
                && (!only.hasStarted() || own.flags.initialMembers().containsKey(only.name()));
        boolean isEqual = cluster.restoreId != 0 || !own.files.began(Origin.RESTORED);
        boolean counts = other != null
                && other.lastWriteIndex() > 0
                && (!position().wasLeader() || (other.wasLeader() && isEqual));
        return cluster.members.size() == 1 && cluster.hasOwnToken() && isListed && counts;
    }

    // ---- what a force or a rescue would give up

    /** Is false for the original of a copy, and for a cluster that emptied members have begun. */
    private boolean isPeer(Answer cluster) {
        return cluster.isOwn() && cluster.listsPresentUrls() && cluster.knowsThis() && !doesOriginalAnswer();
    }

    /** At the URLs of this member, only the original of a copy can answer. */
    private boolean doesOriginalAnswer() {
        return clusters.stream().anyMatch(each -> own.config.peerUrls().contains(each.url) && each.isOwn());
    }

    private boolean completesMajority(Answer cluster) {
        return isPeer(cluster) && hasMajority(cluster, situation.position() != null);
    }

    private boolean isNewerPeer(Answer cluster) {
        return isPeer(cluster) && (situation.position() == null || cluster.sender.isNewerThan(position()));
    }

    /** A copy drops no write while its original runs, and a member without peers drops none. A finding stands. */
    private Optional<Finding> laterBackup() {
        boolean isCopy = clusters.stream().anyMatch(each -> each.isOwn() && !isPeer(each));
        if (own.files.record() == null || own.files.isEmpty() || own.peerUrls().isEmpty() || isCopy) {
            return Optional.empty();
        }
        Supplier<Optional<Finding>> later =
                () -> own.data.laterBackup(own.record()).map(Finding::of);
        return look(Sign.BACKUP, ChronoUnit.FOREVER.getDuration(), later);
    }

    /** The initial members that wait with the same plan, and this one, by id. */
    private Map<Long, Sender> waiting() {
        Map<Long, Sender> waiting = new TreeMap<>();
        answers.stream()
                .filter(each -> each.isEmpty() && !each.hasOtherPlan())
                .forEach(each -> waiting.put(each.sender.memberId(), each.sender));
        waiting.put(own.plannedId(), new Sender(own.plannedId(), 0, Map.of(), position()));
        return waiting;
    }

    private Sender survivor() {
        ClusterMember named = own.plan.members().stream()
                .filter(member -> member.name().equals(own.restorer()))
                .findFirst()
                .orElseThrow();
        return waiting().getOrDefault(named.memberId(), Sender.UNKNOWN);
    }

    private boolean isSurvivorEmpty() {
        return survivor().position() == null && !survivor().dataDirs().isEmpty();
    }

    /** Whether the sender runs with this member's cluster or waits, and the list has it under none of its URLs. */
    private boolean isLeftOut(Answer answer) {
        boolean isListed = answers.stream()
                .anyMatch(each -> (isInFlags(each) || own.config.peerUrls().contains(each.url))
                        && each.sender.memberId() == answer.sender.memberId());
        return !isListed && (answer.isEmpty() ? !doesOriginalAnswer() : isPeer(answer));
    }

    /** A listed member counts, and another one if its cluster has a majority without this member. */
    private boolean isRunning(Answer cluster) {
        return isInFlags(cluster) || (isLeftOut(cluster) && hasMajority(cluster, false));
    }

    /** While the others serve, the survivor follows their leader, so that the rescue keeps their new writes. */
    private boolean canBeFollowed(Answer cluster) {
        boolean isSameRestore = cluster.restoreId == own.files.restoreId();
        return situation.loss() == null && isSameRestore && isRunning(cluster) && hasMajority(cluster, false);
    }

    private Optional<Finding> running() {
        List<URI> urls =
                clusters.stream().filter(this::isRunning).map(each -> each.url).toList();
        return when(!urls.isEmpty(), own.listedUrls.containsAll(urls) ? "" : "unlisted", urls);
    }

    /** Every member compares, so that none sets its data aside and the operator can still take the flag away. */
    private Optional<Finding> newerThanSurvivor() {
        LogPosition survivor = survivor().position();
        if (survivor == null) {
            return Optional.empty();
        }
        Collection<Sender> all = waiting().values();
        List<LogPosition> logs =
                all.stream().flatMap(each -> Stream.ofNullable(each.position())).toList();
        return all.stream()
                .filter(each -> all.size() == own.plan.members().size() && each.isNewerThan(survivor))
                .filter(each -> !Objects.requireNonNull(each.position()).hasOnlyTailBeyond(survivor, logs))
                .reduce((one, other) -> other.isNewerThan(one.position()) ? other : one)
                .flatMap(newest ->
                        namesOf(id -> id == newest.memberId()).findFirst().map(Finding::of))
                .or(() -> first(answers, "omitted", each -> isLeftOut(each) && each.sender.isNewerThan(survivor)));
    }

    /** A member with a tail goes first, because it needs the positions of the others to see that this may go. */
    private Optional<Finding> othersSetAsideFirst() {
        LogPosition survivor = survivor().position();
        boolean isAhead = survivor != null && position().isNewerThan(survivor);
        Map<Long, Sender> first = waiting();
        first.values()
                .removeIf(
                        each -> own.isRestorer() ? !each.dataDirs().isEmpty() : isAhead || !each.isNewerThan(survivor));
        return namesOf(id -> id != own.plannedId() && first.containsKey(id))
                .findFirst()
                .map(Finding::of);
    }

    // ---- whether a loss still stands

    /** The witness was emptied or restored, or an empty member finds a restored cluster of which that is no part. */
    private boolean hasRetracted(Answer last) {
        if (!situation.witnesses().contains(last.url)) {
            return false;
        } else if (answers.contains(last) && (last.isEmpty() || !last.members.isEmpty()) && !last.knowsThis()) {
            return last.self == null || last.obstacleToHealing().isEmpty();
        }
        return own.files.isEmpty() && isSuperseded(last, each -> each.self != null && !each.knowsThis());
    }

    /** Only explains why a healing takes long. */
    private Optional<Finding> obstacleToHealing() {
        return remembered.stream()
                .filter(each ->
                        !each.members.isEmpty() && !each.obstacleToHealing().isEmpty())
                .findFirst()
                .map(each -> new Finding(each.obstacleToHealing(), each, ""))
                .or(() -> when(round.isRunningElsewhere, "running", ""))
                .or(() -> when(own.files.isEmpty() && own.listedUrls.isEmpty(), "alone", ""));
    }
}
