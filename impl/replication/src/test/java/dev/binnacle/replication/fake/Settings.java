package dev.binnacle.replication.fake;

import dev.binnacle.replication.ScriptedReplica;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.ReplicaConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The settings of the first of the {@link Members}. They begin with the defaults of the server. */
public final class Settings {
    private List<Long> initialIds = List.of(1L);
    private ClusterState state = ClusterState.NEW;
    private boolean checksReconfiguration = true;
    private ReplicaConfig.Storage storage = new ReplicaConfig.Storage(10_000, 5_000, true, false);

    public Settings initialCluster(long... ids) {
        initialIds = LongStream.of(ids).boxed().toList();
        return this;
    }

    public Settings joining() {
        state = ClusterState.EXISTING;
        return this;
    }

    public Settings auto() {
        state = ClusterState.AUTO;
        return this;
    }

    public Settings checkingReconfiguration(boolean isChecked) {
        checksReconfiguration = isChecked;
        return this;
    }

    public Settings compacting(long snapshotCount, long catchUpCount) {
        storage = new ReplicaConfig.Storage(snapshotCount, catchUpCount, true, false);
        return this;
    }

    public ReplicaConfig config() {
        Map<String, List<URI>> members =
                initialIds.stream().collect(Collectors.toMap(id -> "m" + id, id -> List.of(Members.peerUrl(id))));
        return new ReplicaConfig(
                MemberPaths.at(Path.of("m1")),
                List.of(Members.peerUrl(1)),
                List.of(URI.create("http://127.0.0.1:2379")),
                new ReplicaConfig.Cluster("m1", members, state, "token", checksReconfiguration, 1),
                new ReplicaConfig.Timing(100, 1_000, ScriptedReplica.REQUEST_TIMEOUT_MS, true, true, 100),
                storage);
    }
}
