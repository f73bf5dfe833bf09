package dev.binnacle.raft.trace;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.core.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A core that writes a trace: one line at its start and one for each step, before the outputs of the step are handled.
 * The line of a step is therefore written before any of its messages is sent, and the lines of all members can be
 * merged into an order in which every message is sent before it is received. The trace checker of module {@code spec}
 * does that.
 *
 * <p>Tracing is a wrapper, so that it costs nothing when it is off.
 *
 * <p>A line consists of words separated by spaces: the member's id, the input, each output after a {@code ;}, and after
 * {@code =} role, term, vote, commit index, last index and leader. {@link TraceFormat} defines the words.
 */
public final class TracedConsensus implements Consensus {
    private final Consensus core;
    private final long memberId;
    private final Consumer<String> lines;
    private final List<Output> stepOutputs = new ArrayList<>();

    private TracedConsensus(Consensus core, long memberId, Consumer<String> lines) {
        this.core = core;
        this.memberId = memberId;
        this.lines = lines;
    }

    /** As {@link RaftCore#start}. {@code lines} gets each line without a line terminator, on the calling thread. */
    public static Consensus start(
            RaftConfig config,
            HardState hardState,
            SnapshotMeta snapshot,
            List<Entry> entries,
            long appliedIndex,
            Consumer<String> lines) {
        Consensus core = RaftCore.start(config, hardState, snapshot, entries, appliedIndex);
        var traced = new TracedConsensus(core, config.memberId(), lines);
        traced.writeLine(new TraceFormat(config.memberId()).start(hardState, snapshot, entries, core.status()));
        return traced;
    }

    @Override
    public void step(Input input, Consumer<? super Output> outputs) {
        stepOutputs.clear();
        core.step(input, stepOutputs::add);
        var line = new TraceFormat(memberId);
        input.deliver(line);
        for (Output output : stepOutputs) {
            output.deliver(line);
        }
        writeLine(line);
        stepOutputs.forEach(outputs);
    }

    /** The line of an input that has had no output, such as one at which a core has thrown an exception. */
    public static String lineWithoutOutputs(long memberId, Input input, RaftStatus status) {
        var line = new TraceFormat(memberId);
        input.deliver(line);
        return line.finish(status);
    }

    private void writeLine(TraceFormat line) {
        lines.accept(line.finish(core.status()));
    }

    @Override
    public RaftStatus status() {
        return core.status();
    }

    @Override
    public long readIndexFor(long followerId, long term) {
        return core.readIndexFor(followerId, term);
    }
}
