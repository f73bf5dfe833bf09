package dev.binnacle.spec.script;

import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.script.Trial.Move;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets the faults of a run stop for a group of members, until they reach a {@link RecoveryGoal}. Earlier messages are
 * lost, and new ones within the group arrive in order. In each round, the leaders send heartbeats, and one member that
 * hears no leader times out. A member that hears one never does, because a needless election can hide a stall. The
 * first time that the group has no leader, two members time out together, so that they may split the vote.
 */
final class Recovery {
    private static final int DELIVERIES_PER_EXCHANGE_MAX = 500;

    /** A leader may need further rounds for each entry: to go back to it, and to send it. */
    private static final int ROUND_COUNT_MIN = 150;

    private static final int ROUNDS_PER_ENTRY = 4;
    private static final int DELIVERY_COUNT_MAX = 30_000;

    /** So many exchanges may be cut short while no log changes. Timers fire between them, and may end them. */
    private static final int IDLE_EXCHANGE_COUNT_MAX = 12;

    /**
     * Retries that cause further retries multiply. A real transport ends that when its buffer is full, by closing the
     * connection. This buffer has room for every entry of a run in a message of its own.
     */
    private static final int PACKETS_PER_LINK_MAX = RunSearch.STEPS_PER_RUN + 50;

    /** Not every heartbeat timer concerns every follower, so the patience doubles with each new leader. */
    private static final int SILENT_ROUND_COUNT_MAX = 32;

    /** So many are enough to recognize a stall that a longer run has shown. */
    private static final int IDLE_ROUND_COUNT = 12;

    private final Trial trial;
    private final DrivenCluster cluster;
    private final List<DrivenMember> group;
    private final RecoveryGoal goal;
    private final int firstMoveId;
    private final int deliveryCountMax; // lower if a storm need only be recognized
    private final Rounds rounds = new Rounds();
    private final Rounds deliveries = new Rounds();

    /** The round in which each member has last heard a leader or timed out, by its number. */
    private final int[] heardIn = new int[Step.MEMBER_COUNT_MAX + 1];

    private int round;
    private int patience = 1;
    private long termOfLeader = -1;
    private int unendedExchangeCount;
    private int idleExchangeCount;
    private int deliveryCount;
    private boolean hasOverflowed;
    private boolean hasTimedOutTogether;
    private int deliveriesSinceOther;
    private int idleRoundCount;
    private long sumOfIndexes;

    private Recovery(Trial trial, List<DrivenMember> group, List<RecoveryGoal.Confirmation> confirmations) {
        this.trial = trial;
        this.cluster = trial.cluster();
        this.group = group;
        this.goal = new RecoveryGoal(trial, group, confirmations);
        this.firstMoveId = trial.nextId();
        this.deliveryCountMax = DELIVERIES_PER_EXCHANGE_MAX / (trial.expects(Stall.Symptom.STORM) ? 5 : 1);
    }

    /** Takes the step {@code recover}: first for the majority that it names, if any, and then for all members. */
    static Optional<Stall> play(Trial trial, Step step) {
        return playForMajority(trial, step)
                .or(() -> new Recovery(
                                trial,
                                List.copyOf(trial.cluster().members()),
                                List.of(RecoveryGoal.Confirmation.values()))
                        .play());
    }

    /** The first half of the step {@code recover}. */
    static Optional<Stall> playForMajority(Trial trial, Step step) {
        DrivenCluster cluster = trial.cluster();
        List<DrivenMember> all = List.copyOf(cluster.members());
        all.forEach(member -> trial.tryStep(Step.of(Verb.RELEASE, member.number())));
        List<DrivenMember> majority = all.stream()
                .filter(member -> step.members().contains(member.number()))
                .toList();
        return majority.isEmpty() || majority.size() == all.size() || mayDisagreeOnMajority(cluster)
                ? Optional.empty()
                : new Recovery(trial, majority, List.of(RecoveryGoal.Confirmation.IN_ORDER)).play();
    }

    static boolean mayDisagreeOnMajority(DrivenCluster cluster) {
        return Stream.of(Verb.ADD_VOTER, Verb.ADD_LEARNER, Verb.PROMOTE, Verb.REMOVE)
                .anyMatch(verb -> cluster.countOf(verb) > 0);
    }

