package dev.binnacle.simulation.machine;

import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;

/** The files of a database, which outlive a process. */
final class SimulatedDatabase {
    private MemoryBackend contents = new MemoryBackend();

    private boolean exists;
    private boolean isDamaged;
    private Runnable damageListener = () -> {};

    /** Creates the files if there are none. */
    void open() {
        if (isDamaged) {
            throw damageReport();
        }
        exists = true;
    }

    static DatabaseDamagedException damageReport() {
        return new DatabaseDamagedException("a file of the database has a wrong checksum", null);
    }

    boolean exists() {
        return exists;
    }

    void damage() {
        isDamaged = exists;
        damageListener.run();
    }

    void onDamage(Runnable listener) {
        damageListener = listener;
    }

    MemoryBackend contents() {
        return contents;
    }

    void replace(MemoryBackend durable) {
        contents = durable;
        isDamaged = false;
    }

    /** Keeps the flushed state, and the entries after it up to a random one. */
    void crash(SimulationRandom random) {
        int unflushedCount = (int) (contents.appliedIndex() - contents.flushedIndex());
        contents.crash(contents.flushedIndex() + random.between(0, unflushedCount));
    }

    SimulatedDatabase copy() {
        SimulatedDatabase copy = new SimulatedDatabase();
        copy.exists = exists;
        contents.scan(0, Long.MAX_VALUE, (main, sub, record) -> {
            copy.contents.append(main, sub, record);
            return true;
        });
        for (Table table : Table.values()) {
            contents.forEach(table, (key, value) -> copy.contents.put(table, key, value));
        }
        copy.contents.markApplied(contents.appliedIndex(), contents.appliedTerm());
        copy.contents.flush();
        return copy;
    }
}
