package dev.binnacle.spec.script;

import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step.Verb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A random walk in episodes. In each, a minority falls behind while the others write and compact, and then returns. Its
 * logs may be shorter or conflict, and the messages that it has missed may still arrive. Plain steps lie in between.
 */
final class LaggardWalk {
    private static final List<Integer> VOTER_COUNTS = List.of(3, 3, 3, 3, 3, 3, 4, 5);
    private static final int CAMPAIGN_COUNT_MAX = 4;
    private static final int PLAIN_STEP_COUNT_MAX = 12;
    private static final int LAST_EPISODE_STEP_COUNT = 70;

    private final Trial trial;
    private final DrivenCluster cluster;
    private final SplittableRandom random;
    private final RandomWalk plain;
    private final List<Integer> all;
    private int stepsLeft;

    /** Whether the minority of this episode keeps its leader, whose entries then arrive just before its snapshot. */
    private boolean isOnlyDelayed;

    // Where the writes that the minority misses in this episode begin and end.
    private int firstIdOfWrite;
    private long writtenIndex;

    LaggardWalk(Trial trial, SplittableRandom random) {
        this.trial = trial;
        this.cluster = trial.cluster();
        this.random = random;
        this.plain = new RandomWalk(trial, random);
        this.all = cluster.members().stream().map(DrivenMember::number).toList();
    }

    /** @param voterCount 0 for a usual one */
    static ClusterSettings settings(DrivenRaft raft, int voterCount, SplittableRandom random) {
        int count = voterCount > 0 ? voterCount : VOTER_COUNTS.get(random.nextInt(VOTER_COUNTS.size()));
        return RandomWalk.settings(raft, random)
                .with("voters=" + (raft.allows(count) ? count : count + 1))
                .with(random.nextInt(5) < 2 ? "pre-vote=yes" : "pre-vote=no");
    }

    /** Tries so many steps, or fewer if one violates a property. */
    Trial walk(int stepCount) {
        stepsLeft = stepCount;
        while (stepsLeft > 0 && !trial.hasEnded()) {
            playEpisode();
            int plainCount = oneIn(2) ? 0 : Math.min(stepsLeft, random.nextInt(PLAIN_STEP_COUNT_MAX));
            plain.walk(plainCount);
            stepsLeft -= plainCount;
        }
        return trial;
    }

    private void playEpisode() {
        isOnlyDelayed = oneIn(3);
        List<Integer> majority = split();
        int leader = leaderOf(majority);
        firstIdOfWrite = trial.nextId();
        boolean compactsEarly = oneIn(isOnlyDelayed ? 2 : 5); // the snapshot ends within the entries under way
        write(leader, majority, compactsEarly);
        writtenIndex = cluster.member(leader).position().appliedIndex();
        if (oneIn(6)) { // only the replies are missing
            all.stream().filter(member -> !majority.contains(member)).forEach(member -> deliverMissed(leader, member));
        }
        if (!compactsEarly && !oneIn(4)) {
            take(Step.of(Verb.COMPACT, leader));
        }
        compactSome(majority.stream().filter(member -> member != leader).toList(), 3);
        if (oneIn(3)) {
            write(leader, majority, false);
        } else if (!isOnlyDelayed && oneIn(3)) {
            exchangeAfter(Step.of(Verb.TIMEOUT, pick(majority)), majority);
        }
        if (stepsLeft < LAST_EPISODE_STEP_COUNT && oneIn(2)) {
            stepsLeft = 0; // the minority returns in the recovery, where it must catch up
            return;
        }
        exchangeAfter(Step.of(oneIn(2) ? Verb.PROPOSE : Verb.TIMEOUT, leaderOf(majority)), all);
        compactSome(all, 4);
        deliverLate();
        if (oneIn(3)) {
            take(Step.of(Verb.CRASH, pick(all)));
        }
    }

    /** Returns the majority that goes on. */
    private List<Integer> split() {
        List<Integer> majority = new ArrayList<>(all);
        int oldLeader = leaderOf(all);
        boolean losesLeader = !isOnlyDelayed && random.nextInt(3) < 2;
        if (isOnlyDelayed) {
            exchangeAfter(Step.of(Verb.TIMEOUT, oldLeader), all);
        } else if (losesLeader) { // it takes writes that no other member gets
            majority.remove(/* element */ (Integer) oldLeader);
            compactSome(List.of(oldLeader), 2);
            propose(oldLeader, random.nextInt(1, 7));
        }
        while (majority.size() > all.size() / 2 + 1) {
            int position = random.nextInt(majority.size());
            if (majority.get(position) != oldLeader) {
                majority.remove(/* index */ position);
            }
        }
        if (!isOnlyDelayed && !losesLeader) {
            raiseTerm(pick(
                    all.stream().filter(member -> !majority.contains(member)).toList()));
        }
        return majority;
    }

