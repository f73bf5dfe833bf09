package dev.binnacle.simulation.machine;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What all machines of a run share.
 *
 * @param traceLines gets the trace of every core; null for no trace
 */
public record SimulationContext(
        EventQueue events,
        SimulatedNetwork network,
        ReplicatedState state,
        SimulatedBackup backup,
        Timeline timeline,
        @Nullable Consumer<String> traceLines) {}
