package dev.binnacle.spec.script;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.spec.invariant.InvariantChecker;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.spec.invariant.MemberView;
import dev.binnacle.spec.invariant.ReferenceLog;
import dev.binnacle.spec.invariant.StateSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member in a script: the shipped core, a disk that writes at once unless it is held, and a state machine that
 * applies at once.
 */
public final class ScriptedMember implements Output.Handler, MemberView, DrivenMember {
    /** The longest election timeout is shorter. */
    private static final int TICK_COUNT_MAX = 16;

    /** A core that asks for more results in one step is taken to loop. */
    private static final int RESULT_COUNT_MAX = 100_000;

    private final int number;
    private final ScriptedCluster cluster;
    private final InvariantChecker invariants;
    private final Deque<Output> unwritten = new ArrayDeque<>();
    private final Deque<Input> results = new ArrayDeque<>();
    private final List<Entry> appliedInStep = new ArrayList<>();
    private LogContents durableLog;
    private ReferenceLog referenceLog;
    private Consensus core;
    private Consumer<Input> shadow;
    private SnapshotMeta applied;
    private @Nullable RaftStatus status; // between two steps of the core; the judge asks for it many times
    private boolean isHeld;
    private boolean hasCampaigned;
    private long newestReadId;
    private String newestRead = "none";

    ScriptedMember(int number, Membership membership, ScriptedCluster cluster) {
        this.number = number;
        this.cluster = cluster;
        this.invariants = cluster.invariants();
        this.durableLog = new LogContents(HardState.INITIAL, new SnapshotMeta(0, 0, membership), List.of());
        start(0);
    }

    private void start(int crashCount) {
        RaftConfig config = cluster.settings().configOf(number, crashCount);
        applied = durableLog.base();
        referenceLog = new ReferenceLog(applied, durableLog.entries());
        core = RaftCore.start(config, durableLog.hardState(), applied, durableLog.entries(), applied.index());
        status = core.status();
        shadow = cluster.recorder().startCore(number, config, durableLog, applied.index());
    }

    /** Everything that determines its future behaviour. */
    public Object state() {
        return List.of(core, unwritten, durableLog, referenceLog, isHeld);
    }

    // ---- steps ----

    /** Passes the input to the core, and then each result that does not wait for a held disk. */
    void step(Input input) {
        results.add(input);
        for (int count = 0; !results.isEmpty() || (!isHeld && hasUnwritten()); count++) {
            Invariant.check(count < RESULT_COUNT_MAX, "the requests of a step end");
            Input next = results.isEmpty() ? write() : results.remove();
            shadow.accept(next);
            invariants.beforeStep(this);
            status = null;
            core.step(next, output -> output.deliver(this));
            status = core.status();
            invariants.afterStep(this, next);
            // Only now does the judge know what the step has committed.
            for (Entry entry : appliedInStep) {
                invariants.onApplied(this, entry, Arrays.hashCode(entry.payload()));
                cluster.onApplied(entry);
            }
            appliedInStep.clear();
        }
    }

    void receive(Message message) {
        if (message instanceof Message.VoteRequest && !cluster.settings().hasLeases()) {
            long leaderId = status().leaderId();
            if (leaderId != HardState.NONE && leaderId != number) {
                step(new Input.PeerUnreachable(leaderId));
            }
        }
        step(new Input.Received(message));
    }

    /** Advances the clock until the member acts: a follower campaigns, and a leader sends heartbeats. */
    void timeOut() {
        hasCampaigned = false;
        for (int left = isLeader() ? 1 : TICK_COUNT_MAX; left > 0 && !hasCampaigned; left--) {
            step(new Input.Tick());
        }
    }

    void read(long readId) {
        newestReadId = readId;
        newestRead = "waiting";
        invariants.onReadRequested(readId);
        step(new Input.ReadRequested(readId));
    }

    void hold() {
        isHeld = true;
    }

    void release() {
        isHeld = false;
        sync(unwritten.size());
    }

    /** Completes the oldest writes. Consecutive writes of the log are confirmed together. */
    void sync(int count) {
        for (int left = count; left > 0 && hasUnwritten(); left--) {
            Input result = write();
            if (left == 1 || !(result instanceof Input.Persisted && unwritten.peek() instanceof Output.Persist)) {
                step(result);
            }
        }
    }

    private Input write() {
        Output oldest = unwritten.remove();
        if (oldest instanceof Output.Persist persist) {
            HardState hardState = persist.hardState();
            durableLog = (hardState == null ? durableLog : durableLog.with(hardState)).with(persist.entries());
            return new Input.Persisted(persist.persistId());
        }
        applied = ((Output.RestoreSnapshot) oldest).meta();
        durableLog = durableLog.resetTo(applied);
        referenceLog = new ReferenceLog(applied, List.of());
        return new Input.SnapshotRestored(applied);
    }

    void compact() {
        durableLog = durableLog.compactedTo(applied);
        step(new Input.SnapshotTaken(applied, applied.index()));
    }

    /** Restarts from the durable state. */
    void crash(int crashCount) {
        unwritten.clear();
        newestRead = newestRead.equals("waiting") ? "failed" : newestRead;
        invariants.onCrash(this);
        start(crashCount);
        invariants.onStart(this);
    }

    // ---- state ----

    @Override
    public int number() {
        return number;
    }

