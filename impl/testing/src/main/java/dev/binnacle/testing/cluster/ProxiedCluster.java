package dev.binnacle.testing.cluster;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.cluster.RootRefusedException;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmType;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.testing.recording.CallRecorder;
import dev.binnacle.testing.recording.ChangeLog;
import dev.binnacle.testing.recording.HistoryVerifier;
import dev.binnacle.testing.recording.LivenessRules;
import dev.binnacle.testing.recording.RecordedCall;
import dev.binnacle.testing.server.BinaryLauncher;
import dev.binnacle.testing.server.ContainerLauncher;
import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.MemberLogAppender;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.spi.ClusterControl;
import dev.binnacle.testing.spi.ClusterOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose traffic passes through proxies, so that faults and recording work for every implementation of etcd.
 */
public final class ProxiedCluster implements ClusterControl {
    private static final List<String> DEFAULT_FLAGS =
            List.of("--heartbeat-interval=25", "--election-timeout=500", "--bcrypt-cost=4");
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final int START_ATTEMPTS_MAX = 3;

    private final Path directory;
    private final Launcher launcher;
    private final LocalCluster cluster;
    private final List<Integer> members;
    private final @Nullable ClientTls tls;
    private final ClusterUsers users;
    private final long seed;
    private final Random random;
    private final NetworkFaults faults;
    private final PeerCallers callers = new PeerCallers();
    private final CallRecorder recorder = new CallRecorder();
    private final ChangeLog changes = new ChangeLog();
    private final List<MemberProxies> proxies = new CopyOnWriteArrayList<>();
    private final List<Long> memberIds = new ArrayList<>();
    private final Set<Integer> fullDisks = new HashSet<>(); // guarded by this
    private final Thread shutdownHook = new Thread(this::release, "close cluster");

    private ProxiedCluster(ClusterOptions options, Path directory) throws IOException {
        this.directory = directory;
        this.launcher = launcher(options.program(), directory);
        List<String> flags =
                Stream.concat(DEFAULT_FLAGS.stream(), options.flags().stream()).toList();
        this.cluster = new LocalCluster(directory, options.memberCount(), launcher, flags, null);
        this.members = cluster.members();
        ClusterOptions.Tls mode = options.security().tls();
        this.tls =
                mode == ClusterOptions.Tls.NONE ? null : ClientTls.create(directory, mode == ClusterOptions.Tls.MUTUAL);
        this.users = new ClusterUsers(options.security().users());
        users.rootPassword().ifPresent(cluster::useRootPassword);
        this.seed = options.seed();
        this.random = new Random(seed);
        this.faults = new NetworkFaults(seed);
        if (!(launcher instanceof EmbeddedLauncher)) {
            changes.noteOtherProgram();
        }
        if (flags.stream().anyMatch(flag -> flag.contains("auto-compaction") || flag.contains("config-file"))) {
            changes.noteUnrecordedCompactions();
        }
    }

    private static Launcher launcher(ClusterOptions.Program program, Path directory) throws IOException {
        if (program.image() != null) {
            return new ContainerLauncher(program.image(), directory);
        }
        return program.binary() == null ? new EmbeddedLauncher() : new BinaryLauncher(Path.of(program.binary()));
    }

    /** Starts a cluster. If another process takes one of its ports first, it starts again with other ports. */
    public static ClusterControl open(ClusterOptions options) throws IOException {
        MemberLogAppender.install();
        Path parent = options.storage().isInMemory() && Files.isWritable(SHARED_MEMORY)
                ? SHARED_MEMORY
                : Path.of(System.getProperty("java.io.tmpdir"));
        for (int attempt = 1; ; attempt++) {
            Path directory = Files.createTempDirectory(parent.toAbsolutePath(), "binnacle-cluster");
            ProxiedCluster cluster = null;
            try {
                cluster = new ProxiedCluster(options, directory);
                cluster.startAll(options.storage().snapshot());
                return cluster;
            } catch (IOException | RuntimeException | AssertionError e) {
                if (cluster != null) {
                    cluster.close();
                } else {
                    DirectoryTree.delete(directory);
                }
                if (attempt == START_ATTEMPTS_MAX
                        || !String.valueOf(e.getMessage()).contains("already in use")) {
                    throw e;
                }
            }
        }
    }

