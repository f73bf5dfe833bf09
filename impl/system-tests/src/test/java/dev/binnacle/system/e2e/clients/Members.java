package dev.binnacle.system.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.local.Directories;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The processes of one cluster. */
final class Members implements AutoCloseable {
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
    private final List<MemberSpec> specs = new ArrayList<>();
    private final Map<Integer, ManagedProcess> processes = new HashMap<>();

    Members(Kind kind, List<String> command, Path folder) {
        this.kind = kind;
        this.command = command;
        this.folder = folder;
    }

    /** Starts a new cluster that has the user root, but no authentication yet. */
    void found() throws Exception {
        Files.createDirectories(folder);
        while (specs.size() < kind.count) {
            addSpec();
        }
        for (int member = 0; member < kind.count; member++) {
            launch(member, command, "new");
        }
        for (int member = 0; member < kind.count; member++) {
            awaitServing(member);
        }
        try (PlainClient client = new PlainClient(port(0))) {
            client.call(AuthGrpc.getUserAddMethod(), PlainClient.credentialsOf("root"));
            client.call(AuthGrpc.getUserGrantRoleMethod(), "user: 'root' role: 'root'");
        }
    }

    MemberSpec addSpec() throws IOException {
        String name = "m" + specs.size();
        var spec = new MemberSpec(
                name,
                folder.resolve(name),
                "http://127.0.0.1:" + FreePort.next(),
                "http://127.0.0.1:" + FreePort.next());
        specs.add(spec);
        return spec;
    }

    void start(int member) throws IOException {
        launch(member, command, "existing");
    }

    void launch(int member, List<String> program, String clusterState) throws IOException {
        List<String> line = new ArrayList<>(program);
        line.addAll(specs.get(member).flags(specs));
        line.addAll(kind.flags);
        line.addAll(List.of("--bcrypt-cost=4", "--initial-cluster-state=" + clusterState));
        String options = "-XX:TieredStopAtLevel=1 -Xmx" + kind.heapMib + "m";
        processes.put(member, ManagedProcess.start(line, Map.of("BINNACLE_JAVA_OPTS", options), log(member)));
    }

    /** Asks for {@code /health}, which needs no login. */
    void awaitServing(int member) throws Exception {
        Waits.until("member " + member + " serves", () -> {
            try (Socket socket = connect(member)) {
                socket.getOutputStream().write("GET /health HTTP/1.0\r\n\r\n".getBytes(UTF_8));
                return new String(socket.getInputStream().readAllBytes(), UTF_8).contains("\"health\":\"true\"");
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    Socket connect(int member) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(member));
        socket.setSoTimeout((int) Waits.PATIENCE.toMillis());
        return socket;
    }

    int leader() throws Exception {
        for (int member = 0; member < kind.count; member++) {
            try (PlainClient client = new PlainClient(port(member))) {
                StatusResponse status = client.call(MaintenanceGrpc.getStatusMethod(), "");
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    return member;
                }
            }
        }
        throw new IllegalStateException("no member is the leader");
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
        return Objects.requireNonNull(processes.get(member));
    }

    int port(int member) {
        return Integer.parseInt(specs.get(member).clientUrls().replaceAll(".*:", ""));
    }

    Path dataDir(int member) {
        return specs.get(member).dataDir();
    }

    Path log(int member) {
        return logOf(specs.get(member).name());
    }

    Path logOf(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public void close() throws IOException {
        processes.values().forEach(ManagedProcess::kill);
        for (MemberSpec spec : specs) {
            Directories.delete(spec.dataDir());
        }
    }
}