    /** The step for the smallest majority that has the first of these members. */
    static Step stepFor(ClusterSettings settings, List<Integer> preferred) {
        int count = settings.voterCount();
        List<Integer> majority = Stream.concat(
                        preferred.stream(), IntStream.rangeClosed(1, count).boxed())
                .filter(number -> number <= count)
                .distinct()
                .limit(preferred.isEmpty() ? 0 : count / 2 + 1)
                .sorted()
                .toList();
        return new Step(Verb.RECOVER, majority, List.of());
    }

    static boolean isMajorityOrEmpty(List<Integer> members, ClusterSettings settings) {
        return members.isEmpty() || 2 * Set.copyOf(members).size() > settings.voterCount();
    }

    private Optional<Stall> play() {
        if (hasEnded()) {
            return Optional.empty();
        }
        cluster.recorder()
                .add(
                        RunEvent.Kind.FAULT,
                        RunEvent.CLUSTER,
                        () -> "The faults stop for " + names() + ": from here on, all their new messages arrive");
        long lastIndex = group.stream()
                .mapToLong(member -> member.position().lastIndex())
                .max()
                .orElseThrow();
        long roundCount = ROUND_COUNT_MIN + ROUNDS_PER_ENTRY * Math.min(lastIndex, RunSearch.STEPS_PER_RUN);
        for (round = 1; round <= roundCount && deliveryCount < DELIVERY_COUNT_MAX; round++) {
            int firstMove = trial.moves().size();
            if (playRound() || hasEnded()) {
                if (unendedExchangeCount > 0) {
                    trial.markWasteful();
                }
                return Optional.empty();
            }
            rounds.add(shapeFrom(firstMove), cluster.recorder().events().size());
            countIdleRound();
            boolean isBusy = oldestPacket().isPresent();
            if (idleExchangeCount >= IDLE_EXCHANGE_COUNT_MAX) {
                return Optional.of(isBusy ? loopOrStorm() : storm());
            } else if (idleRoundCount == (isBusy ? 1 : IDLE_ROUND_COUNT)) {
                Stall early = isBusy ? loopOrStorm() : stall();
                if (trial.expects(early.symptom())) {
                    return Optional.of(early);
                }
            }
        }
        return Optional.of(oldestPacket().isPresent() || round <= roundCount ? storm() : stall());
    }

    private Stall stall() {
        String extent = "after " + rounds.count() + " rounds of timers without faults among " + names();
        return goal.stall(leader(), extent, rounds.repetition());
    }

    /**
     * Requests and replies of Raft that go in a circle, while all hear the leader and its write stays away, are a
     * stall. Other messages that have not ended may do work that the check cannot see.
     */
    private Stall loopOrStorm() {
        Optional<Stall.Repetition> loop = deliveries.repetition();
        return loop.isPresent()
                        && !hasOverflowed
                        && group.stream().allMatch(member -> round - heardIn[member.number()] <= 1)
                        && 2 * deliveriesSinceOther > deliveryCountMax
                        && leader().filter(goal::lacksWrite).isPresent()
                ? goal.stall(leader(), "after thousands of messages without faults among " + names(), loop)
                : storm();
    }

    /** In an idle round, no log grows and nothing is committed. */
    private void countIdleRound() {
        long sum = group.stream()
                .map(DrivenMember::position)
                .mapToLong(at -> at.lastIndex() + at.commitIndex())
                .sum();
        idleRoundCount = sum == sumOfIndexes ? idleRoundCount + 1 : 0;
        idleExchangeCount = sum == sumOfIndexes ? idleExchangeCount : 0;
        sumOfIndexes = sum;
    }

    private Stall storm() {
        String detail = names() + " exchange hundreds of messages without a timer, again and again, and have not"
                + " answered their client. They might do so later, so their progress is not judged";
        return new Stall(Stall.Symptom.STORM, detail, deliveries.repetition());
    }

    private String names() {
        return group.size() == cluster.members().size()
                ? "all members"
                : group.stream()
                        .map(member -> "m" + member.number())
                        .collect(Collectors.joining(", "))
                        .replaceFirst(", (?=[^,]*$)", " and ");
    }

    private boolean hasEnded() {
        return trial.hasEnded() || !cluster.obstacleTo(Step.of(Verb.TIMEOUT, 1)).isEmpty();
    }

