package dev.binnacle.testing.cluster;

import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.spi.ClusterControl;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members of a cluster on this machine, numbered from 0: their ports, flags and data dirs. */
public class LocalCluster implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private record Ports(int client, int peer) {}

    private final Path directory;
    private final Launcher launcher;
    private final List<String> extraFlags;
    private final @Nullable SslContext tls;
    private final List<Ports> listenPorts = new CopyOnWriteArrayList<>();
    private final List<Integer> advertisedPeerPorts = new CopyOnWriteArrayList<>();
    private final Set<Integer> removed = ConcurrentHashMap.newKeySet();
    private final Map<Integer, RunningServer> servers = new ConcurrentHashMap<>();
    private final Map<Integer, EtcdClient> clients = new ConcurrentHashMap<>();

    /** @param tls for the clients of this class, if {@code extraFlags} set up TLS on both ports */
    public LocalCluster(
            Path directory, int memberCount, Launcher launcher, List<String> extraFlags, @Nullable SslContext tls)
            throws IOException {
        this.directory = directory;
        this.launcher = launcher;
        this.extraFlags = extraFlags;
        this.tls = tls;
        for (int i = 0; i < memberCount; i++) {
            reserveMember();
        }
    }

    /** Returns the number of another member, which still has to be added to the running cluster. */
    public final int reserveMember() throws IOException {
        Ports ports = new Ports(FreePort.next(), FreePort.next());
        advertisedPeerPorts.add(ports.peer());
        listenPorts.add(ports);
        return size() - 1;
    }

    /** Makes others reach a member through a proxy. */
    void advertisePeerPort(int member, int port) {
        advertisedPeerPorts.set(member, port);
    }

    /** For a member that was removed from the cluster: it is left out of {@code --initial-cluster}. */
    public void markRemoved(int member) {
        removed.add(member);
    }

    public final int size() {
        return listenPorts.size();
    }

    /** The members that were not removed. */
    public List<Integer> members() {
        return IntStream.range(0, size())
                .filter(member -> !removed.contains(member))
                .boxed()
                .toList();
    }

    /** Those of {@link #members} that have started and not ended. */
    public List<Integer> running() {
        return members().stream()
                .filter(member -> servers.containsKey(member) && server(member).isAlive())
                .toList();
    }

    public int clientPort(int member) {
        return listenPorts.get(member).client();
    }

    public int peerPort(int member) {
        return listenPorts.get(member).peer();
    }

    public String peerUrl(int member) {
        return url(advertisedPeerPorts.get(member));
    }

    private String url(int port) {
        return (tls == null ? "http://" : "https://") + HOST + ":" + port;
    }

    public Path dataDir(int member) {
        return directory.resolve(ClusterControl.name(member) + ".data");
    }

    private MemberSpec specOf(int member) {
        return new MemberSpec(
                ClusterControl.name(member),
                dataDir(member),
                url(clientPort(member)),
                peerUrl(member),
                url(peerPort(member)));
    }

    private List<MemberSpec> specs() {
        return members().stream().map(this::specOf).toList();
    }

    /** The flags of a member, followed by {@code more}, which override them. */
    public List<String> flags(int member, String... more) {
        List<String> flags = specOf(member).flags(specs());
        flags.addAll(extraFlags);
        flags.addAll(List.of(more));
        return flags;
    }

    public void restore(int member, Path snapshot) throws IOException {
        launcher.restore(snapshot, specOf(member).identityFlags(specs()));
    }

    /** Starts a member without waiting for it. */
    public RunningServer launch(int member, String... moreFlags) {
        return launch(member, launcher, moreFlags);
    }

    /** Starts a member in another way than the others. */
    public RunningServer launch(int member, Launcher other, String... moreFlags) {
        RunningServer server = other.launch(flags(member, moreFlags));
        servers.put(member, server);
        return server;
    }

    /** Waits until these members serve clients. Fails as soon as one of them ends. */
    public void awaitReady(Collection<Integer> members) {
        RunningServer.awaitAllReady(members.stream().map(this::server).toList());
    }

    /** The latest start of a member. */
    public RunningServer server(int member) {
        return Objects.requireNonNull(servers.get(member), "the member has never started");
    }

    /** A client of this member only. It belongs to the cluster. */
    public EtcdClient client(int member) {
        EtcdClient client = clients.computeIfAbsent(member, each -> new EtcdClient(clientPort(each), tls));
        client.reconnect();
        return client;
    }

    /** Waits until these members report the same one of them as their leader, and returns it. */
    public static int awaitLeader(Supplier<List<Integer>> candidates, IntFunction<EtcdClient> clients) {
        return Poll.await("a leader", () -> {
            List<Integer> members = candidates.get();
            if (members.isEmpty()) {
                throw new IllegalStateException(
                        "there can be no leader: no majority of the members is running and connected");
            }
            Map<Long, Integer> numbers = new HashMap<>();
            Set<Long> leaderIds = new HashSet<>();
            for (int member : members) {
                StatusResponse status = clients.apply(member).status();
                numbers.put(status.getHeader().getMemberId(), member);
                leaderIds.add(status.getLeader());
            }
            return leaderIds.size() == 1 ? numbers.get(leaderIds.iterator().next()) : null;
        });
    }

    @Override
    public void close() {
        clients.values().forEach(EtcdClient::close);
        servers.values().forEach(RunningServer::kill);
    }
}
