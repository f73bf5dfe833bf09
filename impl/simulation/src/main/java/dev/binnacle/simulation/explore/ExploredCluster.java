package dev.binnacle.simulation.explore;

import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ClusterSettings;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptedCluster;
import dev.binnacle.spec.script.ScriptedMember;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step;
import dev.binnacle.spec.script.Step.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster in one state of an exploration. The core cannot be copied, but it is deterministic, so a state is
 * represented by the steps that lead to it and reached by repeating them.
 */
final class ExploredCluster {
    private final ExplorationBounds bounds;
    private final ScriptedCluster cluster;
    private int sentCount;

    ExploredCluster(ExplorationBounds bounds) {
        this.bounds = bounds;
        this.cluster = new ScriptedCluster(settingsOf(bounds), new RunRecorder(false));
        firstSteps(bounds).forEach(cluster::execute);
    }

    private static ClusterSettings settingsOf(ExplorationBounds bounds) {
        return new ClusterSettings(bounds.memberCount(), bounds.usesPreVote(), false, true, true);
    }

    /** All disks are held, so that a write may complete at any time. */
    private static Stream<Step> firstSteps(ExplorationBounds bounds) {
        return IntStream.rangeClosed(1, bounds.memberCount()).mapToObj(number -> Step.of(Verb.HOLD, number));
    }

    static Script scriptOf(ExplorationBounds bounds, List<Step> steps) {
        return Script.of(
                settingsOf(bounds),
                Stream.concat(firstSteps(bounds), steps.stream()).toList());
    }

    List<Step> enabledSteps() {
        ExplorationBounds.EventLimits budget = bounds.budget();
        List<Step> steps = new ArrayList<>();
        for (ScriptedMember member : cluster.members()) {
            boolean mayTimeOut = member.isLeader()
                    ? sentCount < budget.messages()
                    : member.status().hardState().term() < bounds.termMax();
            addIf(steps, mayTimeOut, Verb.TIMEOUT, member);
            addIf(steps, member.hasUnwritten(), Verb.SYNC, member);
            addIf(steps, member.isLeader() && cluster.countOf(Verb.PROPOSE) < budget.proposals(), Verb.PROPOSE, member);
            addIf(steps, member.isLeader() && cluster.countOf(Verb.READ) < budget.reads(), Verb.READ, member);
            addIf(steps, cluster.countOf(Verb.CRASH) < budget.crashes(), Verb.CRASH, member);
        }
        cluster.network()
                .packets()
                .forEach(packet -> steps.add(cluster.network().stepFor(Verb.DELIVER, packet)));
        return steps;
    }

    private static void addIf(List<Step> steps, boolean isPossible, Verb verb, ScriptedMember member) {
        if (isPossible) {
            steps.add(Step.of(verb, member.number()));
        }
    }

    /** A message may be delivered once at any time, or never. Messages beyond the bound are lost. */
    void execute(Step step) {
        cluster.execute(step);
        List<Packet> packets = cluster.network().packets();
        int deliveredCount = cluster.countOf(Verb.DELIVER);
        sentCount = Math.min(
                deliveredCount + packets.size(), Math.max(0, bounds.budget().messages()));
        packets.subList(sentCount - deliveredCount, packets.size()).clear();
    }

    /**
     * Equal for states with the same future behaviour, up to collisions of 64 bits. The order of messages in the
     * network does not matter.
     */
    long stateHash() {
        List<Long> inFlight = cluster.network().packets().stream()
                .map(packet -> StateFingerprint.of(packet.message()))
                .sorted()
                .toList();
        long hash = 31L * sentCount
                + 37L * cluster.countOf(Verb.PROPOSE)
                + 41L * cluster.countOf(Verb.READ)
                + 43L * cluster.countOf(Verb.CRASH);
        for (ScriptedMember member : cluster.members()) {
            hash = hash * 0x9E3779B97F4A7C15L + StateFingerprint.of(member.state());
        }
        return StateFingerprint.of(hash, inFlight, cluster.invariants().state());
    }
}
