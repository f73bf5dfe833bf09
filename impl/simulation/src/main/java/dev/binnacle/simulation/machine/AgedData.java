package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.simulation.scenario.ClusterAge;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.net.URI;
import java.util.List;

/** The data dir with which a founder of an aged cluster starts: a restored one, with one key and large numbers. */
public final class AgedData {
    /** Less than every key of the clients. */
    private static final byte[] KEY = "!old".getBytes(UTF_8);

    private AgedData() {}

    static MvccKeyValue recordOf(ClusterAge age) {
        return new MvccKeyValue(KEY, age.revision(), age.revision(), 1, KEY, 0);
    }

    /** Before the first start of the machine. */
    public static void write(Machine machine, List<Integer> founders, ClusterAge age, SimulationRandom random) {
        InitialState state;
        try {
            state = InitialState.ofNewCluster(
                    machine.flags().config(founders, false).replica());
        } catch (StartException e) {
            throw new IllegalStateException("the flags of the founders are invalid", e);
        }
        MemoryBackend contents = new MemoryBackend();
        contents.append(age.revision(), 0, recordOf(age));
        KeySpace keySpace = KeySpace.open(contents, StoreConfig.DEFAULT);
        keySpace.bootstrap(state.members());
        keySpace.markApplied(age.index(), age.term());
        contents.flush();
        List<URI> others =
                DataDirRecord.urlsOfOthers(state.members(), state.identity().memberId());
        machine.dataDir().fill(contents, DataDirRecord.create(random, 0, DataDirRecord.Origin.RESTORED, others));
    }
}
