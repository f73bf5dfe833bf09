package dev.binnacle.simulation.machine;

import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.simulation.scenario.SimulationRandom;
/** The files of a database, which outlive a process. */
final class SimulatedDatabase {
    private MemoryBackend contents = new MemoryBackend();

    MemoryBackend contents() {
        return contents;
    }

    void replace(MemoryBackend durable) {
        contents = durable;
    }

    /** Keeps the flushed state, and the entries after it up to a random one. */
    void crash(SimulationRandom random) {
        int unflushedCount = (int) (contents.appliedIndex() - contents.flushedIndex());
        contents.crash(contents.flushedIndex() + random.between(0, unflushedCount));
    }
}
