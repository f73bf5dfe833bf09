package dev.binnacle.simulation.machine;

/** What all machines of a run share. */
public record SimulationContext(
        EventQueue events,
        SimulatedNetwork network,
        ReplicatedState state,
        SimulatedBackup backup,
        Timeline timeline,
        ShadowCores shadows) {}
