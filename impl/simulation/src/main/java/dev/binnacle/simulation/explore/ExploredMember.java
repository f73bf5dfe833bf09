package dev.binnacle.simulation.explore;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A member in an exploration: the production core, a disk that writes on request, and a state machine that applies at
 * once.
 */
final class ExploredMember implements Output.Handler, MemberView {
    private static final RaftConfig.Timing TIMING = new RaftConfig.Timing(1, 2, 1);
    private static final int TICK_COUNT_MAX = 4;

    private final long id;
    private final boolean usesPreVote;
    private final InvariantChecker invariants;
    private final Consumer<Message> network;
    private final List<Output.Persist> unwritten = new ArrayList<>();
    private final List<Long> applied = new ArrayList<>();
    private LogContents durableLog;
    private Consensus core;
    private ReferenceLog referenceLog;

    ExploredMember(
            long id,
            Membership membership,
            boolean usesPreVote,
            InvariantChecker invariants,
            Consumer<Message> network) {
        this.id = id;
        this.usesPreVote = usesPreVote;
        this.invariants = invariants;
        this.network = network;
        this.durableLog = new LogContents(HardState.INITIAL, new SnapshotMeta(0, 0, membership), List.of());
        this.referenceLog = new ReferenceLog(durableLog.base(), durableLog.entries());
        this.core = startCore(0);
    }

    private Consensus startCore(int crashCount) {
        var config = new RaftConfig(id, 1_000 * id + crashCount, TIMING, RaftConfig.Limits.DEFAULT, usesPreVote, false);
        return RaftCore.start(config, durableLog.hardState(), durableLog.base(), durableLog.entries(), 0);
    }

    /** Covers everything that determines future behaviour. */
    long stateHash() {
        return StateFingerprint.of(core, unwritten, durableLog, referenceLog);
    }

    // ---- steps ----

    void step(Input input) {
        invariants.beforeStep(this);
        core.step(input, output -> output.deliver(this));
        invariants.afterStep(this, input);
        while (!applied.isEmpty()) {
            core.step(new Input.Applied(applied.remove(0)), output -> output.deliver(this));
        }
    }

    boolean isLeader() {
        return status().role() == RoleName.LEADER;
    }

    /** Advances the clock until the member acts: a follower campaigns, a leader sends heartbeats. */
    void timeOut() {
        RoleName role = status().role();
        long term = status().hardState().term();
        boolean isSame = true;
        for (int i = 0; i < (isLeader() ? 1 : TICK_COUNT_MAX) && isSame; i++) {
            step(new Input.Tick());
            isSame = status().role() == role && status().hardState().term() == term;
        }
    }

    boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    /** Makes all requested writes durable. */
    void write() {
        long newestId = unwritten.get(unwritten.size() - 1).persistId();
        for (Output.Persist persist : unwritten) {
            HardState hardState = persist.hardState();
            durableLog = (hardState == null ? durableLog : durableLog.with(hardState)).with(persist.entries());
        }
        unwritten.clear();
        step(new Input.Persisted(newestId));
    }

    /** Restarts from the durable state. */
    void crash(int crashCount) {
        unwritten.clear();
        invariants.onCrash(this);
        referenceLog = new ReferenceLog(durableLog.base(), durableLog.entries());
        core = startCore(crashCount);
        invariants.onStart(this);
    }

    // ---- state ----

    @Override
    public long id() {
        return id;
    }

    @Override
    public RaftStatus status() {
        return core.status();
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
        referenceLog.append(persist.entries());
        invariants.onPersist(this, persist);
        unwritten.add(persist);
    }

    @Override
    public void onSend(Output.Send send) {
        invariants.onSend(this, send.message());
        network.accept(send.message());
    }

    @Override
    public void onApply(Output.Apply apply) {
        for (Entry entry : apply.entries()) {
            invariants.onApplied(this, entry, Arrays.hashCode(entry.payload()));
            applied.add(entry.index());
        }
    }

    @Override
    public void onServeRead(Output.ServeRead serve) {
        invariants.onServeRead(this, serve);
    }

    @Override
    public void onReadFailed(Output.ReadFailed failed) {
        invariants.onReadFailed(failed.readId());
    }

    @Override
    public void onTransition(Output.Transition transition) {
        invariants.onTransition(this, transition);
    }

    @Override
    public void onMembershipChanged(Output.MembershipChanged changed) {
        invariants.onMembershipChanged(this, changed);
    }

    @Override
    public void onLogLost(Output.LogLost lost) {
        throw new InvariantViolation("NoFalseAlarm", lost + ", but the disk has all confirmed data");
    }

    // Outputs that do not occur in an exploration.

    @Override
    public void onProposalsDropped(Output.ProposalsDropped dropped) {}

    @Override
    public void onChangeDropped(Output.ChangeDropped dropped) {}

    @Override
    public void onReadEntries(Output.ReadEntries read) {}

    @Override
    public void onReadSnapshotChunk(Output.ReadSnapshotChunk read) {}

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk store) {}

    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot restore) {}
}