    private void startAll(@Nullable Path snapshot) throws IOException {
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        for (int member : members) {
            proxies.add(new MemberProxies(member, cluster, tls, faults, callers, recorder));
            cluster.replaceSpec(
                    member,
                    cluster.spec(member).behindPeerPort(proxies.get(member).peerPort()));
        }
        if (snapshot != null) {
            Path copy = Files.copy(snapshot, directory.resolve("snapshot.db")); // where containers can read it
            for (int member : members) {
                cluster.restore(member, copy);
            }
        }
        members.forEach(this::launch);
        awaitFirstStart();
        changes.startAt(Poll.await("the users and the initial data", this::setUp));
        for (int member : members) {
            memberIds.add(Poll.await("the id of a member", () -> root(member).status())
                    .getHeader()
                    .getMemberId());
            callers.addId(member, memberIds.get(member));
            observe(member);
        }
    }

    private void awaitFirstStart() {
        try {
            cluster.awaitReady(members);
        } catch (AssertionError e) {
            if (e.getCause() instanceof RootRefusedException) {
                throw new IllegalStateException(
                        e.getMessage() + "; a snapshot with authentication needs withUser(\"root\", itsPassword)", e);
            }
            throw e;
        }
    }

    /** Creates the users and returns all keys. */
    private RangeResponse setUp() {
        users.create(cluster.client(0));
        return root(0).getPrefix("");
    }

    private void launch(int member) {
        faults.setDown(member, false);
        faults.setPaused(member, false);
        cluster.launch(member, "--advertise-client-urls=" + clientUri(member));
    }

    private void observe(int member) {
        cluster.server(member).pid().ifPresent(pid -> callers.addProcess(member, pid));
        changes.follow(member, Poll.await("a login", () -> root(member)).channel());
    }

    /** A client that bypasses the proxies. */
    private EtcdClient root(int member) {
        return users.asRoot(cluster.client(member));
    }

    /** The running members that reach a majority; empty if there are none. */
    private List<Integer> majority() {
        List<Integer> running = cluster.running();
        return running.stream()
                .filter(member -> running.stream()
                                .filter(other -> faults.connects(member, other))
                                .count()
                        > members.size() / 2)
                .toList();
    }

    @Override
    public URI clientUri(int member) {
        return proxies.get(member).clientUri();
    }

    @Override
    public Path pemFile(ClusterControl.PemFile file) {
        if (tls == null) {
            throw new IllegalStateException("the cluster has no certificates; use withTls() or withMutualTls()");
        }
        return tls.file(file);
    }

    @Override
    public int leader() {
        return cluster.awaitLeader(() -> {
            List<Integer> majority = majority();
            if (majority.isEmpty()) {
                throw new IllegalStateException(
                        "there can be no leader: no majority of the members is running and connected");
            }
            return majority;
        });
    }

    @Override
    public int randomFollower() {
        int leader = leader();
        List<Integer> followers =
                majority().stream().filter(member -> member != leader).toList();
        if (followers.isEmpty()) {
            throw new IllegalStateException("the leader has no follower");
        }
        return followers.get(random.nextInt(followers.size()));
    }

    @Override
    public boolean isRunning(int member) {
        return cluster.server(member).isAlive();
    }

    @Override
    public String log(int member) {
        return cluster.server(member).log();
    }

    @Override
    public synchronized void start(int member) {
        if (!isRunning(member)) {
            launch(member);
            List<Integer> majority = majority();
            cluster.awaitOpen(majority); // other faults, such as a long delay, may keep them from answering
            majority.forEach(this::observe);
        }
    }

    @Override
    public synchronized void stop(int member) {
        faults.setPaused(member, false);
        changes.unfollow(member); // etcd waits for open streams
        cluster.server(member).terminate();
    }

    @Override
    public synchronized void kill(int member) {
        faults.setDown(member, true);
        changes.unfollow(member);
        proxies.get(member).resetConnections();
        cluster.server(member).kill();
    }

    @Override
    public void setPaused(int member, boolean isPaused) {
        faults.setPaused(member, isPaused);
    }

    @Override
    public void partition(Set<Integer> side) {
        faults.partition(side);
    }

    @Override
    public void delay(int member, Duration delay) {
        faults.delay(member, delay);
    }

    @Override
    public void drop(int member, double probability) {
        faults.drop(member, probability);
    }

