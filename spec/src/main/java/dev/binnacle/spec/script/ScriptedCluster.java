package dev.binnacle.spec.script;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantChecker;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.trace.ForbiddenStep;
import dev.binnacle.spec.trace.ObservedTrace;
import dev.binnacle.spec.trace.TraceMerger;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A cluster of shipped cores in which nothing happens unless a step says so. Each step checks Raft's properties. */
public final class ScriptedCluster extends DrivenCluster {
    private final Map<Integer, ScriptedMember> members = new TreeMap<>();

    private final InvariantChecker invariants =
            new InvariantChecker(id -> members.get((int) id), CheckedInvariants.PROPERTIES);
    private final Map<Integer, Long> indexOfProposal = new HashMap<>();
    private final Map<Message.Header, Long> acknowledged = new HashMap<>();
    private final BitSet answeredReads = new BitSet();

    public ScriptedCluster(ClusterSettings settings, RunRecorder recorder) {
        super(DrivenRaft.CORE, settings, recorder);
        var founders = new Membership(
                LongStream.rangeClosed(1, settings.voterCount()).boxed().toList(), List.of());
        for (int number = 1; number <= settings.voterCount(); number++) {
            members.put(number, new ScriptedMember(number, founders, this));
        }
    }

    public InvariantChecker invariants() {
        return invariants;
    }

    @Override
    public Collection<ScriptedMember> members() {
        return members.values();
    }

    @Override
    protected ScriptedMember member(int number) {
        return Objects.requireNonNull(members.get(number));
    }

    @Override
    protected String obstacleOfMembers(Step step) {
        return switch (step.verb()) {
            case SYNC ->
                member(step.member()).unwrittenCount() < step.numberOr(1) ? "too few writes wait for this disk" : "";
            case HOLD -> member(step.member()).isHeld() ? "this disk is held already" : "";
            case RELEASE -> member(step.member()).isHeld() ? "" : "this disk is not held";
            case COMPACT ->
                member(step.member()).canCompact() ? "" : "it has applied nothing since its newest snapshot";
            case TRANSFER -> member(step.member()).isLeader() ? "" : "only a leader can transfer the leadership";
            default -> "";
        };
    }

    @Override
    protected long indexOfWrite(int count) {
        return indexOfProposal.getOrDefault(count, 0L);
    }

    @Override
    protected boolean hasAnswered(int count) {
        return answeredReads.get(count);
    }

    void onAnswered(long readId) {
        answeredReads.set((int) readId);
    }

    @Override
    protected Optional<ForbiddenStep> forbiddenStep() {
        return ForbiddenStep.firstIn(recorder().trace(), id -> "m" + id);
    }

    @Override
    protected List<MemberStep> observedSteps() {
        return new ObservedTrace(TraceMerger.parse("trace", recorder().trace()), id -> "m" + id).steps();
    }

    @Override
    protected void perform(Step step, int count) {
        ScriptedMember member = member(step.member());
        switch (step.verb()) {
            case TIMEOUT -> member.timeOut();
            case DISCONNECT -> member.step(new Input.PeerUnreachable(step.other()));
            case PROPOSE ->
                member.step(new Input.Proposed(
                        List.of(ByteBuffer.allocate(Integer.BYTES).putInt(count).array())));
            case READ -> member.read(count);
            case CRASH -> member.crash(count);
            case HOLD -> {
                recorder().add(RunEvent.Kind.FAULT, step.member(), () -> "has a slow disk from now on");
                member.hold();
            }
            case SYNC -> member.sync(step.numberOr(member.unwrittenCount()));
            case RELEASE -> {
                if (!member.hasUnwritten()) {
                    recorder().add(RunEvent.Kind.FAULT, step.member(), () -> "has a fast disk again");
                }
                member.release();
            }
            case COMPACT -> member.compact();
            case TRANSFER -> member.step(new Input.TransferRequested(step.other()));
            case ADD_VOTER, ADD_LEARNER, PROMOTE, REMOVE -> change(member, step);
            case DELIVER, REPEAT, DROP, SETTLE, CLEAR, INTERRUPT, RECOVER, EXPECT ->
                throw new IllegalArgumentException(step + " is not a step of one member");
        }
        checkMatchIndexes(member);
    }

    @Override
    protected void deliver(Packet packet) {
        member(packet.to()).receive((Message) packet.message());
        checkMatchIndexes(member(packet.to()));
    }

    private void change(ScriptedMember member, Step step) {
        members.computeIfAbsent(step.other(), number -> new ScriptedMember(number, Membership.EMPTY, this));
        var kind = ConfigurationChange.Kind.valueOf(step.verb().name());
        member.step(new Input.ChangeProposed(new ConfigurationChange(kind, step.other(), new byte[0])));
    }

    void send(Message message) {
        if (message instanceof Message.AppendReply reply && reply.isAccepted()) {
            acknowledged.merge(reply.header(), reply.index(), Math::max);
        } else if (message instanceof Message.SnapshotReply reply && reply.isRestored()) {
            acknowledged.merge(reply.header(), reply.snapshotIndex(), Math::max);
        }
        network().send(message);
    }

    /** MatchIsAcknowledged: a trace lacks the match indexes, so the model would notice a wrong one only later. */
    private void checkMatchIndexes(ScriptedMember member) {
        long term = member.status().hardState().term();
        member.status().matchIndexes().forEach((follower, index) -> {
            if (index > acknowledged.getOrDefault(new Message.Header(term, follower, member.id()), 0L)) {
                throw new InvariantViolation(
                        "MatchIsAcknowledged",
                        "the leader m" + member.id() + " now counts m" + follower + " as having entry " + index
                                + ", but m" + follower + " has not acknowledged that entry in term " + term);
            }
        });
    }

    /** WritesApplyOnce: one proposal becomes at most one committed entry. */
    void onApplied(Entry entry) {
        if (entry.kind() == EntryKind.COMMAND) {
            Long earlier =
                    indexOfProposal.putIfAbsent(ByteBuffer.wrap(entry.payload()).getInt(), entry.index());
            if (earlier != null && earlier != entry.index()) {
                throw new InvariantViolation(
                        "WritesApplyOnce",
                        "one write is applied as entry " + earlier + " and as entry " + entry.index());
            }
        }
    }
}