    private void deliverLate() {
        List<Packet> packets = cluster.network().packets();
        for (int left = random.nextInt(4); left > 0 && !packets.isEmpty(); left--) {
            List<Packet> snapshots =
                    packets.stream().filter(LaggardWalk::isSnapshot).toList();
            Packet late = pick(snapshots.isEmpty() || oneIn(2) ? packets : snapshots);
            exchangeAfter(cluster.network().stepFor(Verb.DELIVER, late), all);
        }
    }

    /** The member wins pre-votes, but its requests for real votes stay under way. */
    private void raiseTerm(int member) {
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            int firstId = trial.nextId();
            take(Step.of(Verb.TIMEOUT, member));
            exchange(firstId, packet -> packet.kind().startsWith("pre-vote"));
        }
    }

    /** Elects one if the group has none. Returns any member if that fails. */
    private int leaderOf(List<Integer> group) {
        for (int count = 0; count < CAMPAIGN_COUNT_MAX; count++) {
            Optional<DrivenMember> leader = group.stream()
                    .map(cluster::member)
                    .filter(DrivenMember::isLeader)
                    .max(Comparator.comparingLong(member -> member.position().term()));
            if (leader.isPresent()) {
                return leader.get().number();
            }
            exchangeAfter(Step.of(Verb.TIMEOUT, pick(group)), group);
        }
        return pick(group);
    }

    private void propose(int leader, int count) {
        IntStream.range(0, count).forEach(any -> take(Step.of(Verb.PROPOSE, leader)));
    }

    private void write(int leader, List<Integer> group, boolean compactsEarly) {
        int firstId = trial.nextId();
        long appliedIndex = cluster.member(leader).position().appliedIndex();
        propose(leader, random.nextInt(1, 3) + (compactsEarly ? 1 : 0));
        if (oneIn(3)) { // some leaders send entries only with their heartbeats
            take(Step.of(Verb.TIMEOUT, leader));
        }
        if (compactsEarly) {
            exchange(
                    firstId,
                    packet -> group.contains(packet.to())
                            && cluster.member(leader).position().appliedIndex() == appliedIndex);
            take(Step.of(Verb.COMPACT, leader));
        }
        exchange(firstId, packet -> group.contains(packet.to()));
    }

    private void compactSome(List<Integer> group, int oneOf) {
        group.stream().filter(any -> oneIn(oneOf)).forEach(member -> take(Step.of(Verb.COMPACT, member)));
    }

    private void exchangeAfter(Step step, List<Integer> group) {
        int firstId = trial.nextId();
        take(step);
        exchange(firstId, packet -> group.contains(packet.to()));
    }

    /** Delivers such messages of this move and later ones. The others stay under way. */
    private void exchange(int firstId, Predicate<Packet> arrives) {
        while (stepsLeft > 0) {
            Optional<Packet> next = cluster.network().packets().stream()
                    .filter(packet -> packet.origin() >= firstId && arrives.test(packet))
                    .findFirst();
            if (next.isEmpty()) {
                return;
            } else if (!isSnapshot(next.get())) {
                take(cluster.network().stepFor(Verb.DELIVER, next.get()));
            } else if (!deliverSnapshot(next.get())) {
                return;
            }
        }
    }

    /** The entries that it replaces may arrive just before it. Returns false if it, or a copy, stays under way. */
    private boolean deliverSnapshot(Packet snapshot) {
        ScriptedNetwork network = cluster.network();
        if (isOnlyDelayed) {
            deliverMissed(snapshot.from(), snapshot.to());
        }
        if (oneIn(8)) {
            return false;
        }
        Verb verb = oneIn(3) && cluster.raft().offers(Verb.REPEAT) ? Verb.REPEAT : Verb.DELIVER;
        take(network.stepFor(verb, snapshot));
        return verb == Verb.DELIVER;
    }

    /** Stops before the requests that would tell the follower that the entries of the snapshot are committed. */
    private void deliverMissed(int leader, int follower) {
        for (Packet packet : cluster.network().between(leader, follower, "append-request")) {
            if (packet.origin() >= firstIdOfWrite
                    && cluster.member(follower).position().lastIndex() < writtenIndex) {
                take(cluster.network().stepFor(Verb.DELIVER, packet));
            }
        }
    }

    private static boolean isSnapshot(Packet packet) {
        return packet.kind().equals("snapshot") || packet.kind().equals("snapshot-chunk");
    }

    private void take(Step step) {
        if (stepsLeft > 0) {
            stepsLeft--;
            plain.take(step);
        }
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
