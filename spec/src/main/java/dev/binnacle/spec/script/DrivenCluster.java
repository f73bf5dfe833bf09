package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster in which nothing happens unless a step says so. It owns the network; a subclass has the members. */
public abstract class DrivenCluster {
    private final DrivenRaft raft;
    private final ClusterSettings settings;
    private final RunRecorder recorder;
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final int[] counts = new int[Verb.values().length];
    private final Map<Integer, Long> termOfLeadersRead = new TreeMap<>();
    private int interruptedCount;
    private @Nullable Step previous;
    private @Nullable Step current;

    protected DrivenCluster(DrivenRaft raft, ClusterSettings settings, RunRecorder recorder) {
        this.raft = raft;
        this.settings = settings;
        this.recorder = recorder;
    }

    /** In the order of their numbers. */
    public abstract Collection<? extends DrivenMember> members();

    protected abstract DrivenMember member(int number);

    /** Why the state of the members makes the step impossible; empty if it does not. */
    protected abstract String obstacleOfMembers(Step step);

    /**
     * Takes a step that names no message.
     *
     * @param count of the steps of this kind, with this one
     */
    protected abstract void perform(Step step, int count);

    protected abstract void deliver(Packet packet);

    /** The first entry with the write of the step {@code propose} with this count; 0 until it is committed. */
    protected abstract long indexOfWrite(int count);

    /** Whether the read of the step {@code read} with this count has its answer. */
    protected abstract boolean hasAnswered(int count);

    /** Only of a recorded run. */
    protected abstract Optional<ForbiddenStep> forbiddenStep();

    /** Only of a recorded run. */
    protected abstract List<MemberStep> observedSteps();

    final DrivenRaft raft() {
        return raft;
    }

    protected final ClusterSettings settings() {
        return settings;
    }

    protected final RunRecorder recorder() {
        return recorder;
    }

    public final ScriptedNetwork network() {
        return network;
    }

    /** How many steps of this kind it has taken. */
    public final int countOf(Verb verb) {
        return counts[verb.ordinal()];
    }

    /** Why the step is impossible now; empty if it is possible. */
    final String obstacleTo(Step step) {
        if (!raft.offers(step.verb())) {
            return "this Raft's adapter does not offer that step";
        }
        boolean adds = step.verb() == Verb.ADD_VOTER || step.verb() == Verb.ADD_LEARNER;
        for (int number : adds ? List.of(step.member()) : step.members()) {
            if (number > settings.voterCount() && members().stream().noneMatch(member -> member.number() == number)) {
                return "there is no member m" + number;
            }
        }
        if (step.verb() == Verb.RECOVER && !Recovery.isMajorityOrEmpty(step.members(), settings)) {
            return "these members are no majority";
        }
        if (step.verb().namesMessage()) {
            Optional<Packet> packet = network.namedBy(step);
            if (packet.isEmpty()) {
                return "no such message is under way";
            } else if (step.verb() == Verb.REPEAT && packet.get().isProposal()) {
                return "no transport repeats a proposal";
            }
        }
        return obstacleOfMembers(step);
    }

    /** The steps that are possible now, for the author of a script. */
    final List<String> possibleSteps() {
        List<String> lines = new ArrayList<>();
        network.packets().forEach(packet -> lines.add(network.stepFor(Verb.DELIVER, packet) + " (or drop)"));
        for (Verb verb : List.of(
                Verb.TIMEOUT, Verb.PROPOSE, Verb.READ, Verb.CRASH, Verb.HOLD, Verb.SYNC, Verb.RELEASE, Verb.COMPACT)) {
            lines.add(members().stream()
                    .map(member -> Step.of(verb, member.number()))
                    .filter(step -> obstacleTo(step).isEmpty())
                    .map(Step::toString)
                    .collect(Collectors.joining(", ")));
        }
        lines.removeIf(String::isEmpty);
        return lines;
    }

    /**
     * Takes a possible step of one member or one message.
     *
     * @throws InvariantViolation if it violates a property; whatever the core throws passes through as well
     */
    public final void execute(Step step) {
        int count = ++counts[step.verb().ordinal()];
        recorder.beginStep();
        previous = current;
        current = step;
        if (step.verb().namesMessage()) {
            move(step.verb(), network.namedBy(step).orElseThrow());
            return;
        }
        if (step.verb() == Verb.CRASH) {
            closeLinksTo(step.member());
        }
        int packetCount = network.packets().size();
        perform(step, count);
        if (step.verb() == Verb.READ
                && member(step.member()).isLeader()
                && network.packets().size() > packetCount) {
            termOfLeadersRead.put(count, member(step.member()).position().term());
        }
    }

    /** The counts of the reads for which the leader of this term has sent messages. */
    final IntStream readsOfLeader(long term) {
        return termOfLeadersRead.entrySet().stream()
                .filter(read -> read.getValue() == term)
                .mapToInt(Map.Entry::getKey);
    }

    /** At a crash of the member. */
    protected final void closeLinksTo(int number) {
        if (raft.needsOrder()) {
            network.packets().removeIf(packet -> packet.to() == number);
        }
    }

    /** After which of its messages the member is to crash in the current step; 0 if it is to complete the step. */
    protected final int interruptionOf(int number) {
        return previous != null && previous.verb() == Verb.INTERRUPT && previous.member() == number
                ? previous.numberOr(1)
                : 0;
    }

    /** The member has crashed within the current step. */
    protected final void onInterrupted() {
        interruptedCount++;
    }

    /** Whether a step {@code interrupt} has led to no crash. */
    final boolean hasMissedInterruption() {
        return interruptedCount < countOf(Verb.INTERRUPT);
    }

    private void move(Verb verb, Packet packet) {
        if (verb != Verb.DROP && raft.needsOrder()) {
            network.between(packet.from(), packet.to(), "").stream()
                    .takeWhile(earlier -> !earlier.isSame(packet))
                    .forEach(overtaken -> network.packets().removeIf(overtaken::isSame));
        }
        if (verb != Verb.REPEAT) {
            network.packets().removeIf(packet::isSame);
        }
        if (verb != Verb.DROP) {
            deliver(packet);
        }
    }
}
