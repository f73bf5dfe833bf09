package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.spec.invariant.InvariantChecker;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.spec.invariant.MemberView;
import dev.binnacle.spec.invariant.ReferenceLog;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The Raft server of one data dir. It wraps the production core, and shows each of its steps to the invariants. */
@SuppressWarnings("ReferenceEquality") // each start has a core of its own
final class ObservedServer implements MemberView {
    private final SimulationContext context;
    private final InvariantChecker invariants;
    private final ModelledLog log;
    private long id;
    private boolean isForgetful;
    private @Nullable Consensus core;
    private @Nullable RaftStatus statusBetweenSteps; // the checks ask for it a dozen times after each step
    private boolean isStepping;
    private ReferenceLog referenceLog;
    private long restoringIndex; // 0 unless a snapshot is being restored

    ObservedServer(SimulationContext context, ModelledLog log) {
        this.context = context;
        this.invariants = context.state().invariants();
        this.log = log;
        this.referenceLog = new ReferenceLog(log.confirmed().base(), List.of());
    }

    Consensus start(SimulatedProcess process, RaftConfig config, RecoveredLog recovered, long appliedIndex) {
        id = config.memberId();
        context.timeline().nameServer(id, process.machine().number());
        restoringIndex = 0;
        referenceLog = new ReferenceLog(recovered.snapshot(), recovered.entries());
        Consensus started =
                RaftCore.start(config, recovered.hardState(), recovered.snapshot(), recovered.entries(), appliedIndex);
        isForgetful = !context.state().register(this, process.machine().number(), recovered);
        if (isForgetful) {
            return started;
        }
        core = started;
        statusBetweenSteps = null;
        isStepping = false;
        var contents = new LogContents(recovered.hardState(), recovered.snapshot(), recovered.entries());
        Consumer<Input> shadow = context.timeline()
                .recorder()
                .startCore(process.machine().number(), config, contents, appliedIndex)
                .andThen(context.shadows().start(config, recovered, appliedIndex));
        context.events().check(() -> invariants.onStart(this));
        return new Consensus() {
            @Override
            public void step(Input input, Consumer<? super Output> outputs) {
                if (core == started && context.state().hasEnded()) {
                    ObservedServer.this.step(started, input, outputs);
                } else if (core == started) {
                    context.events().check(() -> {
                        shadow.accept(input);
                        observeStep(process, started, input, outputs);
                    });
                }
            }

            @Override
            public RaftStatus status() {
                return core == started ? ObservedServer.this.status() : started.status();
            }

            @Override
            public long readIndexFor(long followerId, long term) {
                return started.readIndexFor(followerId, term);
            }
        };
    }

    void onDown() {
        restoringIndex = 0;
        reportLeaderLoss();
        if (core != null) {
            core = null;
            invariants.onCrash(this);
        }
    }

    void reportLeaderLoss() {
        if (core != null && core.status().role() == RoleName.LEADER) {
            context.state().onLeaderDown();
        }
    }

    /** Whether it runs under the id of a server whose data is lost. No other server may hear it. */
    boolean isForgetful() {
        return isForgetful || context.state().hasEnded();
    }

    boolean isUp() {
        return core != null;
    }

    private void observeStep(
            SimulatedProcess process, Consensus running, Input input, Consumer<? super Output> outputs) {
        invariants.setTime(context.events().nowMs());
        switch (input) {
            case Input.ReadRequested read -> invariants.onReadRequested(readKey(read.readId()));
            case Input.SnapshotRestored(var meta) -> {
                referenceLog = new ReferenceLog(meta, List.of());
                restoringIndex = 0;
            }
            case Input.SnapshotRestoreFailed _ -> restoringIndex = 0;
            case Input.Tick _,
                    Input.Received _,
                    Input.Proposed _,
                    Input.ChangeProposed _,
                    Input.Persisted _,
                    Input.Applied _,
                    Input.SnapshotTaken _,
                    Input.EntriesRead _,
                    Input.TransferRequested _,
                    Input.SnapshotChunkRead _,
                    Input.SnapshotUnavailable _,
                    Input.SnapshotChunkStored _,
                    Input.SnapshotStoreFailed _,
                    Input.PeerUnreachable _,
                    Input.PeerReceiving _ -> {}
        }
        invariants.beforeStep(this);
        step(running, input, output -> {
            if (core == running) {
                process.machine().beforeOutput();
            }
            if (core == running) {
                observe(output);
                outputs.accept(output);
            }
        });
        if (core == running) {
            invariants.afterStep(this, input);
        }
    }

    /** A core changes only in a step. */
    private void step(Consensus running, Input input, Consumer<? super Output> outputs) {
        statusBetweenSteps = null;
        isStepping = true;
        running.step(input, outputs);
        isStepping = false;
    }

    /** Every member numbers its reads from 1. */
    private long readKey(long readId) {
        return id + (readId << 32);
    }

    private void observe(Output output) {
        switch (output) {
            case Output.Persist persist -> {
                referenceLog.append(persist.entries());
                invariants.onPersist(this, persist);
            }
            case Output.Send(var message) -> {
                context.timeline().recorder().onSent(message);
                invariants.onSend(this, message);
            }
            case Output.ServeRead serve ->
                invariants.onServeRead(this, new Output.ServeRead(readKey(serve.readId()), serve.index()));
            case Output.ReadFailed failed -> invariants.onReadFailed(readKey(failed.readId()));
            case Output.Transition transition -> invariants.onTransition(this, transition);
            case Output.MembershipChanged changed -> invariants.onMembershipChanged(this, changed);
            case Output.RestoreSnapshot(var meta) -> restoringIndex = meta.index();
            case Output.ImpossibleMessage impossible -> throw new AssertionError(impossible.describe());
            case Output.LogLost lost ->
                throw new InvariantViolation(
                        "NoFalseAlarm",
                        "member " + id + " was informed that entries " + (lost.lastIndex() + 1) + " to "
                                + lost.ackedIndex() + " are lost, but its disk has all confirmed data");
            case Output.Apply _,
                    Output.ProposalsDropped _,
                    Output.ChangeDropped _,
                    Output.ReadEntries _,
                    Output.ReadSnapshotChunk _,
                    Output.StoreSnapshotChunk _ -> {}
        }
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public RaftStatus status() {
        Consensus running = Objects.requireNonNull(core, "the member is up");
        RaftStatus status = statusBetweenSteps == null ? running.status() : statusBetweenSteps;
        statusBetweenSteps = isStepping ? null : status;
        return status;
    }

    @Override
    public ReferenceLog referenceLog() {
        return referenceLog;
    }

    /** For the model, disk and core take a snapshot in one step, so until the core has it the former log counts. */
    @Override
    public LogContents durableLog() {
        LogContents confirmed = log.confirmed();
        return restoringIndex > referenceLog.baseIndex() && confirmed.base().index() == restoringIndex
                ? log.beforeReset().with(confirmed.hardState())
                : confirmed;
    }
}