    @Override
    public synchronized void fillDisk(int member) {
        changeAlarm(member, AlarmRequest.AlarmAction.ACTIVATE);
        fullDisks.add(member);
    }

    private void changeAlarm(int member, AlarmRequest.AlarmAction action) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(AlarmType.NOSPACE)
                .setMemberID(memberIds.get(member))
                .build();
        Poll.await("the alarm to change", () -> root(leader()).maintenance().alarm(request));
    }

    @Override
    public void advanceClock(Duration duration) {
        Set<Long> ending = Poll.await("the leases", () -> leasesEndingWithin(duration));
        changes.noteClockMove();
        boolean hasMoved = launcher.advanceClock(duration);
        Poll.until("the leases to end", () -> {
            // A lease that was renewed just after the move has time left, and stays.
            ending.retainAll(leasesEndingWithin(hasMoved ? Duration.ofSeconds(1) : duration));
            if (!hasMoved) {
                EtcdClient client = root(leader());
                ending.forEach(id -> client.lease()
                        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build()));
            }
            return ending.isEmpty();
        });
    }

    /** The remaining time of a lease is known in whole seconds, rounded down. */
    private Set<Long> leasesEndingWithin(Duration duration) {
        LeaseGrpc.LeaseBlockingStub leases = root(leader()).lease();
        return leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .map(lease -> leases.leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build()))
                .filter(lease -> lease.getTTL() < duration.toSeconds())
                .map(LeaseTimeToLiveResponse::getID)
                .collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public synchronized void heal() {
        faults.heal();
        members.stream().filter(member -> !isRunning(member)).forEach(this::launch);
        cluster.awaitReady(members);
        members.forEach(this::observe);
        leader();
        fullDisks.forEach(member -> changeAlarm(member, AlarmRequest.AlarmAction.DEACTIVATE));
        fullDisks.clear();
    }

    @Override
    public void saveSnapshot(Path file) {
        EtcdClient leader = root(leader());
        // After a linearizable read, it has applied all acknowledged writes.
        Poll.await("a read", () -> leader.getPrefix("\0"));
        leader.saveSnapshot(file);
    }

    @Override
    public List<ClusterControl.RequestText> requests() {
        return recorder.calls().stream().flatMap(RecordedCall::describe).toList();
    }

    @Override
    public List<String> verify(boolean allowsStaleReads, Path pageDirectory) {
        majority().forEach(this::observe);
        LongSupplier latestRevision =
                () -> Poll.await("a read", () -> root(leader()).getPrefix("\0"))
                        .getHeader()
                        .getRevision();
        if (recorder.hasUnrecordedRequests()) {
            changes.noteUnrecordedCompactions();
        }
        return HistoryVerifier.verify(recorder.calls(), changes, latestRevision, allowsStaleReads, pageDirectory, seed);
    }

    @Override
    public void verifyLiveness(Duration limit) {
        if (majority().size() < members.size()) {
            throw new IllegalStateException("members owe nothing during a fault; call heal() first");
        }
        members.forEach(this::observe);
        // After a linearizable read, a member has applied all writes, so the limit is only for what follows from them.
        long revision = members.stream()
                .mapToLong(member -> readAll(member).getHeader().getRevision())
                .min()
                .orElseThrow();
        LivenessRules rules = new LivenessRules(changes, revision, recorder.nowNs());
        List<ProgressProbe> probes = members.stream()
                .map(member -> new ProgressProbe(root(member).channel(), revision))
                .toList();
        try {
            LivenessWait.await(
                    limit,
                    () -> Stream.concat(
                                    rules
                                            .outstanding(
                                                    recorder.calls(), readAll(0).getKvsList())
                                            .stream(),
                                    members.stream()
                                            .filter(member ->
                                                    !probes.get(member).poll())
                                            .map(member -> new LivenessRules.Obligation(
                                                    ClusterControl.name(member) + " answered no request for progress",
                                                    0)))
                            .toList());
        } finally {
            probes.forEach(ProgressProbe::close);
        }
    }

    private RangeResponse readAll(int member) {
        return Poll.await("a read", () -> root(member).getPrefix(""));
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            return; // the hook runs
        }
        release();
    }

    private void release() {
        try {
            for (MemberProxies each : proxies) {
                each.close();
            }
            cluster.close();
            DirectoryTree.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
