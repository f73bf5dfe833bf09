package dev.binnacle.system.e2e.clients;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.cluster.MemberCluster;
import dev.binnacle.cluster.MemberProcess;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A cluster of one kind. Its members have the user root, whose password is its name. */
final class Members extends MemberCluster<MemberProcess, EtcdClient> {
    /** The cases of one kind share a cluster, and run one after the other. */
    enum Kind {
        /** Its heap admits more snapshots than its database does. */
        FOR_REQUESTS(1, 2048, 9),
        FOR_USERS(1, 256, 9),
        SMALL_HEAP(1, 96, 9),
        /** Its leases outlast the restart of a member. */
        THREE(3, 256, 45),
        /** Its members keep their leader on a busy machine, and take little time while they are idle. */
        FOR_SEQUENCES(3, 256, 24, "--heartbeat-interval=250", "--election-timeout=2500"),
        /** Each use extends the life of a token, so the pause between two renewals is longer than that life. */
        SHORT_TOKENS(3, 256, 36, "--heartbeat-interval=250", "--election-timeout=2500", "--auth-token-ttl=10");

        final int count;
        final int heapMib;
        final int leaseSeconds;

        @SuppressWarnings("ImmutableEnumChecker") // List.of gives an immutable list
        private final List<String> flags;

        Kind(int count, int heapMib, int leaseSeconds, String... flags) {
            this.count = count;
            this.heapMib = heapMib;
            this.leaseSeconds = leaseSeconds;
            this.flags = List.of(flags);
        }

        /** All clients renew a lease after a third of its time. */
        Duration renewalInterval() {
            return Duration.ofSeconds(leaseSeconds / 3);
        }
    }

    final Kind kind;
    private final Path folder;
    private final List<String> command;

    Members(Kind kind, List<String> command, Path folder) {
        super(spec -> new EtcdClient(spec.clientAddress().getPort()));
        this.kind = kind;
        this.command = command;
        this.folder = folder;
        useRootPassword("root");
    }

    /** Starts a new cluster that has the user root, but no authentication yet. */
    void found() throws Exception {
        Files.createDirectories(folder);
        while (size() < kind.count) {
            addSpec();
        }
        for (int member : members()) {
            launch(member, command, "new");
        }
        awaitServing(members());
        try (PlainClient client = new PlainClient(port(0))) {
            client.call(AuthGrpc.getUserAddMethod(), PlainClient.credentialsOf("root"));
            client.call(AuthGrpc.getUserGrantRoleMethod(), "user: 'root' role: 'root'");
        }
    }

    MemberSpec addSpec() throws IOException {
        String name = "m" + size();
        return spec(add(MemberSpec.onFreePorts(name, folder.resolve(name), false)));
    }

    void start(int member) throws IOException {
        launch(member, command, "existing");
    }

    void launch(int member, List<String> program, String clusterState) throws IOException {
        Map<String, String> environment =
                Map.of("BINNACLE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx" + kind.heapMib + "m");
        start(member, (spec, cluster) -> {
            List<String> line = new ArrayList<>(program);
            line.addAll(spec.flags(cluster));
            line.addAll(kind.flags);
            line.addAll(List.of("--bcrypt-cost=4", "--initial-cluster-state=" + clusterState));
            return new MemberProcess(ManagedProcess.start(line, environment, log(member)), log(member));
        });
    }

    void awaitServing(int member) throws IOException {
        awaitServing(List.of(member));
    }

    /** Leaves no connection open, because the cases count a member's connections and need room for new ones. */
    void awaitServing(List<Integer> awaited) throws IOException {
        try {
            awaitReady(awaited, Waits.PATIENCE);
        } finally {
            awaited.forEach(this::disconnect);
        }
    }

    Socket connect(int member) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(member));
        socket.setSoTimeout((int) Waits.PATIENCE.toMillis());
        return socket;
    }

    int leader() throws IOException {
        try {
            return awaitLeader(this::running, Waits.PATIENCE);
        } finally {
            members().forEach(this::disconnect);
        }
    }

    int after(int member) {
        return (member + 1) % kind.count;
    }

    void stop(int member) {
        process(member).terminate(Waits.PATIENCE.toMillis());
    }

    void signal(String name, int... members) throws IOException {
        ManagedProcess.signal(
                name, IntStream.of(members).mapToObj(this::process).toList());
    }

    ManagedProcess process(int member) {
        return server(member).process();
    }

    int port(int member) {
        return spec(member).clientAddress().getPort();
    }

    Path dataDir(int member) {
        return spec(member).dataDir();
    }

    Path log(int member) {
        return logOf(spec(member).name());
    }

    Path logOf(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public void close() {
        super.close();
        try {
            for (MemberSpec spec : specs()) {
                Directories.delete(spec.dataDir());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
