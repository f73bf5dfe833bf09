package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The end of some runs: all machines lose power, and only one comes back. Its files are exported, and it continues
 * alone with {@code --force-new-cluster}. RecoveryKeepsData: both have the history of the cluster.
 */
public final class LostCluster {
    private static final String PROPERTY = "RecoveryKeepsData";

    private final ReplicatedState state;
    private final Machine survivor;
    private final long durableRevision;

    /** @param durableRevision a revision whose entry is in the log of the survivor */
    public LostCluster(ReplicatedState state, Machine survivor, long durableRevision) {
        this.state = state;
        this.survivor = survivor;
        this.durableRevision = durableRevision;
    }

    public void begin(List<Machine> machines, boolean exportsFirst) {
        machines.forEach(Machine::switchOff);
        if (exportsFirst) {
            checkExport();
        }
        survivor.forceNewCluster();
    }

    /**
     * An export has the whole log. The way back to etcd applies only the entries that are known to be committed, and a
     * commit index reaches the disk only with the next write.
     */
    private void checkExport() {
        try (StoppedMember stopped = survivor.openStopped()) {
            View view = stopped.view();
            boolean isAlone = view.members().size() == 1;
            requireHistory(
                    "the way back", view, isAlone ? durableRevision : Math.min(durableRevision, view.revision()));
        } catch (IOException | StartException e) {
            throw new InvariantViolation(PROPERTY, "the export fails: " + e.getMessage());
        }
        View whole = KeySpace.open(survivor.dataDir().withWholeLog(), StoreConfig.DEFAULT)
                .view();
        requireHistory("the export", whole, durableRevision);
    }

    public boolean isRecovered() {
        return survivor.acceptsCalls() && survivor.clientPort().view().members().size() == 1;
    }

    /** Only when it {@link #isRecovered}. */
    public void check() {
        requireHistory("the new cluster", survivor.clientPort().view(), durableRevision);
    }

    private void requireHistory(String name, View view, long revision) {
        if (view.revision() < revision) {
            throw new InvariantViolation(PROPERTY, name + " ends at revision " + view.revision() + ", not " + revision);
        }
        long first = Math.max(1, view.compactRevision() + 1);
        List<String> found = new ArrayList<>();
        view.scanChanges(first, revision, (main, sub, record) -> found.add(textOf(main, record)));
        List<String> expected = state.records().stream()
                .filter(record -> first <= record.modRevision() && record.modRevision() <= revision)
                .map(record -> textOf(record.modRevision(), record))
                .toList();
        if (!found.equals(expected)) {
            throw new InvariantViolation(PROPERTY, name + " has the changes " + found + ", not " + expected);
        }
    }

    private static String textOf(long revision, MvccKeyValue record) {
        return revision + ":" + new String(record.key(), UTF_8) + "=" + Arrays.hashCode(record.value());
    }
}
