package dev.binnacle.simulation;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.trace.TracedConsensus;
import dev.binnacle.simulation.machine.ShadowCores;
import dev.binnacle.spec.TraceCheck;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One line for each step of each Raft server of a run, in the order of the steps. A server that loses its data has no
 * further lines, and its member continues as a new server.
 */
final class SimulatedTrace implements ShadowCores {
    private final List<String> lines = new ArrayList<>();

    @Override
    public Consumer<Input> start(RaftConfig config, RecoveredLog recovered, long appliedIndex) {
        Consensus core = TracedConsensus.start(
                config, recovered.hardState(), recovered.snapshot(), recovered.entries(), appliedIndex, lines::add);
        return input -> core.step(input, output -> {});
    }

    List<String> lines() {
        return lines;
    }

    /** Requires that actions of the proof's model explain every line so far. */
    void play() {
        TraceCheck.TraceCheckResult result = TraceCheck.play("trace", lines);
        if (!result.isAccepted()) {
            throw new InvariantViolation("TraceAccepted", result.rejectedLine());
        }
    }
}
