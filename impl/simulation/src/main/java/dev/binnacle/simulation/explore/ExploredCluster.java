package dev.binnacle.simulation.explore;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantChecker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A cluster in one state of an exploration. The core cannot be copied, but it is deterministic, so a state is
 * represented by the steps that lead to it and reached by repeating them.
 */
final class ExploredCluster {
    /** A step that is possible next. {@code target} is the index of the member, or of the message in the network. */
    record ScheduledStep(Kind kind, int target) {
        enum Kind {
            TIMEOUT,
            WRITE,
            PROPOSE,
            READ,
            CRASH,
            DELIVER
        }
    }

    private final ExplorationBounds bounds;
    private final List<ExploredMember> members = new ArrayList<>();
    private final List<Message> network = new ArrayList<>();
    private final InvariantChecker invariants;
    private int sentCount;
    private int proposalCount;
    private int readCount;
    private int crashCount;

    ExploredCluster(ExplorationBounds bounds) {
        this.bounds = bounds;
        this.invariants = new InvariantChecker(
                id -> id <= members.size() ? members.get((int) id - 1) : null, CheckedInvariants.PROPERTIES);
        List<Long> voters =
                LongStream.rangeClosed(1, bounds.memberCount()).boxed().toList();
        Membership membership = new Membership(voters, List.of());
        for (long id : voters) {
            members.add(new ExploredMember(id, membership, bounds.usesPreVote(), invariants, this::send));
        }
    }

    /** A message may be delivered once at any time, or never. Messages beyond the bound are lost. */
    private void send(Message message) {
        if (sentCount < bounds.budget().messages()) {
            sentCount++;
            network.add(message);
        }
    }

    List<ScheduledStep> enabledSteps() {
        List<ScheduledStep> steps = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            ExploredMember member = members.get(i);
            boolean mayTimeOut = member.isLeader()
                    ? sentCount < bounds.budget().messages()
                    : member.status().hardState().term() < bounds.termMax();
            addIf(steps, mayTimeOut, ScheduledStep.Kind.TIMEOUT, i);
            addIf(steps, member.hasUnwritten(), ScheduledStep.Kind.WRITE, i);
            addIf(
                    steps,
                    member.isLeader() && proposalCount < bounds.budget().proposals(),
                    ScheduledStep.Kind.PROPOSE,
                    i);
            addIf(steps, member.isLeader() && readCount < bounds.budget().reads(), ScheduledStep.Kind.READ, i);
            addIf(steps, crashCount < bounds.budget().crashes(), ScheduledStep.Kind.CRASH, i);
        }
        for (int i = 0; i < network.size(); i++) {
            steps.add(new ScheduledStep(ScheduledStep.Kind.DELIVER, i));
        }
        return steps;
    }

    private static void addIf(List<ScheduledStep> steps, boolean isPossible, ScheduledStep.Kind kind, int number) {
        if (isPossible) {
            steps.add(new ScheduledStep(kind, number));
        }
    }

    void execute(ScheduledStep step) {
        switch (step.kind()) {
            case TIMEOUT -> members.get(step.target()).timeOut();
            case WRITE -> members.get(step.target()).write();
            case PROPOSE -> {
                byte[] command = {(byte) ++proposalCount};
                members.get(step.target()).step(new Input.Proposed(List.of(command)));
            }
            case READ -> {
                invariants.onReadRequested(++readCount);
                members.get(step.target()).step(new Input.ReadRequested(readCount));
            }
            case CRASH -> members.get(step.target()).crash(++crashCount);
            case DELIVER -> {
                Message message = network.remove(step.target());
                members.get((int) message.to() - 1).step(new Input.Received(message));
            }
        }
    }

    /** Describes the step. Must be called before the step is executed. */
    String describe(ScheduledStep step) {
        String member = "member " + (step.target() + 1);
        return switch (step.kind()) {
            case TIMEOUT -> member + (members.get(step.target()).isLeader() ? " sends heartbeats" : " times out");
            case WRITE -> member + "'s disk completes all writes";
            case PROPOSE -> member + " gets a command";
            case READ -> member + " gets a read";
            case CRASH -> member + " crashes and restarts";
            case DELIVER -> "member " + network.get(step.target()).to() + " receives " + network.get(step.target());
        };
    }

    /**
     * Equal for states with the same future behaviour, up to collisions of 64 bits. The order of messages in the
     * network does not matter.
     */
    long stateHash() {
        List<Long> inFlight = new ArrayList<>();
        for (Message message : network) {
            inFlight.add(StateFingerprint.of(message));
        }
        Collections.sort(inFlight);
        long hash = 31L * sentCount + 37L * proposalCount + 41L * readCount + 43L * crashCount;
        for (ExploredMember member : members) {
            hash = hash * 0x9E3779B97F4A7C15L + member.stateHash();
        }
        return StateFingerprint.of(hash, inFlight, invariants.state());
    }
}
