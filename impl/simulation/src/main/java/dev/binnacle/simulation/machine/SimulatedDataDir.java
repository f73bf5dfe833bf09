package dev.binnacle.simulation.machine;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.node.storage.MemberFiles;
import java.util.Optional;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.concurrent.TimeUnit;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
/** The disk of a machine: its log and its database, which outlive the processes. */
final class SimulatedDataDir {
    private final Machine machine;
    private final ModelledLog log = new ModelledLog();
    private final SimulatedDatabase database = new SimulatedDatabase();
    private final ObservedServer server;
    private boolean isFull;

    SimulatedDataDir(Machine machine) {
        this.machine = machine;
        this.server = new ObservedServer(machine.context(), log);
    }

    SimulatedFiles logFiles() {
        return log.files();
    }

    ObservedServer server() {
        return server;
    }

    void setFull(boolean full) {
        isFull = full;
        log.files().setFull(full);
    }

    boolean isFull() {
        return isFull;
    }

    /** The process has ended. The database keeps what was flushed, and the entries after it up to a random one. */
    void onProcessEnd(boolean isPowerLost, SimulationRandom random) {
        if (isPowerLost) {
            log.files().crash(random);
        }
        database.crash(random);
        server.onDown();
    }

    Handle open(SimulatedProcess process) {
        return new Handle(process);
    }

    /** The data dir as one process sees it. */
    final class Handle implements MemberFiles {
        private final SimulatedProcess process;

        private Handle(SimulatedProcess process) {
            this.process = process;
        }

        ObservedServer server() {
            return server;
        }

        @Override
        public void prepare() {}

        @Override
        public Optional<WalIdentity> identityOfLog() {
            return log.identity();
        }

        @Override
        public WriteAheadLog openLog(WalIdentity identity) {
            return log.open(identity, machine::beforeForce, process::isAlive);
        }

        @Override
        public DurableBackend openDatabase() {
            ObservedServer owner = server;
            return new SimulatedBackend(database, new SimulatedBackend.Surroundings() {
                private final SimulatedExecutor thread = process.newExecutor("backend");

                @Override
                public void later(long delayMs, Runnable task) {
                    var unused = thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
                }

                @Override
                public boolean isAlive() {
                    return process.isAlive();
                }

                @Override
                public boolean failsRequest() {
                    return isFull || process.random().nextBoolean(machine.diskSettings().requestFailure() / 4);
                }

                @Override
                public int nextFlushMs() {
                    return process.random().between(10, 2_000);
                }

                @Override
                public void onApplied(AppliedWrites writes) {
                    process.events().check(() -> machine.context().state().onApplied(owner, writes));
                }
            });
        }

        @Override
        public boolean hasFreeSpace() {
            return !isFull;
        }
    }
}
