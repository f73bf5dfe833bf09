package dev.binnacle.replication.counter;

import dev.binnacle.replication.Member;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.onefile.ImageFiles;
import dev.binnacle.replication.onefile.PlainEnvironment;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A member of a counter, with real threads, sockets and files. It serves its standard input, and ends with that. */
final class CounterMain {
    private static final long MIB = 1 << 20;

    private CounterMain() {}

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
        var environment = new PlainEnvironment<>(
                config,
                new ImageFiles<>(config.paths(), CounterDatabase::new),
                new ReplicaLimits(1 << 10, 8 * MIB, 4 * MIB, 2 * MIB, 1 << 16));
        CounterApplication application = new CounterApplication(replies::println);

        Member<?> member = Member.start(config, environment, application, new Member.Listener() {
            @Override
            public void onReady() {
                replies.println("0 0");
            }
        });

        var _ = member.termination().thenAccept(end -> System.exit(end.exitCode()));
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(application::onRequest);
        System.exit(0);
    }
}