    @Override
    public Position position() {
        RaftStatus now = status();
        return new Position(
                now.role(),
                now.hardState().term(),
                now.positions().commitIndex(),
                now.positions().lastIndex(),
                applied.index());
    }

    @Override
    public boolean knows(int other) {
        return status().membership().contains(other);
    }

    @Override
    public boolean isLeader() {
        return status().role() == RoleName.LEADER;
    }

    @Override
    public boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    int unwrittenCount() {
        return unwritten.size();
    }

    boolean isHeld() {
        return isHeld;
    }

    boolean canCompact() {
        return applied.index() > durableLog.base().index()
                && unwritten.stream().allMatch(Output.Persist.class::isInstance);
    }

    @Override
    public String valueOf(String subject) {
        RaftStatus status = status();
        Stream<?> values = switch (subject) {
            case "role" -> Stream.of(Step.wordOf(status.role()));
            case "term" -> Stream.of(status.hardState().term());
            case "vote" ->
                Stream.of(status.hardState().votedFor())
                        .filter(id -> id != HardState.NONE)
                        .map(id -> "m" + id);
            case "commit" -> Stream.of(status.positions().commitIndex());
            case "voters" -> status.membership().voters().stream().map(id -> "m" + id);
            case "log" ->
                LongStream.rangeClosed(
                                durableLog.base().index() + 1,
                                status.positions().lastIndex())
                        .mapToObj(referenceLog::termAt);
            default -> Stream.of(newestRead);
        };
        String text = values.map(Object::toString).collect(Collectors.joining(" "));
        return text.isEmpty() ? "none" : text;
    }

    @Override
    public long id() {
        return number;
    }

    @Override
    public RaftStatus status() {
        return status == null ? core.status() : status;
    }

    @Override
    public ReferenceLog referenceLog() {
        return referenceLog;
    }

    @Override
    public LogContents durableLog() {
        return durableLog;
    }

    // ---- outputs ----

    @Override
    public void onPersist(Output.Persist persist) {
        if (!persist.entries().isEmpty() && persist.entries().get(0).index() > referenceLog.lastIndex() + 1) {
            throw new InvariantViolation(
                    "LogMatching",
                    "m" + number + " writes entry " + persist.entries().get(0).index()
                            + ", but has never written the one before it");
        }
        referenceLog.append(persist.entries());
        invariants.onPersist(this, persist);
        unwritten.add(persist);
    }

    @Override
    public void onSend(Output.Send send) {
        hasCampaigned |= send.message() instanceof Message.VoteRequest;
        cluster.recorder().onSent(send.message());
        invariants.onSend(this, send.message());
        cluster.send(send.message());
    }

    @Override
    public void onApply(Output.Apply apply) {
        for (Entry entry : apply.entries()) {
            if (entry.index() != applied.index() + 1) {
                throw new InvariantViolation(
                        "StateMachineSafety",
                        "m" + number + " applies entry " + entry.index() + " after entry " + applied.index());
            }
            appliedInStep.add(entry);
            applied = new SnapshotMeta(entry.index(), entry.term(), applied.membership());
        }
        results.add(new Input.Applied(applied.index()));
    }

    @Override
    public void onServeRead(Output.ServeRead serve) {
        newestRead = serve.readId() == newestReadId ? Long.toString(serve.index()) : newestRead;
        invariants.onServeRead(this, serve);
        cluster.onAnswered(serve.readId());
    }

    @Override
    public void onReadFailed(Output.ReadFailed failed) {
        newestRead = failed.readId() == newestReadId ? "failed" : newestRead;
        invariants.onReadFailed(failed.readId());
    }

    @Override
    public void onTransition(Output.Transition transition) {
        hasCampaigned = true;
        invariants.onTransition(this, transition);
    }

    @Override
    public void onMembershipChanged(Output.MembershipChanged changed) {
        applied = new SnapshotMeta(applied.index(), applied.term(), changed.membership());
        invariants.onMembershipChanged(this, changed);
    }

    @Override
    public void onLogLost(Output.LogLost lost) {
        throw new InvariantViolation(
                "NoFalseAlarm",
                "m" + number + " stops because its leader counts entry " + lost.ackedIndex()
                        + " as acknowledged, although its disk has lost nothing");
    }

    @Override
    public void onReadEntries(Output.ReadEntries read) {
        List<Entry> first = durableLog.entries().stream()
                .filter(entry -> entry.index() == read.fromIndex())
                .toList();
        results.add(new Input.EntriesRead(read.followerId(), read.fromIndex(), first));
    }

    /** A snapshot is a single chunk of one byte. */
    @Override
    public void onReadSnapshotChunk(Output.ReadSnapshotChunk read) {
        results.add(new Input.SnapshotChunkRead(read.followerId(), applied, 0, new byte[1], true));
    }

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk store) {
        results.add(new Input.SnapshotChunkStored(store.meta(), store.offset() + store.bytes().length));
    }

    /** A real member may restore it before its log has written anything more. */
    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot restore) {
        invariants.onRestored(this, new StateSummary(restore.meta().index(), "", 0, 0));
        unwritten.add(restore);
    }

    @Override
    public void onProposalsDropped(Output.ProposalsDropped dropped) {}

    @Override
    public void onChangeDropped(Output.ChangeDropped dropped) {}
}
