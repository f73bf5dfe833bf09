package dev.binnacle.peers;

import dev.binnacle.config.MemoryLimits;
import dev.binnacle.replication.Application;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Replica;
import dev.binnacle.replication.Service;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.onefile.ImageFiles;
import dev.binnacle.replication.onefile.PlainEnvironment;
import dev.binnacle.statemachine.metrics.MetricFactory;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A member of {@link BinnacleRaft}. Its timeouts and limits are the defaults of Binnacle's server. */
public final class MapMember implements Application<MapState> {
    private final LibraryMember member;

    private MapMember(LibraryMember member) {
        this.member = member;
    }

    public static void main(String[] arguments) throws IOException, StartException {
        LibraryMember member = new LibraryMember(arguments);
        ReplicaConfig config = configOf(member);
        var environment = new PlainEnvironment<>(
                config,
                new ImageFiles<MapState>(config.paths(), files -> new MapState(member, files)),
                MemoryLimits.ofHeap(Runtime.getRuntime().maxMemory()).replica());
        Member<?> running = Member.start(config, environment, new MapMember(member), new Member.Listener() {});
        System.exit(running.termination().toCompletableFuture().join().exitCode());
    }

    private static ReplicaConfig configOf(LibraryMember member) throws IOException {
        Map<String, List<URI>> members = new HashMap<>();
        for (int each = 0; each < Contender.MEMBER_COUNT; each++) {
            members.put("m" + each, urlsOf(BinnacleRaft.FIRST_PEER_PORT + each));
        }
        String name = "m" + member.number;
        int electionMs = Contender.FAILURE_TIMEOUT_MS;
        return new ReplicaConfig(
                MemberPaths.at(member.directory()),
                members.get(name),
                urlsOf(BinnacleRaft.FIRST_CLIENT_PORT + member.number),
                new ReplicaConfig.Cluster(name, members, ClusterState.NEW, "comparison", true, 1),
                new ReplicaConfig.Timing(electionMs / 10, electionMs, 7_000, true, true, 100),
                new ReplicaConfig.Storage(10_000, 5_000, true, false));
    }

    private static List<URI> urlsOf(int port) {
        return List.of(URI.create("http://127.0.0.1:" + port));
    }

    @Override
    public Instance<Boolean> open(MapState state, MetricFactory metrics) {
        return new Instance<>(state, this::attach);
    }

    private Service attach(Replica<Boolean> replica) {
        replica.context().state().addListener((before, now) -> {
            if (replica.context().state().isLeader()) {
                member.reportLeadership();
            }
        });
        return () -> new MapPort(BinnacleRaft.FIRST_CLIENT_PORT + member.number, replica.context());
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason) {
        throw new IllegalStateException("no member of the comparison loses its data: " + reason.get());
    }
}
