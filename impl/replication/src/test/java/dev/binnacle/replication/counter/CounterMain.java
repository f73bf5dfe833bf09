package dev.binnacle.replication.counter;

import dev.binnacle.replication.Member;
import dev.binnacle.replication.PeerPorts;
import dev.binnacle.replication.ReplicaEnvironment;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.peer.RejectingHandler;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.replication.system.TraceFile;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.netty.PeerTransport;
import dev.binnacle.wal.format.WalIdentity;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A member of a counter, with real threads, sockets and files. It serves its standard input, and ends with that. */
final class CounterMain {
    private static final long MIB = 1 << 20;

    private CounterMain() {}

    private record Environment(
            Clock clock,
            Scheduler scheduler,
            PeerPorts network,
            CounterFiles files,
            RandomGenerator random,
            ReplicaLimits limits,
            CoreFactory coreFactory)
            implements ReplicaEnvironment<CounterDatabase> {}

    private record Sockets(ReplicaConfig config) implements PeerPorts {
        @Override
        public CompletionStage<ReplicaConfig> discoverMembers() {
            return CompletableFuture.completedFuture(config);
        }

        @Override
        public Transport openPeerPort(WalIdentity identity, PeerHandler handler) {
            return open(
                    TransportConfig.withoutTls(identity.memberId(), identity.clusterId(), config.peerUrls()), handler);
        }

        @Override
        public Transport openPeerClient() {
            return open(TransportConfig.withoutTls(0, 0, List.of()), new RejectingHandler());
        }

        private static Transport open(TransportConfig settings, PeerHandler handler) {
            try {
                return PeerTransport.start(settings, handler);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** @param arguments the data dir, the own peer URL, {@code new} or {@code existing}, and all peer URLs */
    public static void main(String[] arguments) throws StartException {
        PrintStream replies = System.out;
        System.setOut(System.err); // for the log
        Map<String, List<URI>> members =
                Stream.of(arguments).skip(3).collect(Collectors.toMap(url -> url, url -> List.of(URI.create(url))));
        List<URI> own = List.of(URI.create(arguments[1]));
        ReplicaConfig config = new ReplicaConfig(
                MemberPaths.at(Path.of(arguments[0])),
                own,
                own,
                new ReplicaConfig.Cluster(
                        arguments[1],
                        members,
                        ClusterState.valueOf(arguments[2].toUpperCase(Locale.ROOT)),
                        "counter",
                        false,
                        1),
                new ReplicaConfig.Timing(100, 1_000, 7_000, true, true, 100),
                new ReplicaConfig.Storage(20, 5, true, false));
        Environment environment = new Environment(
                new SystemClock(),
                new ThreadScheduler(),
                new Sockets(config),
                new CounterFiles(config.paths()),
                new SecureRandom(),
                new ReplicaLimits(1 << 10, 4 * MIB, 8 * MIB, 4 * MIB, 2 * MIB, 1 << 16),
                TraceFile.open());
        CounterApplication application = new CounterApplication(replies::println);

        Member<?> member = Member.start(config, environment, application, new Member.Listener() {
            @Override
            public void onReady() {
                replies.println("0 0");
            }
        });

        var unused = member.termination().thenAccept(end -> System.exit(end.exitCode()));
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(application::onRequest);
        System.exit(0);
    }
}
