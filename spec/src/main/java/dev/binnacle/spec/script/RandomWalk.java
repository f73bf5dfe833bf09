package dev.binnacle.spec.script;

import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.script.Trial.Move;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Takes random steps. Steps that are drawn evenly seldom elect a leader, so most of them deliver a recent message
 * within a group of members, and the group changes now and then. Each walk uses only some of the other kinds of steps.
 */
final class RandomWalk {
    private static final List<Integer> VOTER_COUNTS = List.of(3, 3, 3, 3, 3, 3, 2, 4, 5, 5);
    private static final int JOINER_COUNT_MAX = 2;
    private static final int PACKET_COUNT_MAX = 60; // older ones are lost
    private static final int RECENT_PACKET_COUNT = 3;
    private static final List<List<Verb>> FEATURES = List.of(
            List.of(Verb.PROPOSE, Verb.PROPOSE, Verb.PROPOSE),
            List.of(Verb.READ, Verb.READ, Verb.READ),
            List.of(Verb.CRASH),
            List.of(Verb.HOLD, Verb.HOLD, Verb.RELEASE),
            List.of(Verb.COMPACT, Verb.COMPACT),
            List.of(Verb.TRANSFER, Verb.DISCONNECT),
            List.of(Verb.REPEAT),
            List.of(Verb.ADD_VOTER, Verb.ADD_LEARNER, Verb.PROMOTE, Verb.REMOVE));

    private final Trial trial;
    private final DrivenCluster cluster;
    private final SplittableRandom random;
    private final List<Verb> verbs = new ArrayList<>(List.of(Verb.TIMEOUT, Verb.TIMEOUT, Verb.PROPOSE));
    private final BitSet cutOff = new BitSet();
    private final int stepsPerGroup;
    private final int stepsPerSync;
    private final int stepsPerEvent;
    private final int stepsPerInterrupt; // 0 for none

    RandomWalk(Trial trial, SplittableRandom random) {
        this.trial = trial;
        this.cluster = trial.cluster();
        this.random = random;
        this.stepsPerGroup = random.nextInt(6, 50);
        this.stepsPerSync = random.nextInt(3, 20);
        this.stepsPerEvent = random.nextInt(3, 10);
        FEATURES.stream().filter(feature -> random.nextInt(5) < 2).forEach(verbs::addAll);
        verbs.removeIf(verb -> !cluster.raft().offers(verb));
        this.stepsPerInterrupt = cluster.raft().offers(Verb.INTERRUPT) && oneIn(3) ? random.nextInt(8, 40) : 0;
    }

    static ClusterSettings settings(DrivenRaft raft, SplittableRandom random) {
        int voterCount = VOTER_COUNTS.get(random.nextInt(VOTER_COUNTS.size()));
        return new ClusterSettings(
                raft.allows(voterCount) ? voterCount : voterCount + 1,
                random.nextInt(4) == 0,
                random.nextInt(8) == 0,
                false,
                random.nextBoolean());
    }

    /** Tries so many steps, or fewer if one violates a property. */
    Trial walk(int stepCount) {
        for (int i = 0; i < stepCount && trial.violation().isEmpty(); i++) {
            long leaderCount = leaderCount();
            take(nextStep());
            // A leader that is cut off at once leaves entries that conflict with those of its successor.
            if (oneIn(leaderCount() > leaderCount ? 4 : stepsPerGroup)) {
                regroup();
            }
        }
        return trial;
    }

    /** Takes the step. In some walks, its member now and then crashes within it. */
    void take(Step step) {
        if (stepsPerInterrupt > 0
                && oneIn(stepsPerInterrupt)
                && cluster.obstacleTo(step).isEmpty()) {
            List<String> count = oneIn(3) ? List.of(Integer.toString(random.nextInt(2, 5))) : List.of();
            trial.tryStep(new Step(Verb.INTERRUPT, List.of(step.actor()), count));
        }
        trial.tryStep(step);
    }

    /** Tries so many steps among the members that take no part in these moves. */
    void walkWithout(List<Move> moves, int stepCount) {
        moves.forEach(move -> move.step().members().forEach(cutOff::set));
        if (cluster.members().stream().anyMatch(member -> !cutOff.get(member.number()))) {
            for (int i = 0; i < stepCount; i++) {
                trial.tryStep(nextStep());
            }
        }
    }

    private long leaderCount() {
        return cluster.members().stream().filter(DrivenMember::isLeader).count();
    }

    private void regroup() {
        List<DrivenMember> all = List.copyOf(cluster.members());
        cutOff.clear();
        int count = oneIn(4) ? random.nextInt(all.size()) : (all.size() - 1) / 2;
        while (cutOff.cardinality() < count) {
            cutOff.set(pick(all).number());
        }
        if (oneIn(3)) {
            trial.tryStep(Step.of(Verb.TIMEOUT, pick(all).number()));
        }
    }

    private Step nextStep() {
        List<DrivenMember> group = new ArrayList<>(cluster.members());
        group.removeIf(member -> cutOff.get(member.number()));
        List<Packet> all = cluster.network().packets();
        List<Packet> packets = new ArrayList<>(all.subList(Math.max(0, all.size() - PACKET_COUNT_MAX), all.size()));
        packets.removeIf(packet -> cutOff.get(packet.from()) || cutOff.get(packet.to()));
        for (DrivenMember member : group) {
            if (member.hasUnwritten() && oneIn(stepsPerSync)) {
                return new Step(Verb.SYNC, List.of(member.number()), oneIn(2) ? List.of("1") : List.of());
            }
        }
        Verb verb = packets.isEmpty() || oneIn(stepsPerEvent) ? pick(verbs) : Verb.DELIVER;
        if (verb.namesMessage() && !packets.isEmpty()) {
            int first = oneIn(4) ? 0 : Math.max(0, packets.size() - RECENT_PACKET_COUNT);
            Packet packet = pick(packets.subList(first, packets.size()));
            if (cluster.raft().needsOrder() && !oneIn(4)) { // otherwise the older messages of its link are lost
                packet = cluster.network()
                        .between(packet.from(), packet.to(), "")
                        .get(0);
            }
            return cluster.network().stepFor(verb, packet);
        }
        return stepOfMember(verb, group);
    }

    private Step stepOfMember(Verb verb, List<DrivenMember> group) {
        List<DrivenMember> leaders =
                group.stream().filter(DrivenMember::isLeader).toList();
        int any = pick(group).number();
        int mostlyLeader = leaders.isEmpty() || oneIn(5) ? any : pick(leaders).number();
        int founderCount = cluster.settings().voterCount();
        return switch (verb) {
            case TIMEOUT, REPEAT -> Step.of(Verb.TIMEOUT, mostlyLeader);
            case PROPOSE -> Step.of(leaders.isEmpty() ? Verb.TIMEOUT : verb, mostlyLeader);
            case ADD_VOTER, ADD_LEARNER, PROMOTE ->
                Step.of(
                        verb,
                        mostlyLeader,
                        Math.min(Step.MEMBER_COUNT_MAX, founderCount + 1 + random.nextInt(JOINER_COUNT_MAX)));
            case REMOVE, TRANSFER, DISCONNECT -> Step.of(verb, mostlyLeader, 1 + random.nextInt(founderCount));
            default -> Step.of(verb, any);
        };
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