    /** Returns whether the goal is reached. */
    private boolean playRound() {
        leader().ifPresent(goal::ask);
        boolean isQuiet = exchange();
        if (isReached()) {
            return true;
        }
        for (DrivenMember member : group) {
            if (member.isLeader()) {
                heardIn[member.number()] = round;
                trial.tryStep(Step.of(Verb.TIMEOUT, member.number()));
            }
        }
        isQuiet = isQuiet && exchange();
        if (isReached()) {
            return true;
        }
        fireElectionTimer();
        if (isQuiet) {
            exchange();
        }
        return isReached();
    }

    private boolean isReached() {
        return leader().filter(goal::isReached).isPresent();
    }

    private Optional<DrivenMember> leader() {
        return group.stream()
                .filter(DrivenMember::isLeader)
                .max(Comparator.comparingLong(member -> member.position().term()));
    }

    private void fireElectionTimer() {
        Optional<DrivenMember> leader = leader();
        if (leader.isPresent() && leader.get().position().term() != termOfLeader) {
            termOfLeader = leader.get().position().term();
            patience = Math.min(2 * patience, SILENT_ROUND_COUNT_MAX);
        }
        List<DrivenMember> due = group.stream()
                .filter(member -> !member.isLeader())
                .sorted(Comparator.comparingInt(member -> heardIn[member.number()]))
                .filter(member -> leader.isEmpty() || round - heardIn[member.number()] >= patience)
                .limit(leader.isEmpty() && !hasTimedOutTogether ? 2 : 1)
                .toList();
        hasTimedOutTogether |= leader.isEmpty();
        for (DrivenMember member : due) {
            heardIn[member.number()] = round;
            trial.tryStep(Step.of(Verb.TIMEOUT, member.number()));
        }
    }

    /** Returns whether the messages have ended by themselves. */
    private boolean exchange() {
        for (int count = 0; count < deliveryCountMax; count++) {
            Packet packet = oldestPacket().orElse(null);
            if (packet == null || hasEnded()) {
                return true;
            }
            trial.tryStep(cluster.network().stepFor(Verb.DELIVER, packet));
            deliveryCount++;
            DrivenMember.Position sender = cluster.member(packet.from()).position();
            DrivenMember.Position receiver = cluster.member(packet.to()).position();
            if (sender.role() == RoleName.LEADER
                    && sender.term() == receiver.term()
                    && receiver.role() != RoleName.CANDIDATE
                    && receiver.role() != RoleName.PRE_CANDIDATE) {
                heardIn[packet.to()] = round;
            }
            if (unendedExchangeCount == 0) {
                deliveriesSinceOther = packet.kind().equals("other") ? 0 : deliveriesSinceOther + 1;
                deliveries.add(
                        List.of(packet.from(), packet.to(), packet.kind()),
                        cluster.recorder().events().size());
            }
            if (newPacketsOf(packet.to(), packet.from()).size() > PACKETS_PER_LINK_MAX) {
                closeConnection(packet.to(), packet.from());
                break;
            }
        }
        unendedExchangeCount++;
        idleExchangeCount++;
        return false;
    }

    private void closeConnection(int one, int other) {
        hasOverflowed = true;
        for (List<Packet> link : List.of(newPacketsOf(one, other), newPacketsOf(other, one))) {
            link.forEach(packet -> trial.tryStep(cluster.network().stepFor(Verb.DROP, packet)));
        }
        goal.giveUpReads();
    }

    private List<Packet> newPacketsOf(int from, int to) {
        List<Packet> packets = cluster.network().between(from, to, "");
        packets.removeIf(packet -> packet.origin() < firstMoveId);
        return packets;
    }

    private Optional<Packet> oldestPacket() {
        for (Packet packet : cluster.network().packets()) {
            if (packet.origin() >= firstMoveId && group.contains(cluster.member(packet.to()))) {
                return Optional.of(packet);
            }
        }
        return Optional.empty();
    }

    private List<Object> shapeFrom(int firstMove) {
        List<Object> shape = new ArrayList<>();
        for (Move move : trial.moves().subList(firstMove, trial.moves().size())) {
            shape.add(List.of(
                    move.step().verb(), move.step().members(), move.step().kind()));
        }
        group.forEach(member -> shape.add(member.position().role()));
        return shape;
    }
}
