package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Writes what {@code binnacle restore} writes, with a database in memory as the backup. */
final class SimulatedRestore {
    private SimulatedRestore() {}

    /** The data dir of {@code machine} must be empty, and no process may run. */
    static void toDataDir(
            MemoryBackend backup, Machine machine, List<Machine> all, boolean isForClients, SimulationRandom random) {
        try {
            List<Integer> listed = all.stream().map(Machine::number).toList();
            InitialState state = InitialState.ofNewCluster(
                    machine.flags().config(listed, false).replica());
            List<URI> others =
                    DataDirRecord.urlsOfOthers(state.members(), state.identity().memberId());
            machine.dataDir()
                    .restore(
                            databaseOf(contentsOf(backup), state.members(), new RevisionBump(0, isForClients)),
                            DataDirRecord.create(random, 0, DataDirRecord.Origin.RESTORED, others));
        } catch (IOException | StartException e) {
            throw new IllegalStateException("the members have started with these flags before", e);
        }
    }

    static MemoryBackend databaseOf(SnapshotRestore.Contents contents, List<ClusterMember> members, RevisionBump bump)
            throws IOException {
        MemoryBackend database = new MemoryBackend();
        SnapshotRestore.fill(contents, database, members, bump);
        database.flush();
        return database;
    }

    /** Only the keys, because a story has neither leases nor users. */
    static SnapshotRestore.Contents contentsOf(MemoryBackend source) {
        return database -> {
            source.scan(0, Long.MAX_VALUE, (main, sub, record) -> {
                database.append(main, sub, record);
                return true;
            });
            long revision = KeySpace.open(source, StoreConfig.DEFAULT).view().revision();
            return new SnapshotRestore.Copied(0, revision, source.appliedIndex(), source.appliedTerm());
        };
    }

    /** The keys that were ever written. */
    static List<String> keysOf(MemoryBackend source) {
        List<String> keys = new ArrayList<>();
        source.scan(0, Long.MAX_VALUE, (main, sub, record) -> keys.add(new String(record.key(), UTF_8)));
        keys.removeIf(String::isEmpty); // the record of a raised revision
        return keys;
    }
}
